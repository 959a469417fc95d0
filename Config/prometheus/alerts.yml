# Each alert has a runbook in Sources/Manual/Reference/Alerts.md.
groups:
  - name: order-events
    rules:
      - alert: OrdersFailing
        # With a 99.9% SLO, this error rate uses 2% of the monthly error budget in one hour.
        expr: |
          sum(rate(http_responses_total{job="order-service",class="5xx"}[5m]))
            / sum(rate(http_responses_total{job="order-service"}[5m])) > 0.0144
          and
          sum(rate(http_responses_total{job="order-service",class="5xx"}[1h]))
            / sum(rate(http_responses_total{job="order-service"}[1h])) > 0.0144
          or
          sum(increase(http_responses_total{job="order-service",class="5xx"}[15m])) > 3
          and
          sum(increase(orders_accepted_total{job="order-service"}[15m])) == 0
        labels: { severity: critical }
        annotations: { summary: 'More than 1.44% of the requests to the order service fail, or all orders' }
      - alert: OrderServiceDown
        expr: sum(up{job="order-service"}) == 0 or absent(up{job="order-service"})
        for: 2m
        labels: { severity: critical }
        annotations: { summary: 'No order service responds' }
      - alert: OrdersSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(http_request_seconds_bucket{job="order-service"}[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations: { summary: '1% of the requests to the order service take longer than 0.5 s' }
      - alert: EventsNotPublished
        expr: |
          (max(outbox_pending{job="order-service"}) > 0
            and sum(increase(outbox_published_total{job="order-service"}[3m])) == 0)
          or max(outbox_pending{job="order-service"}) > 0.5 * max(outbox_limit{job="order-service"})
        for: 1m
        labels: { severity: critical }
        annotations: { summary: 'Events waiting in the outbox: {{ $value }}' }
      - alert: EventsMissing
        # A service has no series while the dashboard cannot check it, for example during a deploy.
        expr: max by (service) (last_over_time(events_missing[10m])) > 0
        labels:
          severity: '{{ if match "^(inventory|notification)$" $labels.service }}critical{{ else }}warning{{ end }}'
        annotations: { summary: '{{ $labels.service }}: missing events: {{ $value }}' }
      - alert: TimersLost
        expr: max by (service) (last_over_time(timers_lost[10m])) > 0
        labels: { severity: critical }
        annotations: { summary: '{{ $labels.service }}: lost timers: {{ $value }}' }
      - alert: EventsHandledLate
        expr: max by (service) (worker_oldest_event_seconds) > 60
        for: 5m
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.service }}: the oldest event is {{ $value | humanizeDuration }} old' }
      - alert: NoConsumers
        expr: |
          rabbitmq_detailed_queue_messages_ready{queue!~".+[.](dead|retry[.].+)"} > 0
            and on (vhost, queue) rabbitmq_detailed_queue_consumers == 0
        for: 5m
        labels: { severity: critical }
        annotations: { summary: '{{ $labels.queue }}: no worker is running; events waiting: {{ $value }}' }
      - alert: BrokerBlocksPublishers
        expr: max by (instance) ({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: 'RabbitMQ has a memory or disk alarm and accepts no messages' }
      - alert: BrokerNodeDown
        # With DNS discovery, a node that is down also disappears from the targets.
        expr: |
          count(up{job="rabbitmq"} == 0) > 0
          or max_over_time(count(up{job="rabbitmq"})[1d:1m]) - (count(up{job="rabbitmq"}) or vector(0)) > 0
        for: 2m
        labels: { severity: critical }
        annotations: { summary: 'RabbitMQ nodes that do not respond: {{ $value }}' }
      - alert: DeadLetters
        # Messages are not ready while the dashboard or a command reads them.
        expr: rabbitmq_detailed_queue_messages{queue=~".+[.]dead"} > 0
        for: 15m
        labels: { severity: warning }
        annotations: { summary: 'Dead letters in {{ $labels.queue }}: {{ $value }}' }
      - alert: RetryRateHigh
        expr: |
          sum by (service) (rate(worker_events_total{outcome="retried"}[15m]))
            / sum by (service) (rate(worker_events_total[15m])) > 0.05
        for: 5m
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.service }}: {{ $value | humanizePercentage }} of the events are retried' }
      - alert: CircuitOpen
        expr: max by (transport) (circuit_breaker_open) == 1
        for: 10m
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.transport }} is unavailable, and events are waiting for it' }
      - alert: PoisonMessage
        expr: sum by (service) (increase(worker_suspects_total{outcome="convicted"}[1h])) > 0
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.service }}: an event crashed its worker repeatedly and was dead-lettered' }
      - alert: BrokerDiskFillsUp
        expr: |
          predict_linear(rabbitmq_disk_space_available_bytes[6h], 86400)
            < on (instance) rabbitmq_disk_space_available_limit_bytes
        for: 30m
        labels: { severity: warning }
        annotations: { summary: 'RabbitMQ will reach its free disk space limit within a day' }

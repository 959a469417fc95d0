# Each alert has a runbook in Sources/Manual/Reference/Alerts.md. Its `summary` says what has happened, and its `action`
# what to do first.
#
# An alert also ends when its series disappear. Some alerts read their own state in `ALERTS` to keep firing while the facts
# are unknown. The order matters, because a rule sees the results of those above it.
groups:
  - name: order-events
    rules:
      # Present if all nodes of the broker have responded for two minutes. If the job has another name, the queues show that.
      - record: broker:responding
        expr: |
          group(up{job="rabbitmq"} or rabbitmq_detailed_queue_messages offset 1m)
            unless group(last_over_time(ALERTS{alertname="BrokerNodeDown"}[2m]))
            unless group(up{job="rabbitmq-queues"} == 0)
      # The last known length of each queue. A queue counts as deleted if a responding broker has not reported it for two
      # minutes. Unlike `messages_ready`, the length does not change while the dashboard or a command reads dead letters.
      - record: queue:messages
        expr: |
          max by (vhost, queue) (rabbitmq_detailed_queue_messages)
          or queue:messages and on (vhost, queue) last_over_time(rabbitmq_detailed_queue_messages[2m])
          or queue:messages unless on () broker:responding

      # The last known end of each service's pause, so that a pause outlasts a restart of its workers.
      - record: service:pause_end
        expr: |
          max by (service) (service_pause_end_timestamp_seconds)
          or service:pause_end and on (service) label_replace(queue:messages, "service", "$1", "queue", "(.+)")
      - record: service:paused
        expr: label_replace(service:pause_end > time(), "queue", "$1", "service", "(.+)")

      # The next three rules compare each instance's counters with their values at the previous evaluation, so their
      # results outlast a restart. This one is 1 if any instance has accepted an order since then.
      - record: orders:just_accepted
        expr: |
          group(orders_accepted_total{job="order-service"} > 0 unless orders_accepted_total == last_over_time(orders:accepted[1h]))
          or vector(0)
      # The failed orders since the last accepted one.
      - record: orders:failed_in_a_row
        expr: |
          orders:failed_in_a_row + (sum(orders_failed_total - last_over_time(orders:errors[1h]) > 0) or vector(0))
            unless orders:just_accepted == 1
          or vector(0)
      # The minutes with a refused order since the last accepted one: a refusal adds 1, unless another has within a minute.
      - record: orders:refused_minutes
        expr: |
          orders:refused_minutes + (
            group(orders_refused_total > last_over_time(orders:refused[1h]))
              unless (orders:refused_minutes > 0) != orders:refused_minutes offset 1m
            or vector(0)
          ) unless orders:just_accepted == 1
          or vector(0)
      # The values for the next evaluation.
      - record: orders:errors
        expr: orders_failed_total{job="order-service"}
      - record: orders:refused
        expr: orders_refused_total{job="order-service"}
      - record: orders:accepted
        expr: orders_accepted_total{job="order-service"}

      - alert: OrdersFailing
        # `increase` extrapolates, so "more than 2.5" means three errors. The cases are:
        # 1. With a 99.9% SLO, this error rate uses 2% of the monthly error budget in one hour.
        # 2. All orders fail, but other requests, such as those of the dashboard, succeed.
        # 3. Three orders in a row fail, however far apart they are, and the last one within 30 minutes.
        # 4. The alert lasts until an order is accepted, or no request has failed for 30 minutes.
        expr: |
          sum(rate(http_responses_total{job="order-service",class="5xx"}[5m]))
            / sum(rate(http_responses_total{job="order-service"}[5m])) > 0.0144
          and sum(rate(http_responses_total{job="order-service",class="5xx"}[1h]))
            / sum(rate(http_responses_total{job="order-service"}[1h])) > 0.0144
          and sum(increase(http_responses_total{job="order-service",class="5xx"}[1h])) > 2.5
          or
          sum(increase(http_responses_total{job="order-service",class="5xx"}[15m])) > 2.5
          and sum(increase(orders_accepted_total{job="order-service"}[15m])) == 0
          or
          orders:failed_in_a_row >= 3
          and sum(increase(orders_failed_total{job="order-service"}[30m])) > 0
          or
          count(ALERTS{alertname="OrdersFailing"})
          and sum(increase(orders_accepted_total{job="order-service"}[5m])) == 0
          and sum(increase(http_responses_total{job="order-service",class="5xx"}[30m])) > 0
        labels: { severity: critical }
        annotations:
          summary: 'More than 1.44% of the requests to the order service fail, or all orders'
          action: 'Run `orderctl doctor`. The usual causes are a full disk, the database, and a full outbox.'
      - alert: OrdersRefused
        # A shop without an order in the past week is probably still being set up.
        expr: |
          orders:refused_minutes >= 5
          and sum(increase(orders_refused_total{job="order-service"}[30m])) > 0
          and sum(increase(orders_accepted_total{job="order-service"}[7d])) > 0
        labels: { severity: critical }
        annotations:
          summary: 'All recent orders were refused'
          action: >-
            Look for "Order refused" in the log of the order service. For the status 401 or 403, check the API key of the
            checkout. For 422, correct the fields that the log names.
      - alert: EventsRefused
        # A 403 comes from a real client. Anyone can cause a 401, so it counts only while no event is accepted.
        expr: |
          sum(increase(events_refused_total{job="order-service",status="403"}[30m])) > 0
          or
          sum(increase(events_refused_total{job="order-service",status="401"}[30m])) > 0
          and sum(increase(events_accepted_total{job="order-service"}[30m])) == 0
        labels: { severity: warning }
        annotations:
          summary: 'A posted event, such as a payment, was refused because of its API key'
          action: >-
            Look for "Event refused" in the log of the order service. For the status 403, give the client a key with the
            scope events:write. For 401, check its key. Then post the refused events again.
      - alert: OrderServiceDown
        expr: sum(up{job="order-service"}) == 0 or absent(up{job="order-service"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'No order service responds'
          action: 'Run `orderctl doctor`, which shows how to start it. No accepted order is lost. If it is ready, Prometheus may lack its API key.'
      - alert: OrderDatabaseFailing
        # The order service writes every second, also without orders. A single error is too old before `for` has passed.
        # After a restart, Prometheus still returns the last scrape of the former process, so a scrape must be recent.
        expr: |
          min(
            database_last_error_age_seconds{job="order-service",kind!~"constraint|misuse"}
              and time() - timestamp(database_last_error_age_seconds) < 60
          ) < 30
          or count(ALERTS{alertname="OrderDatabaseFailing",alertstate="firing"})
            unless max(up{job="order-service"} and time() - timestamp(up) < 60) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The database of the order service is failing, so orders are refused'
          action: 'Run `orderctl doctor`, which shows the error. Check the database server and the free disk space.'
      - alert: OrdersSlow
        expr: |
          histogram_quantile(0.99, sum by (le) (rate(http_request_seconds_bucket{job="order-service"}[5m]))) > 0.5
          unless
          sum(increase(http_request_seconds_bucket{job="order-service",le="+Inf"}[5m]))
            - sum(increase(http_request_seconds_bucket{job="order-service",le="0.5"}[5m])) < 5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '1% of the requests to the order service take longer than 0.5 s'
          action: 'An order waits only for a database commit, so check the disk and the connection to PostgreSQL.'
      - alert: EventsNotPublished
        expr: |
          (max(outbox_pending{job="order-service"}) > 0
            and sum(increase(outbox_published_total{job="order-service"}[3m])) == 0)
          or max(outbox_pending{job="order-service"}) > 0.5 * max(outbox_limit{job="order-service"})
          or max(last_over_time(outbox_pending{job="order-service"}[1d])) > 0
            and count(ALERTS{alertname="EventsNotPublished",alertstate="firing"}) unless max(up{job="order-service"}) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Events waiting in the outbox: {{ $value }}'
          action: 'Run `orderctl doctor`, which shows why the order service cannot publish. When the outbox is full, orders are refused.'
      - alert: EventTooLarge
        # After a restart, the gauge is 0 until the broker has refused the event again.
        expr: max by (job) (max_over_time(outbox_oversized[2m])) > 0
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ range query "group by (service) (worker_concurrency and on (instance) max_over_time(outbox_oversized[2m]) > 0)" }}
            {{- .Labels.service }}: {{ end }}events that are too large for RabbitMQ: {{ $value }}
          action: "Raise `max_message_size` in rabbitmq.conf above the size in the service's log, and restart RabbitMQ."
      - alert: RefundDue
        # The shop may refund by itself. The range covers a restart of the order service.
        expr: max(last_over_time(orders_refund_due[5m])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'Orders for which a refund is due: {{ $value }}'
          action: 'Run `orderctl orders --payment refund_due`. Refund each order, and post `payment.refunded`, which event.types must list.'

      - alert: EventsMissing
        # A service has no series while the dashboard cannot check it, for example during a deploy.
        expr: max by (service) (last_over_time(events_missing[10m])) > 0
        labels:
          severity: '{{ if match "^(inventory|notification)$" $labels.service }}critical{{ else }}warning{{ end }}'
        annotations:
          summary: '{{ $labels.service }}: missing events: {{ $value }}'
          action: >-
            {{ if eq $labels.service "fulfillment" }}Paid orders may be stuck. {{ end }}Run `orderctl doctor`, which prints the
            command that replays them.
      - alert: TimersLost
        expr: max by (service) (last_over_time(timers_lost[10m])) > 0
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.service }}: lost timers: {{ $value }}'
          action: 'Run `orderctl timers resend {{ $labels.service }}`.'
      - alert: PaidOrderNotShipped
        expr: max by (service) (last_over_time(bookings_abandoned[10m])) > 0
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.service }}: paid orders that will not be shipped: {{ $value }}'
          action: 'Their failed booking is no longer a dead letter. Run `orderctl doctor`, which names each order and its repair.'
      - alert: DashboardDown
        # With DNS discovery, a dashboard that is down disappears from the targets.
        expr: max(max_over_time(up{job="dashboard"}[1d])) == 1 unless max(up{job="dashboard"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The dashboard does not respond'
          action: 'Read its log, and start it again; with the Debian package, its unit is order-events-dashboard. Until then, missing events, lost timers and unshipped orders raise no alert.'

      - alert: TimersUnreadable
        expr: max by (service) (timers_unreadable_seconds) > 300
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.service }}: its timers or delayed events cannot be read, so none is sent'
          action: 'The log of the service has the error. Check its database, and its privileges on the table event_timers.'
      - alert: EventsHandledLate
        expr: max by (service) (worker_oldest_event_seconds) > 60 unless on (service) service:paused
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.service }}: the oldest event is {{ $value | humanizeDuration }} old'
          action: 'Run `orderctl doctor`, and look for an unavailable server or for retries. If the queue grows, add workers.'
      - alert: NoConsumers
        # 1. Events wait without a worker.
        # 2. After a purge, the worker is still missing, so the alert lasts for a queue that has a `.dead` queue beside it.
        expr: |
          rabbitmq_detailed_queue_messages_ready{queue!~".+[.](dead|retry[.].+)"} > 0
            and on (instance, vhost, queue) rabbitmq_detailed_queue_consumers == 0
            unless on (queue) service:paused
          or on (instance, vhost, queue)
          max without (alertname, alertstate, severity) (ALERTS{alertname="NoConsumers",alertstate="firing"})
            * on (vhost, queue) group_left () queue:messages
            and on (vhost, queue)
              (queue:messages > 0 or label_replace(queue:messages{queue=~".+[.]dead"}, "queue", "$1", "queue", "(.+)[.]dead"))
            unless on (vhost, queue) rabbitmq_detailed_queue_consumers > 0
            unless on (queue) service:paused
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.queue }}: no worker is running; events waiting: {{ $value }}'
          action: &start-worker "Read the worker's log, and start it. `orderctl doctor` prints the command."
      - alert: NoWorker
        # A queue of dead letters shows that a service exists, even if its main queue was deleted. If events arrive, the
        # alert lasts until NoConsumers replaces it.
        expr: |
          (
            group by (vhost, queue) (label_replace(
              rabbitmq_detailed_queue_consumers{queue=~".+[.]dead",queue!="order-service.dead"}, "queue", "$1", "queue", "(.+)[.]dead"
            ))
              unless on (vhost, queue) rabbitmq_detailed_queue_messages_ready > 0
            or
            group by (vhost, queue) (ALERTS{alertname="NoWorker",alertstate="firing"})
              and label_replace(queue:messages{queue=~".+[.]dead"}, "queue", "$1", "queue", "(.+)[.]dead")
          )
          unless on (vhost, queue) rabbitmq_detailed_queue_consumers > 0
          unless on (vhost, queue) ALERTS{alertname="NoConsumers",alertstate="firing"}
          unless on (queue) service:paused
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.queue }}: no worker is running'
          action: *start-worker
      - alert: PauseWithoutEnd
        expr: service:pause_end == Inf
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.service }}: paused for over an hour, without an end'
          action: >-
            Run `orderctl resume {{ $labels.service }}`, or set an end with `orderctl pause {{ $labels.service }} --for 8h`.
            `orderctl services` shows the reason.
      - alert: WorkerNotScraped
        # The job `workers` can also list stopped workers. After a restart, Prometheus still returns the last scrape of a
        # former address, so it must be recent.
        expr: up{job="workers"} == 0 and on (instance) time() - timestamp(up{job="running-workers"}) < 60
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Prometheus cannot read the metrics of the worker at {{ $labels.instance }}'
          action: >-
            Read the error on the page /targets of Prometheus. For the status 401 or 403, it needs an API key that this worker
            accepts. If the program has no metrics, remove ADMIN_PORT from its unit, or the name `workers` from its container.
            Otherwise, run `orderctl doctor`.
      - alert: NewDeadLetters
        expr: queue:messages{queue=~".+[.]dead"} - min_over_time(queue:messages{queue=~".+[.]dead"}[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: 'New dead letters in {{ $labels.queue }}: {{ $value }}'
          action: &replay >-
            Run `orderctl dead-letters list {{ reReplaceAll "[.]dead$" "" $labels.queue }} --wide`, which shows the errors.
            Remove the cause, then replay them.
      - alert: DeadLetters
        # The alert also keeps its labels if another node or address begins to report the queue.
        expr: |
          max without (alertname, alertstate, severity) (ALERTS{alertname="DeadLetters"})
            * on (vhost, queue) group_left () queue:messages > 0
            unless rabbitmq_detailed_queue_messages
          or on (vhost, queue)
          rabbitmq_detailed_queue_messages{queue=~".+[.]dead"} > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'Dead letters in {{ $labels.queue }}: {{ $value }}'
          action: *replay
      - alert: RetryRateHigh
        # By default, one event is retried up to five times. Events that are ignored or only wait do not count.
        expr: |
          sum by (service) (rate(worker_events_total{outcome="retried"}[15m]))
            / sum by (service) (rate(worker_events_total{outcome=~"done|rejected|retried|dead_lettered"}[15m])) > 0.05
          and sum by (service) (increase(worker_events_total{outcome="retried"}[15m])) >= 10
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.service }}: {{ $value | humanizePercentage }} of the events are retried'
          action: 'Run `orderctl jobs groups`, which counts the retries by cause.'
      - alert: LongRetries
        # With such retry.delays, a broken handler makes no dead letter for hours, and a small shop stays below RetryRateHigh.
        # The range covers the attempt between two delays.
        expr: |
          group by (vhost, service) (label_replace(
            max_over_time(queue:messages{queue=~".+[.]retry[.]([0-9]+[hd]|([6-9][0-9]|[0-9]{3,})m)"}[10m]) > 0,
            "service", "$1", "queue", "(.+)[.]retry[.].+"
          ))
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.service }}: a failed or postponed job waits an hour or more for its retry'
          action: >-
            Run `orderctl jobs list {{ $labels.service }} --state retrying`, which shows the errors. Remove the cause, then wait for the
            retries, or start them with `orderctl jobs run {{ $labels.service }} --all`.
      - alert: CircuitOpen
        # The gauge has no label `service`, but the other metrics of its worker have. Each service has its own `endpoint`,
        # so the second case keeps the alert of one from hiding that of another.
        expr: |
          max by (transport) (
            circuit_breaker_open unless (circuit_breaker_open{transport="endpoint"} and on (instance) worker_concurrency)
          ) == 1
          or group by (transport, service) (label_replace(
            worker_concurrency and on (instance) circuit_breaker_open{transport="endpoint"} == 1, "transport", "endpoint", "", ""
          ))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ $open := printf "circuit_breaker_open{transport=%q} == 1" $labels.transport }}
            {{- with $labels.service }}{{ . }}: {{ else }}
            {{- range printf "group by (service) ({__name__=~'worker_.+'} and on (instance) %s)" $open | query | sortByLabel "service" }}
            {{- .Labels.service }}: {{ end }}{{ end }}{{ $labels.transport }} is unavailable
          action: 'Run `orderctl doctor`, which shows the last error. Events wait until the server is back.'
      - alert: PoisonMessage
        expr: sum by (service) (increase(worker_suspects_total{outcome="convicted"}[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.service }}: an event crashed its worker repeatedly and was dead-lettered'
          action: 'Run `orderctl dead-letters list {{ $labels.service }} --wide`. Correct the handler, then replay the event.'

      - alert: BrokerBlocksPublishers
        expr: max by (instance) ({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'RabbitMQ has a memory or disk alarm and accepts no messages'
          action: 'Run `orderctl doctor`, which names the alarm and its repair. Until then, events wait in the outbox.'
      - alert: BrokerNodeDown
        # 1. A scrape fails. After a restart, Prometheus still returns the last scrape of a former address, so it must be recent.
        # 2. With DNS discovery, a node that is down disappears from the targets. Its address can change, but not its name.
        expr: |
          count(up{job="rabbitmq"} == 0 and timestamp(up) >= scalar(max(timestamp(up{job="rabbitmq"}))) - 60)
          or
          max_over_time(count(group by (rabbitmq_node) (rabbitmq_identity_info{job="rabbitmq"}))[1d:1m])
            - (count(group by (rabbitmq_node) (rabbitmq_identity_info{job="rabbitmq"})) or vector(0)) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'RabbitMQ nodes that do not respond: {{ $value }}'
          action: 'Run `orderctl doctor`, which shows how to start it. Without a broker, orders are accepted, but not processed.'
      - alert: BrokerDiskFillsUp
        # The forecast needs samples that are at least three hours old.
        expr: |
          predict_linear(rabbitmq_disk_space_available_bytes[6h], 86400)
            < on (instance) rabbitmq_disk_space_available_limit_bytes
          and on (instance) last_over_time(rabbitmq_disk_space_available_bytes[3h] offset 3h)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'RabbitMQ will reach its free disk space limit within a day'
          action: 'Find what fills its disk. `orderctl services` shows the length of each queue.'

      # Present if Prometheus had targets and now has none, as with DNS discovery when all programs stop.
      # On a full disk it is absent, because Prometheus cannot store it.
      - record: prometheus:without_targets
        expr: absent(up) and group(last_over_time(up[3m]) or prometheus:without_targets)
      - alert: PrometheusStoresNothing
        # The durations permit a scrape interval of two minutes. With the offset, it ends after the alerts that it inhibits.
        expr: absent_over_time(up[2m] offset 15s) unless prometheus:without_targets
        for: 150s
        labels: { severity: critical }
        annotations:
          summary: 'Prometheus stores nothing; check its disk'
          action: 'The other alerts do not work without metrics. If the databases share that disk, orders fail, too; run `orderctl doctor`. If the disk has space, Prometheus may have no targets because all programs are down.'

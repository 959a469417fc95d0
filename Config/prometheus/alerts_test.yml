# Each alert fires and resolves: promtool test rules Config/prometheus/alerts_test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      # 100 requests per minute. From minute 60 to 119, 10 of them fail.
      - { series: 'http_responses_total{job="order-service",class="2xx"}', values: '0+100x60 6090+90x59 11510+100x120' }
      - { series: 'http_responses_total{job="order-service",class="5xx"}', values: '0x60 10+10x59 600x120' }
    alert_rule_test:
      - { eval_time: 50m, alertname: OrdersFailing, exp_alerts: [] }
      - eval_time: 110m
        alertname: OrdersFailing
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: 'More than 1.44% of the requests to the order service fail, or all orders' }
      - { eval_time: 130m, alertname: OrdersFailing, exp_alerts: [] }
  - interval: 1m
    input_series:
      # A page that is open in a browser reads orders every second. From minute 30 to 59, the two orders fail.
      - { series: 'http_responses_total{job="order-service",class="2xx"}', values: '0+3600x120' }
      - { series: 'http_responses_total{job="order-service",class="5xx"}', values: '0x30 0+2x29 58x60' }
      - { series: 'orders_accepted_total{job="order-service"}', values: '0+2x30 60x29 62+2x60' }
    alert_rule_test:
      - { eval_time: 20m, alertname: OrdersFailing, exp_alerts: [] }
      - eval_time: 50m
        alertname: OrdersFailing
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: 'More than 1.44% of the requests to the order service fail, or all orders' }
      - { eval_time: 80m, alertname: OrdersFailing, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'up{job="order-service",instance="a"}', values: '1x5 0x10 1x10' }
      - { series: 'up{job="order-service",instance="b"}', values: '0x25' }
    alert_rule_test:
      - { eval_time: 5m, alertname: OrderServiceDown, exp_alerts: [] }
      - eval_time: 10m
        alertname: OrderServiceDown
        exp_alerts:
          - { exp_labels: { severity: critical }, exp_annotations: { summary: 'No order service responds' } }
      - { eval_time: 20m, alertname: OrderServiceDown, exp_alerts: [] }
  - interval: 1m
    input_series:
      # All requests take 0.25 to 1 s for 30 minutes, and then less than 0.25 s.
      - { series: 'http_request_seconds_bucket{job="order-service",le="0.25"}', values: '0x30 100+100x30' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="1"}', values: '0+100x60' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="+Inf"}', values: '0+100x60' }
    alert_rule_test:
      - { eval_time: 5m, alertname: OrdersSlow, exp_alerts: [] }
      - eval_time: 25m
        alertname: OrdersSlow
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: '1% of the requests to the order service take longer than 0.5 s' }
      - { eval_time: 50m, alertname: OrdersSlow, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'outbox_pending{job="order-service"}', values: '0x5 7x20 0x20' }
      - { series: 'outbox_limit{job="order-service"}', values: '100000x50' }
      - { series: 'outbox_published_total{job="order-service"}', values: '0+5x5 25x20 32+5x20' }
    alert_rule_test:
      - { eval_time: 5m, alertname: EventsNotPublished, exp_alerts: [] }
      - eval_time: 20m
        alertname: EventsNotPublished
        exp_alerts:
          - { exp_labels: { severity: critical }, exp_annotations: { summary: 'Events waiting in the outbox: 7' } }
      - { eval_time: 35m, alertname: EventsNotPublished, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'worker_oldest_event_seconds{service="inventory",instance="a"}', values: '1x5 120x20 0x10' }
      - { series: 'worker_oldest_event_seconds{service="inventory",instance="b"}', values: '0x35' }
    alert_rule_test:
      - { eval_time: 5m, alertname: EventsHandledLate, exp_alerts: [] }
      - eval_time: 20m
        alertname: EventsHandledLate
        exp_alerts:
          - exp_labels: { severity: warning, service: inventory }
            exp_annotations: { summary: 'inventory: the oldest event is 2m 0s old' }
      - { eval_time: 30m, alertname: EventsHandledLate, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory"}', values: '0x5 9x20 0x10' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory"}', values: '1x5 0x20 1x10' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead"}', values: '0x5 3x20 0x10' }
      # In minute 22, a reader holds the dead letters.
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory.dead"}', values: '0x5 3x15 0 3x3 0x10' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory.dead"}', values: '0x35' }
    alert_rule_test:
      - { eval_time: 5m, alertname: NoConsumers, exp_alerts: [] }
      - eval_time: 20m
        alertname: NoConsumers
        exp_alerts:
          - exp_labels: { severity: critical, vhost: /, queue: inventory }
            exp_annotations: { summary: 'inventory: no worker is running; events waiting: 9' }
      - { eval_time: 30m, alertname: NoConsumers, exp_alerts: [] }
      - { eval_time: 10m, alertname: DeadLetters, exp_alerts: [] }
      - eval_time: 24m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: { severity: warning, vhost: /, queue: inventory.dead }
            exp_annotations: { summary: 'Dead letters in inventory.dead: 3' }
      - { eval_time: 30m, alertname: DeadLetters, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'rabbitmq_alarms_memory_used_watermark{instance="a"}', values: '0x5 1x10 0x10' }
      - { series: 'rabbitmq_alarms_free_disk_space_watermark{instance="a"}', values: '0x25' }
    alert_rule_test:
      - { eval_time: 5m, alertname: BrokerBlocksPublishers, exp_alerts: [] }
      - eval_time: 10m
        alertname: BrokerBlocksPublishers
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations: { summary: 'RabbitMQ has a memory or disk alarm and accepts no messages' }
      - { eval_time: 20m, alertname: BrokerBlocksPublishers, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'worker_events_total{service="inventory",outcome="done"}', values: '0+90x90' }
      - { series: 'worker_events_total{service="inventory",outcome="retried"}', values: '0x30 10+10x30 300x30' }
    alert_rule_test:
      - { eval_time: 30m, alertname: RetryRateHigh, exp_alerts: [] }
      - eval_time: 55m
        alertname: RetryRateHigh
        exp_alerts:
          - exp_labels: { severity: warning, service: inventory }
            exp_annotations: { summary: 'inventory: 10% of the events are retried' }
      - { eval_time: 85m, alertname: RetryRateHigh, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'circuit_breaker_open{transport="smtp"}', values: '0x5 1x20 0x10' }
    alert_rule_test:
      - { eval_time: 10m, alertname: CircuitOpen, exp_alerts: [] }
      - eval_time: 20m
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: { severity: warning, transport: smtp }
            exp_annotations: { summary: 'smtp is unavailable, and events are waiting for it' }
      - { eval_time: 30m, alertname: CircuitOpen, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'worker_suspects_total{service="inventory",outcome="convicted"}', values: '0x10 1x120' }
    alert_rule_test:
      - { eval_time: 5m, alertname: PoisonMessage, exp_alerts: [] }
      - eval_time: 20m
        alertname: PoisonMessage
        exp_alerts:
          - exp_labels: { severity: warning, service: inventory }
            exp_annotations:
              summary: 'inventory: an event crashed its worker repeatedly and was dead-lettered'
      - { eval_time: 80m, alertname: PoisonMessage, exp_alerts: [] }
  - interval: 1m
    input_series:
      # 100 GB that shrink by 0.1 GB per minute, and stop at 50 GB.
      - { series: 'rabbitmq_disk_space_available_bytes{instance="a"}', values: '100000000000-100000000x500 50000000000x1000' }
      - { series: 'rabbitmq_disk_space_available_limit_bytes{instance="a"}', values: '50000000x1500' }
    alert_rule_test:
      - eval_time: 7h
        alertname: BrokerDiskFillsUp
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations: { summary: 'RabbitMQ will reach its free disk space limit within a day' }
      - { eval_time: 20h, alertname: BrokerDiskFillsUp, exp_alerts: [] }
  - interval: 1m
    input_series:
      # One node fails from minute 10 to 19, and another one is not a target from minute 30 to 49.
      - { series: 'up{job="rabbitmq",instance="a"}', values: '1x9 0x9 1x50' }
      - { series: 'up{job="rabbitmq",instance="b"}', values: '1x29 stale _x19 1x20' }
    alert_rule_test:
      - { eval_time: 5m, alertname: BrokerNodeDown, exp_alerts: [] }
      - eval_time: 15m
        alertname: BrokerNodeDown
        exp_alerts: &one-node
          - exp_labels: { severity: critical }
            exp_annotations: { summary: 'RabbitMQ nodes that do not respond: 1' }
      - { eval_time: 25m, alertname: BrokerNodeDown, exp_alerts: [] }
      - { eval_time: 40m, alertname: BrokerNodeDown, exp_alerts: *one-node }
      - { eval_time: 55m, alertname: BrokerNodeDown, exp_alerts: [] }
  - interval: 1m
    input_series:
      # Notification misses events from minute 10 to 24, and is not checked in minutes 15 to 19. Analytics is retired in minute 15.
      - { series: 'events_missing{service="notification"}', values: '0x9 7x4 stale _x4 7x4 0x20' }
      - { series: 'events_missing{service="analytics"}', values: '0x9 2x4 stale' }
      - { series: 'events_missing{service="inventory"}', values: '0x45' }
      - { series: 'timers_lost{service="fulfillment"}', values: '0x9 3x4 stale _x4 3x4 0x20' }
    alert_rule_test:
      - { eval_time: 5m, alertname: TimersLost, exp_alerts: [] }
      - eval_time: 18m
        alertname: TimersLost
        exp_alerts:
          - exp_labels: { severity: critical, service: fulfillment }
            exp_annotations: { summary: 'fulfillment: lost timers: 3' }
      - { eval_time: 26m, alertname: TimersLost, exp_alerts: [] }
      - { eval_time: 5m, alertname: EventsMissing, exp_alerts: [] }
      - eval_time: 18m
        alertname: EventsMissing
        exp_alerts:
          - exp_labels: { severity: critical, service: notification }
            exp_annotations: { summary: 'notification: missing events: 7' }
          - exp_labels: { severity: warning, service: analytics }
            exp_annotations: { summary: 'analytics: missing events: 2' }
      - { eval_time: 26m, alertname: EventsMissing, exp_alerts: [] }

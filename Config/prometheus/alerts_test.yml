# Each alert fires and resolves: promtool test rules Config/prometheus/alerts_test.yml
rule_files: [alerts.yml, heartbeat.yml]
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
            exp_annotations:
              summary: 'More than 1.44% of the requests to the order service fail, or all orders'
              action: 'Run `orderctl doctor`. The usual causes are a full disk, the database, and a full outbox.'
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
            exp_annotations:
              summary: 'More than 1.44% of the requests to the order service fail, or all orders'
              action: 'Run `orderctl doctor`. The usual causes are a full disk, the database, and a full outbox.'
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
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'No order service responds'
              action: 'Run `orderctl doctor`, which shows how to start it. No accepted order is lost. If it is ready, Prometheus may lack its API key.'
      - { eval_time: 20m, alertname: OrderServiceDown, exp_alerts: [] }
  - interval: 1m
    input_series:
      # All requests take 0.5 to 1 s for 30 minutes, and then less than 0.25 s.
      - { series: 'http_request_seconds_bucket{job="order-service",le="0.25"}', values: '0x30 100+100x30' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="0.5"}', values: '0x30 100+100x30' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="1"}', values: '0+100x60' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="+Inf"}', values: '0+100x60' }
    alert_rule_test:
      - { eval_time: 5m, alertname: OrdersSlow, exp_alerts: [] }
      - eval_time: 25m
        alertname: OrdersSlow
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: '1% of the requests to the order service take longer than 0.5 s'
              action: 'An order waits only for a database commit, so check the disk and the connection to PostgreSQL.'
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
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'Events waiting in the outbox: 7'
              action: 'Run `orderctl doctor`, which shows why the order service cannot publish. When the outbox is full, orders are refused.'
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
            exp_annotations:
              summary: 'inventory: the oldest event is 2m 0s old'
              action: 'Run `orderctl doctor`, and look for an unavailable server or for retries. If the queue grows, add workers.'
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
            exp_annotations:
              summary: 'inventory: no worker is running; events waiting: 9'
              action: "Read the worker's log, and start it. `orderctl doctor` prints the command."
      - { eval_time: 30m, alertname: NoConsumers, exp_alerts: [] }
      - { eval_time: 10m, alertname: DeadLetters, exp_alerts: [] }
      - eval_time: 24m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: { severity: warning, vhost: /, queue: inventory.dead }
            exp_annotations:
              summary: 'Dead letters in inventory.dead: 3'
              action: 'Run `orderctl dead-letters list inventory --wide`, which shows the errors. Remove the cause, then replay them.'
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
            exp_annotations:
              summary: 'RabbitMQ has a memory or disk alarm and accepts no messages'
              action: 'Run `orderctl doctor`, which names the alarm and its repair. Until then, events wait in the outbox.'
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
            exp_annotations:
              summary: 'inventory: 10% of the events are retried'
              action: 'Run `orderctl jobs groups`, which counts the retries by cause.'
      - { eval_time: 85m, alertname: RetryRateHigh, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'circuit_breaker_open{transport="smtp",instance="a"}', values: '0x5 1x20 0x10' }
      - { series: 'circuit_breaker_open{transport="smtp",instance="b"}', values: '0x35' }
      - { series: 'worker_concurrency{service="notification",instance="a"}', values: '8x35' }
      - { series: 'worker_concurrency{service="coupons",instance="b"}', values: '8x35' }
    alert_rule_test:
      - { eval_time: 10m, alertname: CircuitOpen, exp_alerts: [] }
      - eval_time: 20m
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: { severity: warning, transport: smtp }
            exp_annotations:
              summary: 'notification: smtp is unavailable'
              action: 'Run `orderctl doctor`, which shows the last error. Events wait until the server is back.'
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
              action: 'Run `orderctl dead-letters list inventory --wide`. Correct the handler, then replay the event.'
      - { eval_time: 80m, alertname: PoisonMessage, exp_alerts: [] }
  - interval: 1m
    input_series:
      # 100 GB that shrink by 0.1 GB per minute, and stop at 50 GB.
      - { series: 'rabbitmq_disk_space_available_bytes{instance="a"}', values: '100000000000-100000000x500 50000000000x1000' }
      - { series: 'rabbitmq_disk_space_available_limit_bytes{instance="a"}', values: '50000000x1500' }
    alert_rule_test:
      - { eval_time: 2h, alertname: BrokerDiskFillsUp, exp_alerts: [] }
      - eval_time: 7h
        alertname: BrokerDiskFillsUp
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations:
              summary: 'RabbitMQ will reach its free disk space limit within a day'
              action: 'Find what fills its disk. `orderctl services` shows the length of each queue.'
      - { eval_time: 20h, alertname: BrokerDiskFillsUp, exp_alerts: [] }
  - interval: 1m
    input_series:
      # One node fails from minute 10 to 19, and another one is not a target from minute 30 to 49.
      - { series: 'up{job="rabbitmq",instance="a"}', values: '1x9 0x9 1x50' }
      - { series: 'up{job="rabbitmq",instance="b"}', values: '1x29 stale _x19 1x20' }
      - { series: 'rabbitmq_identity_info{job="rabbitmq",instance="a",rabbitmq_node="rabbit@one"}', values: '1x9 stale _x9 1x50' }
      - { series: 'rabbitmq_identity_info{job="rabbitmq",instance="b",rabbitmq_node="rabbit@two"}', values: '1x29 stale _x19 1x20' }
    alert_rule_test:
      - { eval_time: 5m, alertname: BrokerNodeDown, exp_alerts: [] }
      - eval_time: 15m
        alertname: BrokerNodeDown
        exp_alerts: &one-node
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'RabbitMQ nodes that do not respond: 1'
              action: 'Run `orderctl doctor`, which shows how to start it. Without a broker, orders are accepted, but not processed.'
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
            exp_annotations:
              summary: 'fulfillment: lost timers: 3'
              action: 'Run `orderctl timers resend fulfillment`.'
      - { eval_time: 26m, alertname: TimersLost, exp_alerts: [] }
      - { eval_time: 5m, alertname: EventsMissing, exp_alerts: [] }
      - eval_time: 18m
        alertname: EventsMissing
        exp_alerts:
          - exp_labels: { severity: critical, service: notification }
            exp_annotations:
              summary: 'notification: missing events: 7'
              action: 'Run `orderctl doctor`, which prints the command that replays them.'
          - exp_labels: { severity: warning, service: analytics }
            exp_annotations:
              summary: 'analytics: missing events: 2'
              action: 'Run `orderctl doctor`, which prints the command that replays them.'
      - { eval_time: 26m, alertname: EventsMissing, exp_alerts: [] }
  - name: one failed request among 58 raises no alert, but three failed orders in a row do, until an order succeeds
    interval: 1m
    input_series:
      - { series: 'http_responses_total{job="order-service",class="2xx"}', values: '0+3x19 57x110 58x20' }
      - { series: 'orders_accepted_total{job="order-service"}', values: '0+3x19 57x110 58x20' }
      - { series: 'http_responses_total{job="order-service",class="5xx"}', values: '0x19 1x79 2x3 3x3 4x42' }
      - { series: 'orders_failed_total{job="order-service"}', values: '0x19 1x79 2x3 3x3 4x42' }
    alert_rule_test:
      - { eval_time: 21m, alertname: OrdersFailing, exp_alerts: [] }
      - { eval_time: 103m, alertname: OrdersFailing, exp_alerts: [] }
      - eval_time: 104m
        alertname: OrdersFailing
        exp_alerts: &orders-failing
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'More than 1.44% of the requests to the order service fail, or all orders'
              action: 'Run `orderctl doctor`. The usual causes are a full disk, the database, and a full outbox.'
      - { eval_time: 129m, alertname: OrdersFailing, exp_alerts: *orders-failing }
      - { eval_time: 132m, alertname: OrdersFailing, exp_alerts: [] }
  - name: one retry among ten events, and three slow requests, raise no alert
    interval: 1m
    input_series:
      - { series: 'worker_events_total{service="inventory",outcome="done"}', values: '0+1x9 9x20' }
      - { series: 'worker_events_total{service="inventory",outcome="retried"}', values: '0x4 1x25' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="0.5"}', values: '0x30' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="1"}', values: '0 1x3 2x3 3x20' }
      - { series: 'http_request_seconds_bucket{job="order-service",le="+Inf"}', values: '0 1x3 2x3 3x20' }
    promql_expr_test:
      - { eval_time: 30m, expr: 'count_over_time(ALERTS{alertname=~"RetryRateHigh|OrdersSlow"}[30m])', exp_samples: [] }
  - name: a single database error raises no alert, and an outage does not end when the order service stops
    interval: 1m
    input_series:
      - { series: 'database_last_error_age_seconds{job="order-service",kind="busy"}', values: '1+60x20' }
      - { series: 'database_last_error_age_seconds{job="order-service",kind="constraint"}', values: '1x20' }
      - { series: 'database_last_error_age_seconds{job="order-service",kind="unavailable"}', values: '_x10 1x9 stale' }
      - { series: 'up{job="order-service"}', values: '1x19 0x9 1x10' }
    alert_rule_test:
      - { eval_time: 1m, alertname: OrderDatabaseFailing, exp_alerts: [] }
      - { eval_time: 9m, alertname: OrderDatabaseFailing, exp_alerts: [] }
      - eval_time: 11m
        alertname: OrderDatabaseFailing
        exp_alerts: &database
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'The database of the order service is failing, so orders are refused'
              action: 'Run `orderctl doctor`, which shows the error. Check the database server and the free disk space.'
      - { eval_time: 29m, alertname: OrderDatabaseFailing, exp_alerts: *database }
      - { eval_time: 30m, alertname: OrderDatabaseFailing, exp_alerts: [] }
  - name: the last scrape before a restart raises no alert
    interval: 1m
    input_series:
      - { series: 'database_last_error_age_seconds{job="order-service",instance="a",kind="unavailable"}', values: '_x5 1' }
      - { series: 'up{job="order-service",instance="a"}', values: '1x5' }
      - { series: 'up{job="order-service",instance="b"}', values: '_x7 1x10' }
    promql_expr_test:
      - { eval_time: 15m, expr: 'count_over_time(ALERTS{alertname="OrderDatabaseFailing",alertstate="firing"}[15m])', exp_samples: [] }
  - name: an outage of the database continues across a restart
    interval: 1m
    input_series:
      - { series: 'database_last_error_age_seconds{job="order-service",instance="a",kind="unavailable"}', values: '1x5' }
      - { series: 'up{job="order-service",instance="a"}', values: '1x5' }
      - { series: 'database_last_error_age_seconds{job="order-service",instance="b",kind="unavailable"}', values: '_x8 1 1 1 61' }
      - { series: 'up{job="order-service",instance="b"}', values: '_x8 1x10' }
    alert_rule_test:
      - { eval_time: 7m, alertname: OrderDatabaseFailing, exp_alerts: *database }
      - { eval_time: 10m, alertname: OrderDatabaseFailing, exp_alerts: *database }
      - { eval_time: 11m, alertname: OrderDatabaseFailing, exp_alerts: [] }
  - name: timers cannot be read
    interval: 1m
    input_series:
      - { series: 'timers_unreadable_seconds{service="invoices",instance="a"}', values: '0+60x10 0' }
    alert_rule_test:
      - { eval_time: 5m, alertname: TimersUnreadable, exp_alerts: [] }
      - eval_time: 6m
        alertname: TimersUnreadable
        exp_alerts:
          - exp_labels: { severity: warning, service: invoices }
            exp_annotations:
              summary: 'invoices: its timers or delayed events cannot be read, so none is sent'
              action: 'The log of the service has the error. Check its database, and its privileges on the table event_timers.'
      - { eval_time: 11m, alertname: TimersUnreadable, exp_alerts: [] }
  - name: a refund is due, and an event is too large in an idle shop
    interval: 1m
    input_series:
      - { series: 'orders_refund_due{job="order-service",instance="a"}', values: '0x4 2x24 0x10' }
      - { series: 'outbox_oversized{job="order-service",instance="a"}', values: '0x4 1x24 0x10' }
      - { series: 'outbox_pending{job="order-service",instance="a"}', values: '0x4 1x24 0x10' }
      - { series: 'outbox_published_total{job="order-service",instance="a"}', values: '5x40' }
      - { series: 'worker_concurrency{job="order-service",instance="a",service="order-service"}', values: '8x40' }
    alert_rule_test:
      - { eval_time: 10m, alertname: RefundDue, exp_alerts: [] }
      - eval_time: 25m
        alertname: RefundDue
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: 'Orders for which a refund is due: 2'
              action: 'Run `orderctl orders --payment refund_due`. Refund each order, and post `payment.refunded`, which event.types must list.'
      - eval_time: 25m
        alertname: EventTooLarge
        exp_alerts:
          - exp_labels: { severity: warning, job: order-service }
            exp_annotations:
              summary: 'order-service: events that are too large for RabbitMQ: 1'
              action: "Raise `max_message_size` in rabbitmq.conf above the size in the service's log, and restart RabbitMQ."
      - { eval_time: 30m, alertname: RefundDue, exp_alerts: [] }
      - { eval_time: 33m, alertname: EventTooLarge, exp_alerts: [] }
  - name: a paid order is not shipped, and the dashboard disappears from the targets
    interval: 1m
    input_series:
      - { series: 'bookings_abandoned{service="fulfillment"}', values: '0x4 1x4 0x9 stale' }
      - { series: 'up{job="dashboard"}', values: '1x19 stale _x19 1x5' }
    alert_rule_test:
      - eval_time: 5m
        alertname: PaidOrderNotShipped
        exp_alerts:
          - exp_labels: { severity: critical, service: fulfillment }
            exp_annotations:
              summary: 'fulfillment: paid orders that will not be shipped: 1'
              action: 'Their failed booking is no longer a dead letter. Run `orderctl doctor`, which names each order and its repair.'
      - { eval_time: 10m, alertname: PaidOrderNotShipped, exp_alerts: [] }
      - { eval_time: 22m, alertname: DashboardDown, exp_alerts: [] }
      - eval_time: 26m
        alertname: DashboardDown
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: 'The dashboard does not respond'
              action: 'Read its log, and start it again; with the Debian package, its unit is order-events-dashboard. Until then, missing events, lost timers and unshipped orders raise no alert.'
      - { eval_time: 40m, alertname: DashboardDown, exp_alerts: [] }
  - name: a dashboard that has never run raises no alert
    interval: 1m
    input_series:
      - { series: 'up{job="dashboard"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 20m, alertname: DashboardDown, exp_alerts: [] }
  - name: dead letters outlast an outage of the broker, which returns with another address
    interval: 1m
    input_series:
      # Letters arrive in minutes 5, 7 and 25. The broker is down from minute 40 to 59, and reports its queues from minute 61.
      - { series: 'up{job="rabbitmq",instance="a"}', values: '1x39 stale' }
      - { series: 'up{job="rabbitmq",instance="b"}', values: '_x60 1x40' }
      - { series: 'rabbitmq_identity_info{job="rabbitmq",instance="a",rabbitmq_node="rabbit@one"}', values: '1x39 stale' }
      - { series: 'rabbitmq_identity_info{job="rabbitmq",instance="b",rabbitmq_node="rabbit@one"}', values: '_x60 1x40' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead",instance="a"}', values: '0x4 1x1 2x17 3x14 stale' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead",instance="b"}', values: '_x61 3x28 0x10' }
    alert_rule_test:
      - { eval_time: 4m, alertname: NewDeadLetters, exp_alerts: [] }
      - eval_time: 5m
        alertname: NewDeadLetters
        exp_alerts: &new-letter
          - exp_labels: { severity: warning, vhost: /, queue: inventory.dead }
            exp_annotations:
              summary: 'New dead letters in inventory.dead: 1'
              action: 'Run `orderctl dead-letters list inventory --wide`, which shows the errors. Remove the cause, then replay them.'
      - { eval_time: 20m, alertname: NewDeadLetters, exp_alerts: [] }
      - { eval_time: 25m, alertname: NewDeadLetters, exp_alerts: *new-letter }
      - { eval_time: 62m, alertname: NewDeadLetters, exp_alerts: [] }
      - eval_time: 59m
        alertname: DeadLetters
        exp_alerts: &dead-letters
          - exp_labels: { severity: warning, vhost: /, queue: inventory.dead, instance: a }
            exp_annotations:
              summary: 'Dead letters in inventory.dead: 3'
              action: 'Run `orderctl dead-letters list inventory --wide`, which shows the errors. Remove the cause, then replay them.'
      - { eval_time: 89m, alertname: DeadLetters, exp_alerts: *dead-letters }
      - { eval_time: 90m, alertname: DeadLetters, exp_alerts: [] }
  - name: the alerts of a retired service end
    interval: 1m
    input_series:
      - { series: 'up{job="rabbitmq"}', values: '1x40' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="coupons.dead"}', values: '1x29 stale' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="coupons.dead"}', values: '0x29 stale' }
    promql_expr_test:
      - eval_time: 29m
        expr: &of-coupons count by (alertname) (ALERTS{queue=~"coupons.*",alertstate="firing"})
        exp_samples: [{ labels: '{alertname="DeadLetters"}', value: 1 }, { labels: '{alertname="NoWorker"}', value: 1 }]
      - { eval_time: 32m, expr: *of-coupons, exp_samples: [] }
  - name: NoWorker lasts until NoConsumers replaces it, and an outage of the broker neither starts nor ends them
    interval: 1m
    input_series:
      # Analytics has no worker from minute 5 to 49, and an event from minute 15. The broker is down from minute 30 to 39.
      - { series: 'up{job="rabbitmq"}', values: '1x29 0x9 1x20' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="analytics"}', values: '1x4 0x24 stale _x9 0x9 1x10' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="analytics"}', values: '0x14 1x14 stale _x9 1x9 0x10' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="analytics"}', values: '0x14 1x14 stale _x9 1x9 0x10' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="analytics.dead"}', values: &empty '0x29 stale _x9 0x20' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="analytics.dead"}', values: *empty }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory"}', values: '1x29 stale _x9 1x20' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory.dead"}', values: *empty }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead"}', values: *empty }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory.lock"}', values: *empty }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="order-service"}', values: *empty }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="order-service.dead"}', values: *empty }
    alert_rule_test:
      - { eval_time: 9m, alertname: NoWorker, exp_alerts: [] }
      - eval_time: 10m
        alertname: NoWorker
        exp_alerts: &no-worker
          - exp_labels: { severity: warning, vhost: /, queue: analytics }
            exp_annotations:
              summary: 'analytics: no worker is running'
              action: "Read the worker's log, and start it. `orderctl doctor` prints the command."
      - { eval_time: 19m, alertname: NoWorker, exp_alerts: *no-worker }
      - { eval_time: 20m, alertname: NoWorker, exp_alerts: [] }
      - { eval_time: 39m, alertname: NoWorker, exp_alerts: [] }
      - eval_time: 39m
        alertname: NoConsumers
        exp_alerts:
          - exp_labels: { severity: critical, vhost: /, queue: analytics }
            exp_annotations:
              summary: 'analytics: no worker is running; events waiting: 1'
              action: "Read the worker's log, and start it. `orderctl doctor` prints the command."
      - { eval_time: 50m, alertname: NoConsumers, exp_alerts: [] }
  - name: a new Prometheus makes no forecast of the disk
    interval: 1m
    input_series:
      - { series: 'rabbitmq_disk_space_available_bytes{instance="a"}', values: '76000000000-200000000x5 75000000000x300' }
      - { series: 'rabbitmq_disk_space_available_limit_bytes{instance="a"}', values: '50000000x305' }
    promql_expr_test:
      - { eval_time: 5h, expr: 'count_over_time(ALERTS{alertname="BrokerDiskFillsUp"}[5h])', exp_samples: [] }
  - name: a purge does not end NoConsumers, and a failing scrape of the queues does not end DeadLetters
    interval: 1m
    input_series:
      - { series: 'up{job="rabbitmq"}', values: '1x40' }
      - { series: 'up{job="rabbitmq-queues"}', values: '1x29 0x10' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory"}', values: '0x29 stale' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory"}', values: &purged '4x19 0x9 stale' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory"}', values: *purged }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead"}', values: '2x29 stale' }
    promql_expr_test:
      - eval_time: 22m
        expr: &of-queues 'count by (alertname) (ALERTS{alertname=~"DeadLetters|NoConsumers",alertstate="firing"})'
        exp_samples: &both [{ labels: '{alertname="DeadLetters"}', value: 1 }, { labels: '{alertname="NoConsumers"}', value: 1 }]
      - { eval_time: 39m, expr: *of-queues, exp_samples: *both }
  - name: NoConsumers ends when another application has emptied its own queue without a consumer
    interval: 1m
    input_series:
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="nightly"}', values: '0x30' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="nightly"}', values: &emptied '4x19 0x10' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="nightly"}', values: *emptied }
    promql_expr_test:
      - { eval_time: 19m, expr: *of-queues, exp_samples: [{ labels: '{alertname="NoConsumers"}', value: 1 }] }
      - { eval_time: 21m, expr: *of-queues, exp_samples: [] }
  - name: two brokers with the same queue each have an alert
    interval: 1m
    input_series:
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead",instance="staging"}', values: '5x50' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory.dead",instance="shop"}', values: '0x29 1x20' }
    promql_expr_test:
      - { eval_time: 50m, expr: *of-queues, exp_samples: [{ labels: '{alertname="DeadLetters"}', value: 2 }] }
  - name: the outbox's alert also fires for an oversized event in an idle shop, and outlasts the order service
    interval: 1m
    input_series:
      - { series: 'up{job="order-service"}', values: '1x19 0x20' }
      - { series: 'outbox_pending{job="order-service",instance="a"}', values: &pending '1x9 3x9 stale' }
      - { series: 'outbox_pending{job="order-service",instance="b"}', values: *pending }
      - { series: 'outbox_oversized{job="order-service",instance="a"}', values: '1x19 stale' }
      - { series: 'outbox_oversized{job="order-service",instance="b"}', values: '0x19 stale' }
      - { series: 'outbox_published_total{job="order-service",instance="a"}', values: '0x19 stale' }
    promql_expr_test:
      - { eval_time: 9m, expr: &of-outbox 'count(ALERTS{alertname="EventsNotPublished"})', exp_samples: [{ labels: '{}', value: 1 }] }
      - { eval_time: 35m, expr: *of-outbox, exp_samples: [{ labels: '{}', value: 1 }] }
  - name: errors with accepted orders in between raise no alert, also if the last one is in a quiet hour
    interval: 1m
    input_series:
      - { series: 'http_responses_total{job="order-service",class="2xx"}', values: &until-noon '0+1x129 129x120' }
      - { series: 'orders_accepted_total{job="order-service"}', values: *until-noon }
      - { series: 'http_responses_total{job="order-service",class="5xx"}', values: '0x9 1x89 2x99 3x50' }
      - { series: 'orders_failed_total{job="order-service"}', values: '0x9 1x89 2x99 3x50' }
    promql_expr_test:
      - { eval_time: 250m, expr: 'count_over_time(ALERTS{alertname="OrdersFailing"}[5h])', exp_samples: [] }
  - name: the old errors of an instance that appears do not count, but errors before and after a restart do
    interval: 1m
    input_series:
      # Instance a fails in minutes 20, 55 and 90, and restarts in minute 60. Instance b appears in minute 10.
      - { series: 'orders_failed_total{job="order-service",instance="a"}', values: '0x19 1x34 2x4 0x29 1x5' }
      - { series: 'orders_accepted_total{job="order-service",instance="a"}', values: '7x59 0x35' }
      - { series: 'orders_failed_total{job="order-service",instance="b"}', values: '_x10 5x85' }
      - { series: 'orders_accepted_total{job="order-service",instance="b"}', values: '_x10 0x85' }
    promql_expr_test:
      - { eval_time: 89m, expr: 'count_over_time(ALERTS{alertname="OrdersFailing"}[2h])', exp_samples: [] }
      - { eval_time: 91m, expr: 'count(ALERTS{alertname="OrdersFailing"})', exp_samples: [{ labels: '{}', value: 1 }] }
  - name: three failed events, hours apart, are not failed orders
    interval: 1m
    input_series:
      - { series: 'http_responses_total{job="order-service",class="5xx"}', values: '0x9 1x119 2x119 3x20' }
      - { series: 'orders_failed_total{job="order-service"}', values: '0x270' }
      - { series: 'orders_accepted_total{job="order-service"}', values: '7x270' }
    promql_expr_test:
      - { eval_time: 270m, expr: 'count_over_time(ALERTS{alertname="OrdersFailing"}[5h])', exp_samples: [] }
  - name: OrdersFailing ends 30 minutes after ten failed orders, and returns with the next failed order, but not event
    interval: 1m
    input_series:
      - { series: 'http_responses_total{job="order-service",class="5xx"}', values: '0x9 10x89 11x99 12x5' }
      - { series: 'orders_failed_total{job="order-service"}', values: '0x9 10x189 11x5' }
      - { series: 'orders_accepted_total{job="order-service"}', values: '7x205' }
    alert_rule_test:
      - { eval_time: 38m, alertname: OrdersFailing, exp_alerts: *orders-failing }
      - { eval_time: 41m, alertname: OrdersFailing, exp_alerts: [] }
      - { eval_time: 101m, alertname: OrdersFailing, exp_alerts: [] }
      - { eval_time: 201m, alertname: OrdersFailing, exp_alerts: *orders-failing }
  - name: refusals in five minutes add up over two instances and a restart, until any instance accepts an order
    interval: 1m
    input_series:
      # Instance a refuses in minutes 10, 20 and 50, and restarts in minute 35. Instance b refuses in minutes 30, 40 and 90.
      - { series: 'orders_refused_total{job="order-service",instance="a"}', values: '0x9 1x9 2x14 stale 0x13 1x50' }
      - { series: 'orders_accepted_total{job="order-service",instance="a"}', values: '0 1x33 stale 0x64' }
      - { series: 'orders_refused_total{job="order-service",instance="b"}', values: '0x29 1x9 2x49 3x10' }
      - { series: 'orders_accepted_total{job="order-service",instance="b"}', values: '0x100' }
      # A new instance accepts an order before its first scrape.
      - { series: 'orders_accepted_total{job="order-service",instance="c"}', values: '_x95 1x5' }
    alert_rule_test:
      - { eval_time: 49m, alertname: OrdersRefused, exp_alerts: [] }
      - eval_time: 50m
        alertname: OrdersRefused
        exp_alerts: &orders-refused
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'All recent orders were refused'
              action: >-
                Look for "Order refused" in the log of the order service. For the status 401 or 403, check the API key of the
                checkout. For 422, correct the fields that the log names.
      - { eval_time: 78m, alertname: OrdersRefused, exp_alerts: *orders-refused }
      - { eval_time: 81m, alertname: OrdersRefused, exp_alerts: [] }
      - { eval_time: 94m, alertname: OrdersRefused, exp_alerts: *orders-refused }
      - { eval_time: 95m, alertname: OrdersRefused, exp_alerts: [] }
  - name: repeated clicks that reach two instances for four minutes raise no alert
    interval: 1m
    input_series:
      - { series: 'orders_refused_total{job="order-service",instance="a"}', values: &clicks '0x9 9+9x3 36x20' }
      - { series: 'orders_refused_total{job="order-service",instance="b"}', values: *clicks }
      - { series: 'orders_accepted_total{job="order-service",instance="a"}', values: '0 1x30' }
    promql_expr_test: &never-refused
      - { eval_time: 30m, expr: 'count_over_time(ALERTS{alertname="OrdersRefused"}[1h])', exp_samples: [] }
  - name: refusals raise no alert while another instance accepts orders
    interval: 1m
    input_series:
      - { series: 'orders_refused_total{job="order-service",instance="a"}', values: '0+1x30' }
      - { series: 'orders_accepted_total{job="order-service",instance="b"}', values: '0x3 1x3 2x3 3x3 4x3 5x3 6x3 7x3' }
    promql_expr_test: *never-refused
  - name: refusals raise no alert in a shop without a recent order
    interval: 1m
    input_series:
      - { series: 'orders_refused_total{job="order-service"}', values: '0+1x30' }
      - { series: 'orders_accepted_total{job="order-service"}', values: '7x30' }
    promql_expr_test: *never-refused
  - name: one posted event without the scope fires EventsRefused, also while others are accepted
    interval: 1m
    input_series:
      - { series: 'events_refused_total{job="order-service",status="403"}', values: '0x9 1x50' }
      - { series: 'events_accepted_total{job="order-service"}', values: '0+1x60' }
    alert_rule_test:
      - { eval_time: 9m, alertname: EventsRefused, exp_alerts: [] }
      - eval_time: 11m
        alertname: EventsRefused
        exp_alerts: &events-refused
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: 'A posted event, such as a payment, was refused because of its API key'
              action: >-
                Look for "Event refused" in the log of the order service. For the status 403, give the client a key with the
                scope events:write. For 401, check its key. Then post the refused events again.
      - { eval_time: 41m, alertname: EventsRefused, exp_alerts: [] }
  - name: an unknown key fires EventsRefused only while no event is accepted
    interval: 1m
    input_series:
      - { series: 'events_refused_total{job="order-service",status="401"}', values: '0+1x60' }
      - { series: 'events_accepted_total{job="order-service"}', values: '0+1x10 10x50' }
    alert_rule_test:
      - { eval_time: 30m, alertname: EventsRefused, exp_alerts: [] }
      - { eval_time: 45m, alertname: EventsRefused, exp_alerts: *events-refused }
  - name: a restart that gives the broker a new address raises no alert, but a later outage does
    interval: 1m
    input_series:
      # Prometheus restarts, too, so the series of the old address are not marked as stale. Its last scrape has failed.
      - { series: 'up{job="rabbitmq",instance="a"}', values: '1x8 0' }
      - { series: 'rabbitmq_identity_info{job="rabbitmq",instance="a",rabbitmq_node="rabbit@one"}', values: '1x8' }
      - { series: 'up{job="rabbitmq",instance="b"}', values: &new-address '_x10 1x29 stale' }
      - { series: 'rabbitmq_identity_info{job="rabbitmq",instance="b",rabbitmq_node="rabbit@one"}', values: *new-address }
    promql_expr_test:
      - { eval_time: 39m, expr: 'count_over_time(ALERTS{alertname="BrokerNodeDown",alertstate="firing"}[1h])', exp_samples: [] }
    alert_rule_test:
      - { eval_time: 42m, alertname: BrokerNodeDown, exp_alerts: *one-node }
  - name: on a full disk, PrometheusStoresNothing begins before OrderServiceDown and ends after it, and the heartbeat stops
    interval: 1m
    input_series:
      - { series: 'up{job="order-service"}', values: '1x9 _x20 1x5' }
    alert_rule_test:
      - eval_time: 9m
        alertname: Heartbeat
        exp_alerts: [{ exp_annotations: { summary: 'Prometheus is running and stores metrics' } }]
      - { eval_time: 11m, alertname: Heartbeat, exp_alerts: [] }
      - { eval_time: 15m, alertname: OrderServiceDown, exp_alerts: [] }
      - eval_time: 15m
        alertname: PrometheusStoresNothing
        exp_alerts: &stores-nothing
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'Prometheus stores nothing; check its disk'
              action: 'The other alerts do not work without metrics. If the databases share that disk, orders fail, too; run `orderctl doctor`. If the disk has space, Prometheus may have no targets because all programs are down.'
      - { eval_time: 30m, alertname: OrderServiceDown, exp_alerts: [] }
      - { eval_time: 30m, alertname: PrometheusStoresNothing, exp_alerts: *stores-nothing }
      - { eval_time: 31m, alertname: PrometheusStoresNothing, exp_alerts: [] }
  - name: targets that all disappear do not look like a full disk, and hide no later one
    interval: 1m
    input_series:
      - { series: 'up{job="order-service"}', values: '1x9 stale _x29 1x9' }
    promql_expr_test:
      - { eval_time: 39m, expr: 'count(ALERTS{alertname="OrderServiceDown",alertstate="firing"})', exp_samples: [{ value: 1 }] }
      - eval_time: 49m
        expr: 'count_over_time(ALERTS{alertname="PrometheusStoresNothing",alertstate="firing"}[1h])'
        exp_samples: []
    alert_rule_test:
      - { eval_time: 60m, alertname: PrometheusStoresNothing, exp_alerts: *stores-nothing }
  - name: a start, a missed scrape and a scrape interval of two minutes do not look like a full disk
    interval: 2m
    input_series:
      - { series: 'up{job="order-service"}', values: '_ 1x5 _ 1x10' }
    promql_expr_test:
      - eval_time: 30m
        expr: 'count_over_time(ALERTS{alertname="PrometheusStoresNothing",alertstate="firing"}[1h])'
        exp_samples: []
  - name: NoConsumers fires and ends for each of two brokers
    interval: 1m
    input_series:
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory",instance="staging"}', values: '0x40' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory",instance="staging"}', values: '5x40' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory",instance="staging"}', values: '5x40' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory",instance="shop"}', values: '1x9 0x19 1x10' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory",instance="shop"}', values: '0x14 2x25' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory",instance="shop"}', values: '0x14 2x25' }
    promql_expr_test:
      - eval_time: 20m
        expr: &without-consumers 'count by (instance) (ALERTS{alertname="NoConsumers",alertstate="firing"})'
        exp_samples: [{ labels: '{instance="staging"}', value: 1 }, { labels: '{instance="shop"}', value: 1 }]
      - { eval_time: 40m, expr: *without-consumers, exp_samples: [{ labels: '{instance="staging"}', value: 1 }] }
  - name: the NoConsumers of an address that is gone hides no other, and ends when the queue has a worker
    interval: 1m
    input_series:
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory",instance="a"}', values: '0x9' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory",instance="a"}', values: '5x9' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory",instance="a"}', values: '5x9' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="inventory",instance="b"}', values: '_x10 0x19 1' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="inventory",instance="b"}', values: '_x10 5x20' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="inventory",instance="b"}', values: '_x10 5x20' }
    promql_expr_test:
      - { eval_time: 29m, expr: *without-consumers, exp_samples: [{ labels: '{instance="a"}', value: 1 }, { labels: '{instance="b"}', value: 1 }] }
      - { eval_time: 30m, expr: *without-consumers, exp_samples: [] }
  - name: WorkerNotScraped fires only for a worker that is running
    interval: 1m
    input_series:
      - { series: 'up{job="workers",instance="refusing"}', values: '1x4 0x14 1x10' }
      - { series: 'up{job="running-workers",instance="refusing"}', values: '1x4 0x14 1x10' }
      - { series: 'up{job="workers",instance="stopped"}', values: '1x4 0x25' }
      - { series: 'up{job="running-workers",instance="stopped"}', values: '1x4 stale' }
      # Prometheus restarts after eight minutes, so nothing marks these series as stale.
      - { series: 'up{job="workers",instance="former address"}', values: '0x8' }
      - { series: 'up{job="running-workers",instance="former address"}', values: '0x8' }
      - { series: 'up{job="workers",instance="old configuration"}', values: '0x30' }
      - { series: 'up{job="workers",instance="key in one job"}', values: '1x30' }
      - { series: 'up{job="running-workers",instance="key in one job"}', values: '0x30' }
    alert_rule_test:
      - { eval_time: 11m, alertname: WorkerNotScraped, exp_alerts: [] }
      - { eval_time: 14m, alertname: WorkerNotScraped, exp_alerts: [] }
      - eval_time: 15m
        alertname: WorkerNotScraped
        exp_alerts:
          - exp_labels: { severity: warning, job: workers, instance: refusing }
            exp_annotations:
              summary: 'Prometheus cannot read the metrics of the worker at refusing'
              action: >-
                Read the error on the page /targets of Prometheus. For the status 401 or 403, it needs an API key that this worker
                accepts. If the program has no metrics, remove ADMIN_PORT from its unit, or the name `workers` from its container.
                Otherwise, run `orderctl doctor`.
      - { eval_time: 20m, alertname: WorkerNotScraped, exp_alerts: [] }
  - name: a single job with long delays raises one alert, which lasts while the job runs between two of them
    interval: 1m
    input_series:
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="invoices.retry.10m"}', values: '1x10 0x110' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="invoices.retry.1h"}', values: '0x10 1x59 0x50' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="invoices.retry.90m"}', values: '0x75 1x19 0x25' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="mail.retry.59m"}', values: '1x120' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="mail.retry.500ms"}', values: '1x120' }
    alert_rule_test:
      - { eval_time: 10m, alertname: LongRetries, exp_alerts: [] }
      - eval_time: 12m
        alertname: LongRetries
        exp_alerts: &long-retries
          - exp_labels: { severity: warning, vhost: /, service: invoices }
            exp_annotations:
              summary: 'invoices: a failed or postponed job waits an hour or more for its retry'
              action: >-
                Run `orderctl jobs list invoices --state retrying`, which shows the errors. Remove the cause, then wait for the
                retries, or start them with `orderctl jobs run invoices --all`.
      - { eval_time: 75m, alertname: LongRetries, exp_alerts: *long-retries }
      - { eval_time: 95m, alertname: LongRetries, exp_alerts: *long-retries }
      - { eval_time: 107m, alertname: LongRetries, exp_alerts: [] }
  - name: each endpoint has its own CircuitOpen, and the services of another server share one
    interval: 1m
    input_series:
      - { series: 'worker_concurrency{service="erp",instance="a"}', values: '1x40' }
      - { series: 'worker_concurrency{service="erp",instance="b"}', values: '2x40' }
      - { series: 'worker_concurrency{service="invoices",instance="c"}', values: '4x40' }
      - { series: 'circuit_breaker_open{transport="endpoint",instance="a"}', values: '1x20 0x20' }
      - { series: 'circuit_breaker_open{transport="endpoint",instance="b"}', values: '1x20 0x20' }
      - { series: 'circuit_breaker_open{transport="endpoint",instance="c"}', values: '0x14 1x25' }
      - { series: 'circuit_breaker_open{transport="database",instance="a"}', values: '0x29 1x10' }
      - { series: 'circuit_breaker_open{transport="database",instance="c"}', values: '0x29 1x10' }
    alert_rule_test:
      - eval_time: 20m
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: { severity: warning, transport: endpoint, service: erp }
            exp_annotations:
              summary: 'erp: endpoint is unavailable'
              action: &circuit-open 'Run `orderctl doctor`, which shows the last error. Events wait until the server is back.'
      - { eval_time: 24m, alertname: CircuitOpen, exp_alerts: [] }
      - eval_time: 40m
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: { severity: warning, transport: endpoint, service: invoices }
            exp_annotations: { summary: 'invoices: endpoint is unavailable', action: *circuit-open }
          - exp_labels: { severity: warning, transport: database }
            exp_annotations: { summary: 'erp: invoices: database is unavailable', action: *circuit-open }
  - name: ignored events do not hide that every job fails
    interval: 1m
    input_series:
      - { series: 'worker_events_total{service="invoices",outcome="unknown_type"}', values: '0+1000x30' }
      - { series: 'worker_events_total{service="invoices",outcome="retried",type="invoice.paid"}', values: '0+5x30' }
      - { series: 'worker_events_total{service="invoices",outcome="done",type="invoice.paid"}', values: '0x30' }
    alert_rule_test:
      - eval_time: 20m
        alertname: RetryRateHigh
        exp_alerts:
          - exp_labels: { severity: warning, service: invoices }
            exp_annotations:
              summary: 'invoices: 100% of the events are retried'
              action: 'Run `orderctl jobs groups`, which counts the retries by cause.'
  - name: a pause silences the backlog and the consumers until its end, even after its workers have stopped
    interval: 1m
    input_series:
      # Both are paused until minute 30, and their workers stop at minute 15. Only invoices has a backlog.
      - { series: 'service_pause_end_timestamp_seconds{service="invoices"}', values: &until-30 '1800x14 stale' }
      - { series: 'service_pause_end_timestamp_seconds{service="reports"}', values: *until-30 }
      - { series: 'worker_oldest_event_seconds{service="invoices"}', values: '100+60x14 stale' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="invoices"}', values: '0x40' }
      - { series: 'rabbitmq_detailed_queue_messages_ready{vhost="/",queue="invoices"}', values: '3x40' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="invoices"}', values: '3x40' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="reports"}', values: '0x40' }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="reports"}', values: '0x40' }
      - { series: 'rabbitmq_detailed_queue_consumers{vhost="/",queue="reports.dead"}', values: '0x40' }
    promql_expr_test:
      - eval_time: 29m
        expr: 'count_over_time(ALERTS{alertname=~"NoConsumers|NoWorker|EventsHandledLate|PauseWithoutEnd"}[30m])'
        exp_samples: []
      - eval_time: 36m
        expr: 'count by (alertname, queue) (ALERTS{alertname=~"NoConsumers|NoWorker",alertstate="firing"})'
        exp_samples:
          - { labels: '{alertname="NoConsumers",queue="invoices"}', value: 1 }
          - { labels: '{alertname="NoWorker",queue="reports"}', value: 1 }
  - name: a pause without an end alerts after an hour
    interval: 1m
    input_series:
      - { series: 'service_pause_end_timestamp_seconds{service="invoices"}', values: '0x4 Inf+0x64 0x5' }
    alert_rule_test:
      - { eval_time: 64m, alertname: PauseWithoutEnd, exp_alerts: [] }
      - eval_time: 66m
        alertname: PauseWithoutEnd
        exp_alerts:
          - exp_labels: { severity: warning, service: invoices }
            exp_annotations:
              summary: 'invoices: paused for over an hour, without an end'
              action: 'Run `orderctl resume invoices`, or set an end with `orderctl pause invoices --for 8h`. `orderctl services` shows the reason.'
      - { eval_time: 71m, alertname: PauseWithoutEnd, exp_alerts: [] }

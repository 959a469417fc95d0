# For the Debian package on one machine. Add a target for each further worker: instance n listens at 127.0.0.<n>.
# If you have enabled webhooks, add 127.0.0.1:9110; for fulfillment, 127.0.0.1:9109.
global:
  scrape_interval: 5s
  evaluation_interval: 15s
rule_files:
  - alerts.yml
  # - heartbeat.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']
# If HTTP_KEYS contains no `open`, the first two jobs need a key with the scope `admin`:
#   authorization: { credentials_file: /etc/prometheus/order-events.key }
scrape_configs:
  - job_name: order-service
    static_configs:
      - targets: ['127.0.0.1:8001']
  - job_name: workers
    static_configs:
      - targets: ['127.0.0.1:9111', '127.0.0.1:9112', '127.0.0.1:9113']
  - job_name: dashboard
    # If you set dashboard.port, change this port, too.
    static_configs:
      - targets: ['127.0.0.1:8002']
  - job_name: rabbitmq
    static_configs:
      - targets: ['127.0.0.1:15692']
  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params: { family: [queue_coarse_metrics, queue_consumer_count] }
    static_configs:
      - targets: ['127.0.0.1:15692']

# For the Debian package on one machine. It finds all workers whose units are named order-events-*.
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
# If HTTP_KEYS contains neither `local` nor `open`, or ADMIN_HOST is an address for other machines, the first three jobs
# need a key with the scope `admin`:
#   authorization: { credentials_file: /etc/prometheus/order-events.key }
scrape_configs:
  - job_name: order-service
    static_configs:
      - targets: ['127.0.0.1:8001']
  - job_name: workers
    static_configs:
      - targets: ['127.0.0.1:9111', '127.0.0.1:9112', '127.0.0.1:9113']
    # Each running unit has a file here. An address that is also listed above, without labels, is one target.
    file_sd_configs:
      - &running { files: [/run/order-events/targets/*.json], refresh_interval: 30s }
  # Stores no metrics. Its targets show the alert WorkerNotScraped which workers are running.
  - job_name: running-workers
    scrape_interval: 15s
    file_sd_configs: [*running]
    metric_relabel_configs: [{ action: drop, source_labels: [__name__] }]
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

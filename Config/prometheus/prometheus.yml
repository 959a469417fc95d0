# For the profile `observe` of compose.yaml. The jobs are named after the services.
global:
  scrape_interval: 5s
  evaluation_interval: 15s
rule_files:
  - alerts.yml
  # - heartbeat.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ['alertmanager:9093']
scrape_configs:
  - job_name: order-service
    # Unless HTTP_KEYS contains `open`, the metrics require a key.
    authorization: &key { credentials_file: /run/login/key }
    dns_sd_configs:
      - { names: [order-service], type: A, port: 8001 }
  - job_name: workers
    authorization: *key
    dns_sd_configs: &workers
      - { names: [notification-worker, inventory-worker, analytics-worker], type: A, port: 9100 }
      # Without their profiles, these names have no address, so there is no target.
      - { names: [webhooks-worker, fulfillment-worker], type: A, port: 9100 }
      # The network alias of your own workers. An address with several names is one target.
      - { names: [workers], type: A, port: 9100 }
  # Stores no metrics. Its targets show the alert WorkerNotScraped which workers are running.
  - job_name: running-workers
    authorization: *key
    scrape_interval: 15s
    dns_sd_configs: *workers
    metric_relabel_configs: [{ action: drop, source_labels: [__name__] }]
  - job_name: dashboard
    # If you set DASHBOARD_PORT, change this port, too.
    dns_sd_configs:
      - { names: [dashboard], type: A, port: 8002 }
  - job_name: rabbitmq
    # All nodes, because each reports only the queues that it leads.
    dns_sd_configs:
      - { names: [broker], type: A, port: 15692 }
  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params: { family: [queue_coarse_metrics, queue_consumer_count] }
    dns_sd_configs:
      - { names: [broker], type: A, port: 15692 }
  # Stores no metrics. A start without any target, as while the other containers are down, would look like a full disk.
  - job_name: prometheus
    static_configs:
      - targets: ['127.0.0.1:9090']
    metric_relabel_configs: [{ action: drop, source_labels: [__name__] }]

# For a system that `orderctl up` runs in .run, which keeps the list of its programs up to date:
#   prometheus --config.file=Config/prometheus/local.yml --web.listen-address=127.0.0.1:9090 --storage.tsdb.path=/tmp/prometheus \
#     --rules.alert.for-grace-period=1m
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
scrape_configs:
  - job_name: programs
    file_sd_configs: &programs
      - files: [../../.run/prometheus.json]
  # Stores no metrics. Its targets show the alert WorkerNotScraped which workers are running.
  - job_name: running-workers
    scrape_interval: 15s
    file_sd_configs: *programs
    relabel_configs:
      - { action: keep, source_labels: [job], regex: workers }
      - { target_label: job, replacement: running-workers }
    metric_relabel_configs: [{ action: drop, source_labels: [__name__] }]

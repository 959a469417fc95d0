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
    file_sd_configs:
      - files: [../../.run/prometheus.json]

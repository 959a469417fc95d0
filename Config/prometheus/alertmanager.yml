# Sends the alerts of alerts.yml to a person; see Sources/Manual/Guides/Production.md. For Alertmanager 0.25 and later.
# Alertmanager has no login, so start it with --web.listen-address=127.0.0.1:9093 --cluster.listen-address=
#
# For email, uncomment the lines that begin with "##", and enter your values. If you use no webhook, also delete the two
# lines `slack_configs: [...]`. The password's file must not end with a newline, and Alertmanager's user must be able to
# read it. With containers, mount it in compose.override.yaml.
##global:
##  smtp_smarthost: mail.example.com:587
##  smtp_from: alerts@example.com
##  smtp_auth_username: alerts@example.com
##  smtp_auth_password_file: /etc/order-events/alert-smtp-password

route:
  receiver: operator
  # In a shared group, a new warning about one service would repeat the "No longer firing" of another.
  group_by: [alertname, queue, service, transport]
  group_wait: 30s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    # These alerts end after a fixed time, even without a repair. With a short interval, an alert that ends and fires again
    # sends a new message.
    - matchers: ['alertname =~ "NewDeadLetters|PoisonMessage|BackupFailed"']
      receiver: operator-without-resolved
      group_interval: 10s
    # NoConsumers replaces NoWorker when events arrive, which must not look like a repair.
    - matchers: ['alertname =~ "NoWorker|NoConsumers"']
      group_by: [vhost, queue]
    - matchers: ['alertname = "Heartbeat"']
      receiver: heartbeat
      group_interval: 10s
      repeat_interval: 1m

inhibit_rules:
  # If the program that measures them is down, these alerts end without a repair.
  - source_matchers: ['alertname = "DashboardDown"']
    target_matchers: ['alertname =~ "EventsMissing|TimersLost|PaidOrderNotShipped"']
  - source_matchers: ['alertname = "OrderServiceDown"']
    target_matchers: ['alertname =~ "OrdersFailing|OrdersRefused|EventsRefused|RefundDue"']
  # Without metrics, every program seems to be down.
  - source_matchers: ['alertname = "PrometheusStoresNothing"']
    target_matchers: ['alertname =~ "OrderServiceDown|BrokerNodeDown|DashboardDown"']

receivers:
  # No route uses this receiver. It defines the message for those below.
  - name: message
    slack_configs:
      - &webhook
        # The URL is a secret, so it is in a file of its own.
        api_url_file: /etc/order-events/alert-webhook-url
        username: Order Events
        title: &title >-
          {{ with .Alerts.Firing }}{{ with index . 0 }}{{ or .Labels.severity "alert" | title }}: {{ .Annotations.summary }}{{ end }}
          {{- else }}No longer firing: {{ (index .Alerts 0).Annotations.summary }}{{ end }}
          {{- if gt (len .Alerts.Firing) 1 }} (and more){{ end }}
        fallback: *title
        # Gray, because the default, green, would claim a repair.
        color: '{{ if .Alerts.Firing }}danger{{ else }}#808080{{ end }}'
        # The default leads to Alertmanager, which only its own machine can reach.
        title_link: ''
        # The Debian package and compose.yaml replace the value of $orderctl with their form of the command.
        text: &text |-
          {{ $orderctl := "orderctl" }}
          {{- range .Alerts.Firing }}{{ .Annotations.summary }} ({{ .Labels.alertname }})
          {{ .Annotations.action | reReplaceAll "orderctl" $orderctl }}
          {{ end }}
          {{- $hasEnded := false }}
          {{- range $ended := .Alerts.Resolved }}
            {{- $isReplaced := false }}
            {{- range $.Alerts.Firing }}
              {{- if and .Labels.queue (eq .Labels.queue $ended.Labels.queue) }}{{ $isReplaced = true }}{{ end }}
            {{- end }}
            {{- if not $isReplaced }}{{ $hasEnded = true }}No longer firing: {{ .Annotations.summary }} ({{ .Labels.alertname }})
          {{ end }}
          {{- end }}
          {{- if $hasEnded }}Missing data also ends an alert. To confirm the repair, run `{{ $orderctl }} doctor`
            {{- if match "^Orders(Failing|Refused)$" .CommonLabels.alertname }}, and place an order through your checkout{{ end }}.
          {{- end }}

  - name: operator
    slack_configs: [{ <<: *webhook, send_resolved: true }]
##    email_configs: [{ to: &to operator@example.com, headers: { Subject: *title }, text: *text, html: '', send_resolved: true }]

  - name: operator-without-resolved
    slack_configs: [{ <<: *webhook, send_resolved: false }]
##    email_configs: [{ to: *to, headers: { Subject: *title }, text: *text, html: '', send_resolved: false }]

  # For a heartbeat, uncomment the last line, and enter the URL of a service that reports when the requests stop. Also
  # uncomment heartbeat.yml in Prometheus's `rule_files`. Then restart both programs.
  - name: heartbeat
    # webhook_configs: [{ url: 'https://heartbeat.example.com/your-id', send_resolved: false }]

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
  # In a shared group, a new warning about one service would repeat the "Resolved" of another.
  group_by: [alertname, queue, service, transport]
  group_wait: 30s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    # These alerts end after a fixed time, even without a repair. With a short interval, an alert that ends and fires again
    # sends a new message.
    - matchers: ['alertname =~ "NewDeadLetters|PoisonMessage"']
      receiver: operator-without-resolved
      group_interval: 10s
    # NoConsumers replaces NoWorker when events arrive, which must not look like a repair.
    - matchers: ['alertname =~ "NoWorker|NoConsumers"']
      group_by: [vhost, queue]

# If the program that measures them is down, these alerts end without a repair.
inhibit_rules:
  - source_matchers: ['alertname = "DashboardDown"']
    target_matchers: ['alertname =~ "EventsMissing|TimersLost|PaidOrderNotShipped"']
  - source_matchers: ['alertname = "OrderServiceDown"']
    target_matchers: ['alertname =~ "OrdersFailing|RefundDue"']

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
          {{- else }}Resolved: {{ (index .Alerts 0).Annotations.summary }}{{ end }}
          {{- if gt (len .Alerts.Firing) 1 }} (and more){{ end }}
        fallback: *title
        # The default leads to Alertmanager, which only its own machine can reach.
        title_link: ''
        # The Debian package and compose.yaml replace the value of $orderctl with their form of the command.
        text: &text |-
          {{ $orderctl := "orderctl" }}
          {{- range .Alerts.Firing }}{{ .Annotations.summary }} ({{ .Labels.alertname }})
          {{ .Annotations.action | reReplaceAll "orderctl" $orderctl }}
          {{ end }}
          {{- range $ended := .Alerts.Resolved }}
            {{- $isReplaced := false }}
            {{- range $.Alerts.Firing }}
              {{- if and .Labels.queue (eq .Labels.queue $ended.Labels.queue) }}{{ $isReplaced = true }}{{ end }}
            {{- end }}
            {{- if not $isReplaced }}Resolved: {{ .Annotations.summary }} ({{ .Labels.alertname }})
          {{ end }}
          {{- end }}
          {{- if not .Alerts.Firing }}To confirm the repair, run `{{ $orderctl }} doctor`.{{ end }}

  - name: operator
    slack_configs: [{ <<: *webhook, send_resolved: true }]
##    email_configs: [{ to: &to operator@example.com, headers: { Subject: *title }, text: *text, html: '', send_resolved: true }]

  - name: operator-without-resolved
    slack_configs: [{ <<: *webhook, send_resolved: false }]
##    email_configs: [{ to: *to, headers: { Subject: *title }, text: *text, html: '', send_resolved: false }]

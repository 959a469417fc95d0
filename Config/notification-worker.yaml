# Settings of notification-worker, each with its default: remove the # and change the value.
# A flag (--log-level debug) or an environment variable (LOG_LEVEL=debug) has priority over this file.
# Durations are written as 250ms, 5s, 2m or 1h.

log:
  # format: json        # pretty on a terminal, otherwise json
  # level: info         # trace, debug, info, notice, warning, error, critical

rabbitmq:
  # The URL contains a password, so set RABBITMQ_URL instead. Several URLs, separated by commas, are tried in turn.
  # url: amqp://guest:guest@127.0.0.1:5672/
  # ca: system          # PEM file of trusted CA certificates for amqps://; system: those of the operating system
  # certificate: none   # PEM file of a client certificate; it is the login if the URL has no password (SASL EXTERNAL)
  # key: none           # PEM file of its key, without a passphrase
  # heartbeat: 10s      # whole seconds

database:
  # url: sqlite:.run/notification.db   # shared by all workers of the service
  # connections: 5      # at most, to PostgreSQL

admin:                  # /health/live, /health/ready, /metrics, /receipts
  # host: 127.0.0.1
  # port: 0             # 0: a free port, which the log shows; off: no admin server

http:
  # API keys of the admin server, in the format of order-service.yaml. With local, direct GET requests need no key.
  # keys: local

worker:
  # With a mail server, a webhook or a rate, both default to a few more events than can be sent at the same time.
  # prefetch: 256       # maximum number of unacknowledged messages
  # concurrency: 64     # events handled at the same time
  # drain: 25s          # time to finish the events in progress when the worker stops
  # deadline: 20m       # time after which a handler counts as hung; off: never
  # Selects the events to handle, such as 'total >= 100 && product_id in [1, 2] && type == "order.created"'. The worker
  # acks the others and counts them. Use single quotes, because ! and # have a special meaning in YAML.
  # filter: true

data:
  # retention: off      # how long receipts and other rows per order are kept: 1h to 3650d; off: forever

retry:
  # Delays between attempts to handle an event; after the last attempt, it becomes a dead letter. none: no retry.
  # delays: 1s,5s,30s,2m,10m

# Unless you set them, the transports are smtp if smtp.url is set, and for text messages webhook if webhook.url is set.
notification:
  # transport: log                    # log: only log emails; file: write a maildir; smtp: send them to a mail server;
                                      # webhook or sms: send every message as a text message
  # directory: .run/mail              # maildir for the file transport
  # from: Orders <orders@localhost>   # sender of the emails
  # templates: Config/templates       # <kind>.<language>.text, .html and .sms, and webhook.json, each with .mustache
  # language: en                      # if the customer's language is unknown or has no templates
  # rate: unlimited                   # messages per second through each transport of this process, 0.1 to 10000
  # rate.total: unlimited             # the same for all workers together
  # confirm: created                  # reserved: confirm after the stock check; needs order.reserved in event.types
  sms:
    # transport: log                  # for customers with the channel sms: log, webhook

shop:                                 # shown in all messages
  # name: none                        # also the sender's name, unless notification.from has one
  # logo: none                        # https://shop.example.com/logo.png
  # For several lines, write | after the colon, and indent the lines below it.
  # contact: none                     # address, email address, telephone number
  # footer: none                      # legal text at the end of each email

customers:
  # file: Config/customers.csv        # user_id,name,email,phone,channel,language; an order's own address has priority
  # columns: none                     # headers that are not recognized: customer_id=Kundennummer

smtp:                                 # the mail server
  # If the URL contains a login, set SMTP_URL instead. smtps:// uses TLS from the start.
  # A path, such as /out.example.com, is the name in EHLO; the default is the domain of notification.from.
  # url: none                         # smtp://mail.example.com:587
  # user: none
  # Set SMTP_PASSWORD instead.
  # password: none
  # tls: required                     # STARTTLS for smtp://: required, opportunistic (if the server offers it), none
  # timeout: 30s                      # for sending one email, at most 45s
  # connections: 4                    # emails sent at the same time
  reply:
    # timeout: 5m                     # for the server's reply after the whole email was sent, at most 10m
  ca:
    # file: system                    # PEM file of trusted CA certificates
  connect:
    # timeout: 10s                    # for a connection, including TLS and login

webhook:                              # your adapter for text messages
  # If the URL contains a token, set WEBHOOK_URL instead.
  # url: none                         # https://sms.example.com/send
  # Set WEBHOOK_SECRET instead.
  # secret: none                      # key of X-Signature: t=<seconds>,v1=<HMAC-SHA256 of "<seconds>.<body>">
  # timeout: 15s                      # for one request, at most 45s
  # connections: 4                    # concurrent requests

breaker:                              # while a transport is down, its messages wait in the queue
  # failures: 5                       # failures in a row that open the circuit breaker
  # pause: 5s                         # time after which a waiting message is sent as a test; it grows with each failure
  # limit: 2m                         # longest pause

otel:
  sdk:
    # disabled: false          # true disables tracing
  exporter:
    otlp:
      # endpoint: none         # receiver of traces, such as http://127.0.0.1:4318
      # If the headers contain a key, set OTEL_EXPORTER_OTLP_HEADERS instead.
      # headers: none          # name=value,name=value
      # certificate: system    # PEM file of trusted CA certificates for https
      traces:
        # endpoint: none       # complete URL for traces; it has priority
  service:
    # name: <program>          # in traces
  resource:
    # attributes: none         # name=value,name=value
  traces:
    # sampler: parentbased_traceidratio   # always_on, always_off or traceidratio, each also after parentbased_
    # sampler.arg: 1           # share of the traces that are recorded, such as 0.01

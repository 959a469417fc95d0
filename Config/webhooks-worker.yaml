# Settings of webhooks-worker, each with its default: remove the # and change the value.
# A flag (--log-level debug) or an environment variable (LOG_LEVEL=debug) has priority over this file.
# Durations are written as 250ms, 5s, 2m or 1h.

endpoint:               # the service runs only if it has a URL
  # mode: webhooks      # jobs: the endpoint is your own handler. That changes defaults; see Settings in the manual
  # If the URL contains a token, set ENDPOINT_URL instead.
  # url: none           # https://shop.example.com/hooks/orders
  # Set ENDPOINT_SECRET instead. To create one: echo whsec_$(openssl rand -base64 32)
  # secret: none        # with several, separated by commas, each signs
  # secret.file: none   # a file that contains the secret
  # The headers contain a token, so set ENDPOINT_HEADERS instead.
  # headers: none       # name=value,name=value, such as Authorization=Bearer abc
  # ca: system          # PEM file of trusted CA certificates for https; system: those of the operating system
  # errors: false       # true quotes the endpoint's explanation of a failure, which may contain personal data
  # The types to send. With all, the endpoint also gets the jobs of your HTTP services.
  # events: inventory.rejected,order.canceled,order.created,order.reserved,order.shipped,payment.completed,payment.refunded
  # personal: false     # true also sends names, addresses, metadata and reasons
  # keep: none          # members that are not personal, such as warehouse.city
  # timeout: 15s        # for one request, at most 1m
  # rate: unlimited     # calls per second of all workers together, in the mode jobs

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
  # url: sqlite:.run/webhooks.db   # shared by all workers of the service
  # connections: 5      # at most, to PostgreSQL

admin:                  # /health/live, /health/ready, /metrics, /receipts
  # host: 127.0.0.1
  # port: 0             # 0: a free port, which the log shows; off: no admin server

http:
  # API keys of the admin server, in the format of order-service.yaml. With local, direct GET requests need no key.
  # keys: local

worker:
  # If not set, both are 12: the 8 concurrent requests, and 4 events that wait for them.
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

personal:
  # Further members with personal data, such as vat_id,nickname. Give orderctl and webhooks-worker the same value.
  # names: none

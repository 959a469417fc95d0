# Settings of order-service, each with its default: remove the # and change the value.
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
  # url: sqlite:.run/order-service.db   # orders, events, journeys and idempotency keys
  # connections: 5      # at most, to PostgreSQL

http:
  # host: 127.0.0.1          # 0.0.0.0: all addresses
  # port: 8001               # 0: a free port, which the log shows
  # API keys as name/scopes/sha256, separated by commas; `orderctl key` creates one. With local, direct requests to localhost
  # need no key, and the service listens on loopback addresses only. With open, every client that reaches the port can place
  # and read orders.
  # keys: local
  # rate: unlimited          # requests per second for each client, 0.1 to 100000
  # connections: 1024        # concurrent connections

order:
  # currency: USD            # ISO 4217; the currency of orders that name none

outbox:
  # limit: 100000            # maximum number of events that wait for the broker; above it, orders receive 503

event:
  # Further types of events that the service accepts with POST /events, and keeps in its log if a worker publishes them,
  # such as [payment.completed, payment.refunded]. With order.reserved in the list, the service publishes that event.
  # types: none
  # retention: 30d           # how long published events and journeys are kept: 1h to 3650d; off: forever

data:
  # retention: off           # how long orders and idempotency keys are kept: at least event.retention; off: forever

retry:
  # The delays between the attempts to store what the services report; none: no retry.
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

# Settings of orderctl, with their defaults or an example: remove the # and change the value.
# A flag (--rabbitmq-url), a running `orderctl up` and an environment variable (RABBITMQ_URL) override this file.
# Durations are written as 250ms, 5s, 2m or 1h.

order:
  service:
    # url: http://127.0.0.1:8001
    # The API key for all services. It is a secret, so set ORDER_SERVICE_KEY instead.
    # key: …

# Admin addresses of the workers. There is no default.
analytics:
  # url: http://127.0.0.1:9100
inventory:
  # url: http://127.0.0.1:9101
notification:
  # url: http://127.0.0.1:9102

other:
  # Services from other packages. Give each of them a url, like the three above.
  # services: none

broker:
  # Services whose logins may publish events, such as billing,fraud. `orderctl up` and `orderctl broker logins` read it.
  # publishers: none

rabbitmq:
  # The URL contains a password, so set RABBITMQ_URL instead. Several URLs, separated by commas, are tried in turn.
  # url: amqp://guest:guest@127.0.0.1:5672/
  # ca: system          # PEM file of trusted CA certificates for amqps://; system: those of the operating system
  # certificate: none   # PEM file of a client certificate; it is the login if the URL has no password (SASL EXTERNAL)
  # key: none           # PEM file of its key, without a passphrase
  # heartbeat: 10s      # whole seconds

management:
  # url: http://127.0.0.1:15672   # default: the broker's host; with amqps://, port 15671 and https

dashboard:
  # host: 127.0.0.1
  # port: 8002
  # keys: none          # API keys in the format of http.keys; they are secrets, so set DASHBOARD_KEYS instead
  # database: sqlite:.run/dashboard.db   # replays, discarded events, and a log of actions
  # management: http://127.0.0.1:15672   # the management UI in its links; default: management.url
  # check.interval: 5m  # between two checks for missing events; at most 1m while there is a finding

backup:
  # timeout: 24h        # for the backup or restore of one PostgreSQL database; 1s to 30d

retry:
  # The retry delays of the services, for `orderctl topology`.
  # delays: 1s,5s,30s,2m,10m

personal:
  # Further members with personal data, such as vat_id,nickname. Give orderctl and webhooks-worker the same value.
  # names: none

# The whole system in containers:
#   docker compose up --build
#   docker compose up --build --scale inventory-worker=3 --scale order-service=2
#
# For further containers, list their profiles in .env, so that every command includes them: COMPOSE_PROFILES=webhooks,observe
#   cluster        three RabbitMQ nodes
#   observe        Prometheus, Grafana and Alertmanager, which posts alerts to ALERT_WEBHOOK_URL
#   webhooks       posts events to ENDPOINT_URL, signed with ENDPOINT_SECRET
#   fulfillment    ships paid orders; needs EVENT_TYPES=order.reserved,payment.completed,payment.refunded
#
# Only the variables that this file names are taken from .env. Put any setting into .env.d/<service>.env, such as SMTP_URL
# into .env.d/notification.env. Then run `docker compose down` and `docker compose up`.
#
# Ports are published on 127.0.0.1 only. To use other ports, set HTTP_PORT, DASHBOARD_PORT, MANAGEMENT_PORT or
# RABBITMQ_PORT. The first start creates a password for each service and for the operator, and the operator's API key; a
# service can read only its own password. To run `orderctl`, and to print the login of the management UI:
#   docker compose exec operator orderctl doctor
#   docker compose exec operator cat /run/login/url

# Config/container/http-service.yaml repeats these settings for HTTP services.
x-program: &program
  # Built by the service `logins` only: Docker fails if several services build one image name at the same time.
  image: order-events
  pull_policy: never
  restart: unless-stopped
  init: true
  # worker.drain, and 10 s to close the connections.
  stop_grace_period: 35s
  # Each order adds lines to the log, which Docker does not limit by default.
  logging: &logging
    driver: json-file
    options:
      max-size: 50m
      max-file: "3"
  read_only: true
  tmpfs:
    - /tmp
  security_opt:
    # Ubuntu's Docker snap starts no container with this option; there, put NO_NEW_PRIVILEGES=false into .env.
    - no-new-privileges:${NO_NEW_PRIVILEGES:-true}
  cap_drop:
    - ALL
  depends_on:
    topology:
      condition: service_completed_successfully
    database-logins:
      condition: service_completed_successfully

# Settings files and templates are read from the checkout, so that a change needs only a restart. With `z`, SELinux
# permits that. It relabels the host's files, so the certificate, which other programs may use, is mounted without it.
x-config: &config ./Config:/var/lib/order-events/Config:ro,z

x-environment: &environment
  # Config/container/entry finds the database's URL next to this file, and adds the operator's key to HTTP_KEYS.
  RABBITMQ_URL_FILE: /run/login/url
  # Orders need no key, because the port is published on 127.0.0.1 only. To require keys, set HTTP_KEYS to the entries that
  # `orderctl key` prints; the name `operator` is taken.
  HTTP_KEYS: ${HTTP_KEYS:-open}
  LOG_FORMAT: ${LOG_FORMAT:-pretty}
  # The shop's time zone, such as Europe/Berlin.
  TZ: ${TZ:-UTC}
  # If empty, the settings files apply.
  DATA_RETENTION: ${DATA_RETENTION:-}
  EVENT_RETENTION: ${EVENT_RETENTION:-}

# Runs `orderctl` with the operator's login and API key.
x-operator: &operator
  <<: *program
  environment: &operator-environment
    RABBITMQ_URL_FILE: /run/login/url
    ORDER_SERVICE_URL: http://order-service:8001
    TZ: ${TZ:-UTC}
    PERSONAL_NAMES: ${PERSONAL_NAMES:-}
    NOTIFICATION_URL: http://notification-worker:9100
    INVENTORY_URL: http://inventory-worker:9100
    ANALYTICS_URL: http://analytics-worker:9100
    # With the profile `webhooks`: http://webhooks-worker:9100
    WEBHOOKS_URL: ${WEBHOOKS_URL:-}
    # With the profile `fulfillment`: http://fulfillment-worker:9100
    FULFILLMENT_URL: ${FULFILLMENT_URL:-}
  volumes:
    - *config
    - operator-login:/run/login:ro

x-worker-environment: &worker-environment
  <<: *environment
  ADMIN_HOST: 0.0.0.0
  ADMIN_PORT: "9100"

services:
  # Creates the secrets on the first start, and the broker's definitions with the hashes of the passwords.
  logins:
    <<: *program
    build:
      context: .
      dockerfile: Config/container/Dockerfile
    command: "orderctl broker logins --into /logins --address broker:5672 --database postgres:5432/shop"
    environment:
      # The services that may publish events.
      BROKER_PUBLISHERS: ${BROKER_PUBLISHERS:-}
      # Instead of `env_file`, which can be optional only from Compose 2.24.
      VARIABLES_DIRECTORY: /run/variables
      LOGINS_DIRECTORY: /logins
    restart: "no"
    # New volumes belong to root. The first capability lets it read files in .env.d that only their owner may read, and the
    # others let it check that the services' user can read Config.
    user: root
    cap_add: [DAC_OVERRIDE, SETUID, SETGID]
    depends_on: []
    healthcheck:
      disable: true
    tmpfs:
      - /tmp
      - /logins
    volumes:
      - *config
      - ./.env.d:/run/variables:ro,z
      - broker-definitions:/logins/broker
      - operator-login:/logins/operator
      - order-service-login:/logins/order-service
      - notification-login:/logins/notification
      - inventory-login:/logins/inventory
      - analytics-login:/logins/analytics
      - webhooks-login:/logins/webhooks
      - fulfillment-login:/logins/fulfillment
      - postgres-logins:/logins/postgresql

  rabbitmq: &rabbitmq
    # RabbitMQ cannot skip a minor version, or return to an earlier one, with the same volume.
    image: rabbitmq:${RABBITMQ_VERSION:-4.3}-management
    logging: *logging
    command:
      - bash
      - -c
      - |
        # RabbitMQ's production checklist recommends at least 50,000 open files. With `ulimits`, the container would not
        # start on an engine that permits fewer.
        ulimit -n 65536 2>/dev/null || ulimit -n hard
        # At its first start, a further node waits for the node to join. Later, all nodes must start at the same time.
        [ $$HOSTNAME = rabbitmq ] || [ -d /var/lib/rabbitmq/mnesia/rabbit@$$HOSTNAME ] ||
          until (</dev/tcp/rabbitmq/5672) 2>/dev/null; do sleep 1; done
        exec docker-entrypoint.sh rabbitmq-server
    environment:
      # Without the first, a retry that is due while the broker starts can wait for 3 more minutes. The second limits the
      # memory of quorum queues; see Config/rabbitmq/rabbitmq.conf.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -rabbit dead_letter_worker_publisher_confirm_timeout 10000 -rabbit quorum_wal_max_size_bytes 33554432
    # Quorum queues store the node's name.
    hostname: rabbitmq
    # Programs connect to any node of a cluster.
    networks:
      default:
        aliases: [broker]
    restart: unless-stopped
    stop_grace_period: 30s
    depends_on:
      logins:
        condition: service_completed_successfully
    ports:
      - "127.0.0.1:${MANAGEMENT_PORT:-15672}:15672"
      - "127.0.0.1:${RABBITMQ_PORT:-5672}:5672"
    volumes:
      - rabbitmq-data:/var/lib/rabbitmq
      - ./Config/rabbitmq/rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro,z
      - ./Config/rabbitmq/container.conf:/etc/rabbitmq/conf.d/50-container.conf:ro,z
      - ./Config/rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro,z
      - broker-definitions:/etc/rabbitmq/definitions:ro
    healthcheck:
      # The listener opens last, after plugins and definitions are loaded. `rabbitmq-diagnostics` would start an Erlang VM
      # for each check, which takes more than a second of CPU time.
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/5672"]
      interval: 2s
      timeout: 5s
      # After a crash, a large database or backlog takes time.
      start_period: 10m
      retries: 12

  # The nodes share a volume: each has its own directory there, and all need the same Erlang cookie. A cluster of three
  # nodes does not start with one of them, so continue to use the profile.
  rabbitmq-2: &rabbitmq-member
    <<: *rabbitmq
    profiles: [cluster]
    hostname: rabbitmq-2
    ports: []
    depends_on:
      - rabbitmq

  rabbitmq-3:
    <<: *rabbitmq-member
    hostname: rabbitmq-3

  postgres:
    # Another Debian release may sort text differently, which would damage the indexes in the volume.
    image: postgres:17-trixie
    logging: *logging
    restart: unless-stopped
    stop_grace_period: 30s
    depends_on:
      logins:
        condition: service_completed_successfully
    environment:
      POSTGRES_DB: shop
      POSTGRES_PASSWORD_FILE: /run/logins/password
    volumes:
      - postgres-data:/var/lib/postgresql/data
      - postgres-logins:/run/logins:ro
    healthcheck:
      # Over TCP, because the server that creates the database listens on a local socket only.
      test: ["CMD", "pg_isready", "--host=127.0.0.1", "--username=postgres", "--dbname=shop"]
      interval: 2s
      timeout: 5s
      # After a crash, a large database or backlog takes time.
      start_period: 10m
      retries: 12

  # Creates a login and a schema for each service that has none, also after an upgrade.
  database-logins:
    image: postgres:17-trixie
    logging: *logging
    restart: "no"
    depends_on:
      postgres:
        condition: service_healthy
    command:
      - sh
      - -c
      - |
        # `docker compose restart` does not wait for the server.
        for _ in $$(seq 60); do pg_isready --host=postgres --username=postgres --quiet && break; sleep 1; done
        PGPASSWORD=$$(cat /run/logins/password) psql --host=postgres --username=postgres --dbname=shop --quiet \
          --set=ON_ERROR_STOP=1 --file=/run/logins/logins.sql
    volumes:
      - postgres-logins:/run/logins:ro

  # Declares the exchanges and queues of all services. To create a deleted queue again: docker compose run --rm topology
  topology:
    <<: *operator
    command: ["Config/container/topology", "/run/definitions/definitions.json"]
    restart: "no"
    depends_on:
      rabbitmq:
        condition: service_healthy
    healthcheck:
      disable: true
    volumes:
      - *config
      - operator-login:/run/login:ro
      - broker-definitions:/run/definitions:ro

  order-service:
    <<: *program
    command: ["order-service"]
    environment:
      <<: *environment
      HTTP_HOST: 0.0.0.0
      HTTP_PORT: "8001"
      EVENT_TYPES: ${EVENT_TYPES:-}
      # The container `topology` declares the workers' queues, and this login may not.
      ORDER_EVENTS_TOPOLOGY_DECLARED: "1"
    volumes:
      - *config
      - order-service-login:/run/login:ro

  # Distributes the requests over all order services. For HTTPS, set PROXY_CERTIFICATE to the path of a PEM file with a
  # certificate and its key; it must begin with / or ./. Set HTTP_KEYS before you publish the port to other machines.
  proxy:
    image: caddy:2
    # With a default other than 0, Compose would refuse an override that has `deploy.resources.limits`.
    mem_limit: ${PROXY_MEMORY:-0}
    logging: *logging
    command:
      - sh
      - -c
      - |
        # Unfinished uploads stay in the proxy's memory, and must not take that of the broker. Unless the container has a
        # limit, the proxy restarts at 1 GiB. Without a limit, these files contain "max" or 19 digits.
        limit=$$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null | grep -Ex '[0-9]{1,18}')
        [ -n "${PROXY_MEMORY:-}" ] || [ -n "$$limit" ] || ulimit -d 1048576
        [ -c /run/proxy.pem ] || export TLS_DIRECTIVE='tls /run/proxy.pem /run/proxy.pem'
        exec caddy run --config /etc/caddy/Caddyfile --adapter caddyfile
    restart: unless-stopped
    depends_on:
      - order-service
    ports:
      - "127.0.0.1:${HTTP_PORT:-8001}:8001"
    volumes:
      - ./Config/container/Caddyfile:/etc/caddy/Caddyfile:ro,z
      - ${PROXY_CERTIFICATE:-/dev/null}:/run/proxy.pem:ro

  notification-worker:
    <<: *program
    command: ["notification-worker"]
    environment:
      <<: *worker-environment
      NOTIFICATION_CONFIRM: ${NOTIFICATION_CONFIRM:-}
      NOTIFICATION_DIRECTORY: /var/lib/order-events/data/mail
    volumes:
      - notification-data:/var/lib/order-events/data
      - *config
      - notification-login:/run/login:ro

  inventory-worker:
    <<: *program
    command: ["inventory-worker"]
    environment:
      <<: *worker-environment
    volumes:
      - *config
      - inventory-login:/run/login:ro

  analytics-worker:
    <<: *program
    command: ["analytics-worker"]
    environment:
      <<: *worker-environment
    volumes:
      - *config
      - analytics-login:/run/login:ro

  # Declares its queue at its first start, and receives the events from then on.
  webhooks-worker:
    <<: *program
    profiles: [webhooks]
    command: ["webhooks-worker"]
    environment:
      <<: *worker-environment
      ENDPOINT_URL: ${ENDPOINT_URL:-}
      ENDPOINT_SECRET: ${ENDPOINT_SECRET:-}
      ENDPOINT_EVENTS: ${ENDPOINT_EVENTS:-}
      ENDPOINT_PERSONAL: ${ENDPOINT_PERSONAL:-}
      PERSONAL_NAMES: ${PERSONAL_NAMES:-}
    volumes:
      - *config
      - webhooks-login:/run/login:ro

  # Ships paid orders, and cancels unpaid ones. It needs CARRIER_URL or SHIPPING_MANUAL.
  fulfillment-worker:
    <<: *program
    profiles: [fulfillment]
    command: ["fulfillment-worker"]
    environment:
      <<: *worker-environment
      ORDER_SERVICE_URL: http://order-service:8001
      # A key with the scope orders:write, if HTTP_KEYS is set.
      ORDER_SERVICE_KEY: ${FULFILLMENT_KEY:-}
      PAYMENT_DEADLINE: ${PAYMENT_DEADLINE:-}
      PAYMENT_GRACE: ${PAYMENT_GRACE:-}
      PAYMENT_REQUIRE: ${PAYMENT_REQUIRE:-}
      SHIPPING_MANUAL: ${SHIPPING_MANUAL:-}
      CARRIER_URL: ${CARRIER_URL:-}
      CARRIER_RATE: ${CARRIER_RATE:-}
      CARRIER_TIMEOUT: ${CARRIER_TIMEOUT:-}
    volumes:
      - *config
      - fulfillment-login:/run/login:ro

  # Prints its address, which contains a token: docker compose logs dashboard
  dashboard:
    <<: *operator
    command: ["orderctl", "dashboard"]
    environment:
      <<: *operator-environment
      DASHBOARD_HOST: 0.0.0.0
      DASHBOARD_MANAGEMENT: http://127.0.0.1:${MANAGEMENT_PORT:-15672}
      DASHBOARD_PORT: ${DASHBOARD_PORT:-8002}
    ports:
      - "127.0.0.1:${DASHBOARD_PORT:-8002}:${DASHBOARD_PORT:-8002}"
    healthcheck:
      test: ["CMD-SHELL", 'curl -fsS "http://127.0.0.1:$$DASHBOARD_PORT/health/ready"']
      interval: 5s
      start_period: 20s

  # Prints the addresses when all services are ready, then waits for commands: docker compose exec operator orderctl …
  operator:
    <<: *operator
    command:
      - Config/container/ready
      - order-service:8001
      - notification-worker:9100
      - inventory-worker:9100
      - analytics-worker:9100
    environment:
      <<: *operator-environment
      HTTP_PORT: ${HTTP_PORT:-8001}
      PROXY_CERTIFICATE: ${PROXY_CERTIFICATE:-}
      MANAGEMENT_PORT: ${MANAGEMENT_PORT:-15672}
    healthcheck:
      test: ["CMD", "test", "-e", "/tmp/ready"]

  # Has the database logins of all services, so it runs only on request:
  #   docker compose run --rm --user "$(id -u)" backup orderctl backup /backups/monday
  backup:
    <<: *operator
    profiles: [backup]
    command: ["orderctl", "backup", "--help"]
    restart: "no"
    healthcheck:
      disable: true
    environment:
      <<: *operator-environment
      ORDER_SERVICE_DATABASE_FILE: /run/logins/order-service/database
      NOTIFICATION_DATABASE_FILE: /run/logins/notification/database
      INVENTORY_DATABASE_FILE: /run/logins/inventory/database
      ANALYTICS_DATABASE_FILE: /run/logins/analytics/database
      WEBHOOKS_DATABASE_FILE: /run/logins/webhooks/database
      FULFILLMENT_DATABASE_FILE: /run/logins/fulfillment/database
    volumes:
      - *config
      - ./backups:/backups:z
      - operator-login:/run/login:ro
      - order-service-login:/run/logins/order-service:ro
      - notification-login:/run/logins/notification:ro
      - inventory-login:/run/logins/inventory:ro
      - analytics-login:/run/logins/analytics:ro
      - webhooks-login:/run/logins/webhooks:ro
      - fulfillment-login:/run/logins/fulfillment:ro

  prometheus:
    image: prom/prometheus:v3
    logging: *logging
    profiles: [observe]
    restart: unless-stopped
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      # With the default, a restart would make alerts pending again, which sends "No longer firing".
      - --rules.alert.for-grace-period=1m
    ports:
      - "127.0.0.1:9090:9090"
    volumes:
      - ./Config/prometheus:/etc/prometheus:ro,z
      - operator-login:/run/login:ro
      - prometheus-data:/prometheus

  alertmanager:
    image: prom/alertmanager:v0.33.1
    logging: *logging
    profiles: [observe]
    restart: unless-stopped
    entrypoint:
      - sh
      - -ec
      - |
        # An override keeps its own command, or the configuration that it mounts at the image's default path.
        [ $$# -eq 0 ] || exec alertmanager "$$@"
        ! grep -Eq ' /etc/alertmanager(/alertmanager.yml)? ' /proc/mounts ||
          exec alertmanager --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager
        # Alertmanager expands no variables, and all services can read Config, so the URL goes into a tmpfs.
        cd /tmp
        printf %s "$$ALERT_WEBHOOK_URL" >alert-webhook-url
        sed -e 's|api_url_file: .*|api_url_file: /tmp/alert-webhook-url|' \
          -e 's|:= "orderctl"|:= "docker compose exec operator orderctl"|' /etc/prometheus/alertmanager.yml >alertmanager.yml
        [ -n "$$ALERT_WEBHOOK_URL" ] || sed -i '/^ *slack_configs: \[/d' alertmanager.yml
        exec alertmanager --config.file=alertmanager.yml --storage.path=/alertmanager --cluster.listen-address=
      - alertmanager
    environment:
      # A webhook of Slack, Mattermost, or Discord with /slack at its end. If it is empty, nothing is posted.
      ALERT_WEBHOOK_URL: ${ALERT_WEBHOOK_URL:-}
    ports:
      # Alertmanager has no login. Docker chooses a free port, because the host or an override may already use 9093.
      - "127.0.0.1::9093"
    tmpfs:
      - /tmp
    volumes:
      - ./Config/prometheus:/etc/prometheus:ro,z
      - alertmanager-data:/alertmanager

  grafana:
    image: grafana/grafana:12.4
    logging: *logging
    profiles: [observe]
    restart: unless-stopped
    ports:
      - "127.0.0.1:3000:3000"
    environment:
      # The port is published on 127.0.0.1 only.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      # Otherwise, admin/admin would log in.
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/order-events.json
    volumes:
      - ./Config/grafana/provisioning.yml:/etc/grafana/provisioning/datasources/order-events.yml:ro,z
      - ./Config/grafana/provisioning.yml:/etc/grafana/provisioning/dashboards/order-events.yml:ro,z
      - ./Config/grafana/order-events.json:/etc/grafana/dashboards/order-events.json:ro,z

volumes:
  rabbitmq-data:
  broker-definitions:
  operator-login:
  order-service-login:
  notification-login:
  inventory-login:
  analytics-login:
  webhooks-login:
  fulfillment-login:
  notification-data:
  postgres-data:
  postgres-logins:
  prometheus-data:
  alertmanager-data:

# The base of each HTTP service in compose.override.yaml; see Sources/Manual/Guides/Containers.md.
#
# It repeats what the workers of compose.yaml have in common, except `depends_on`, with which some versions of Compose
# refuse to extend a service. It takes no ENDPOINT_* from .env, because those belong to the webhooks.

services:
  worker:
    image: order-events
    pull_policy: never
    restart: unless-stopped
    init: true
    # worker.drain for the longest endpoint.timeout, and 10 s to close the connections. An idle worker stops at once.
    stop_grace_period: 920s
    logging:
      driver: json-file
      options:
        max-size: 50m
        max-file: "3"
    read_only: true
    tmpfs:
      - /tmp
    security_opt:
      - no-new-privileges:${NO_NEW_PRIVILEGES:-true}
    cap_drop:
      - ALL
    environment:
      RABBITMQ_URL_FILE: /run/login/url
      HTTP_KEYS: ${HTTP_KEYS:-open}
      LOG_FORMAT: ${LOG_FORMAT:-pretty}
      TZ: ${TZ:-UTC}
      DATA_RETENTION: ${DATA_RETENTION:-}
      EVENT_RETENTION: ${EVENT_RETENTION:-}
      ADMIN_HOST: 0.0.0.0
      ADMIN_PORT: "9100"
      PERSONAL_NAMES: ${PERSONAL_NAMES:-}
    volumes:
      - ../../Config:/var/lib/order-events/Config:ro,z
    # Prometheus scrapes every container with this name.
    networks:
      default:
        aliases: [workers]
    # For a handler on the host. On Linux, Docker does not define this name by itself.
    extra_hosts:
      - host.docker.internal:host-gateway

# One image with all programs. compose.yaml selects the program of each container.

FROM swift:6.3-bookworm AS builder
# Otherwise, the scripts would fail much later, with "not found".
COPY Config/container/entry /tmp/entry
RUN if grep -q "$(printf '\r')" /tmp/entry; then \
        echo 'This checkout has CRLF line ends. Clone it again: git clone --config core.autocrlf=false <url>' >&2; exit 1; \
    fi
RUN apt-get update \
    && apt-get install -y --no-install-recommends \
        librabbitmq-dev libsqlite3-dev libcurl4-openssl-dev libssl-dev libpq-dev pkg-config \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /source
# Dependencies first: they change less often than the sources.
COPY Config/build Config/
COPY Config/container/build Config/container/build-layer Config/container/
COPY Package.swift ./
RUN Config/container/build-layer dependencies
# Every executable of the package: a new service needs no change here.
COPY Sources Sources
RUN Config/container/build-layer sources
# The programs contain their defaults.
COPY Config Config
RUN Config/container/build-layer programs

# Debian 13 has the pg_dump of PostgreSQL 17, the version in compose.yaml.
FROM debian:trixie-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends \
        librabbitmq4 libsqlite3-0 libcurl4t64 libssl3t64 libpq5 libstdc++6 \
        ca-certificates curl postgresql-client tzdata tzdata-legacy \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --system --uid 10001 --home-dir /var/lib/order-events --create-home orders \
    && chmod 755 /var/lib/order-events \
    && install -d -o orders -g orders /var/lib/order-events/data
# The programs, and the folder with the Swift runtime that they share.
COPY --from=builder /programs/ /usr/local/bin/
ENV LOG_FORMAT=json
# Programs read settings, catalog and templates from Config in the working directory.
WORKDIR /var/lib/order-events
COPY Config Config
# /usr/local/sbin comes before /usr/local/bin in the PATH.
RUN chmod -R a+rX Config && ln -s "$PWD/Config/container/orderctl" /usr/local/sbin/orderctl
USER orders
ENTRYPOINT ["/var/lib/order-events/Config/container/entry"]
# The order service listens on HTTP_PORT, workers on ADMIN_PORT. It is healthy while it accepts orders.
HEALTHCHECK --interval=5s --timeout=3s --start-period=20s --retries=6 \
    CMD probe=${HTTP_PORT:+$HTTP_PORT/health/accepting}; \
    curl -fsS "http://127.0.0.1:${probe:-${ADMIN_PORT:-9100}/health/ready}" >/dev/null || exit 1
STOPSIGNAL SIGTERM
CMD ["order-service"]

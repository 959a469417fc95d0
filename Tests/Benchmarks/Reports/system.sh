# Starts and stops the measured systems: a private broker and the order service (with `orderctl up`), our workers, Redis
# and the Python programs. All listen on free ports of 127.0.0.1.

declare -A peers=()

# The reservation ends at once, because `orderctl up` does not take a port that another process has reserved.
free_port() { python3 Tests/Scripts/Scenarios/harness/ports.py; }

answers() { curl -fs -o "$work/answer" "$1"; }

# Starts the broker and the order service without workers. The services are inventory and notification, so each event
# goes to two quorum queues. The stock never runs out, because a rejected order is more work than an accepted one.
begin_system() {
  [ -z "${begun[system]:-}" ] || return 0
  awk -F, 'NR == 1 { print; next } { sub(/[0-9]+$/, "1000000000"); print }' Config/catalog.csv >"$work/catalog.csv"
  cp -r Config "$work/Config"
  rm "$work/Config/analytics-worker.yaml"
  export CONFIG_DIRECTORY=$work/Config CATALOG_FILE=$work/catalog.csv LOG_FORMAT=json UP_DIRECTORY=$work/up
  begin system "$work/system.log" env HTTP_PORT="$(free_port)" "$programs/orderctl" up \
    --inventory-workers 0 --notification-workers 0 --json
  await 90 system test -s "$work/up/up.json"
  read -r order_service RABBITMQ_URL < <(python3 -c 'import json, sys
up = json.load(open(sys.argv[1])); print(up["order_service"], up["rabbitmq"])' "$work/up/up.json")
  export RABBITMQ_URL
  # A million events in two queues exceed the memory limit of a private node, 1 GB, at which it blocks publishers.
  control_broker "$work/up" set_vm_memory_high_watermark absolute 6GB
}

# control_broker UP_DIRECTORY ARGUMENT…: rabbitmqctl finds the node by the node's own environment.
control_broker() {
  local settings pid
  pid=$(python3 -c 'import json, sys
print(next(p["pid"] for p in json.load(open(sys.argv[1]))["processes"] if p["name"] == "rabbitmq"))' "$1/up.json")
  mapfile -d '' -t settings <"/proc/$pid/environ"
  run "$work/controlled" env -i "${settings[@]}" /usr/lib/rabbitmq/bin/rabbitmqctl --quiet "${@:2}"
}

# manage ARGUMENT…: see management.py.
manage() { run "$work/managed" python3 Tests/Benchmarks/management.py "$work/up/up.json" "$@"; }

# begin_orders DATABASE_URL: starts another order service, and sets $order_service, which the caller makes local.
begin_orders() {
  local port
  port=$(free_port)
  order_service=http://127.0.0.1:$port
  manage forget
  begin orders "$work/orders.log" env HTTP_PORT="$port" DATABASE_URL="$1" "$programs/order-service"
  await 30 orders answers "$order_service/health/ready"
}

# begin_worker SERVICE [DATABASE_URL]: not started by `orderctl up`, because it must not run while other systems are
# measured.
begin_worker() {
  local service=$1 database=${2:-sqlite:$work/$1.db} port
  [ -z "${begun[$service]:-}" ] || return 0
  port=$(free_port)
  manage forget
  begin "$service" "$work/$service.log" env ADMIN_PORT="$port" DATABASE_URL="$database" \
    "$programs/$service-worker"
  await 30 "$service" answers "http://127.0.0.1:$port/health/ready"
}

begin_workers() {
  begin_worker inventory
  begin_worker notification
}

end_workers() {
  end inventory
  end notification
}

is_published() { curl -fs "$order_service/metrics" | grep -qE '^outbox_pending 0(\.0)?$'; }

# Waits until the outbox and all queues are empty. Events that are being handled, at most the prefetch, do not count.
settle() {
  await 60 system is_published
  run "$work/settled" "$work/yardstick" empty --queues inventory,notification,order-service
}

begin_redis() {
  [ -z "${begun[redis]:-}" ] || return 0
  local port
  port=$(free_port)
  export REDIS_URL=redis://127.0.0.1:$port/0
  begin redis "$work/redis.log" redis-server --port "$port" --bind 127.0.0.1 --save '' --appendonly no --dir "$work"
  await 10 redis redis-cli -p "$port" ping
}

# begin_uvicorn NAME PROGRAM OPTION…: starts a program in Peers, and sets $peer.
begin_uvicorn() {
  local name=$1 program=$2 port
  shift 2
  if [ -z "${begun[$name]:-}" ]; then
    port=$(free_port)
    begin "$name" "$work/$name.log" "$python/uvicorn" --app-dir Tests/Benchmarks/Peers --port "$port" "$@" "$program:app"
    peers[$name]=http://127.0.0.1:$port
    await 60 "$name" answers "${peers[$name]}/health"
  fi
  peer=${peers[$name]}
}

# As after `pip install fastapi uvicorn redis`, with the access log in a file, like ours.
# It has one process. For more, uvicorn creates its socket with the protocol 0, on which asyncio does not set TCP_NODELAY.
# The body of each response then waits 40 ms for the client's delayed ACK of the header. uvloop always sets the option.
plain=(--workers 1 --loop asyncio --http h11)
begin_plain() { begin_uvicorn fastapi_plain fastapi_redis "${plain[@]}"; }

# Two processes with uvloop, httptools and hiredis, and without an access log.
tuned=(--workers 2 --loop uvloop --http httptools --no-access-log --log-level warning)
begin_tuned() { begin_uvicorn fastapi_tuned fastapi_redis "${tuned[@]}"; }

# As installed, with one HTTP process and two workers. Sets $peer.
begin_faststream() {
  begin_faststream_workers
  begin_uvicorn faststream faststream_flow "${plain[@]}"
}

# Two processes, tuned. Sets $peer.
begin_faststream_tuned() {
  begin_faststream_workers
  begin_uvicorn faststream_tuned faststream_flow "${tuned[@]}"
}

begin_faststream_workers() {
  local service
  for service in notification inventory; do
    [ -z "${begun[faststream_$service]:-}" ] || continue
    begin "faststream_$service" "$work/faststream_$service.log" \
      "$python/python" Tests/Benchmarks/Peers/faststream_flow.py "$service"
    await 60 "faststream_$service" "$work/yardstick" empty --queues "peer.$service"
  done
}

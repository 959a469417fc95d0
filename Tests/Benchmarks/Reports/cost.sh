# Three reports on a whole `orderctl up` of their own, with all three workers on SQLite and the JSON log in a file.
#
# cost: the processor time and the allocations of each program per order, until all journeys are complete. wrk posts
# short orders for twice BENCH_SECONDS with 64 connections. The sum is compared with the broker's time, because that
# ratio hardly depends on the speed of the machine.
#
# reserved: orders per second until all queues are empty, as in `flow`, with order.reserved in event.types and without.
#
# drain: the 99th percentile of POST /orders at 150 per second, while 50,000 orders drain that were accepted during an
# outage of the broker; compared with the same load without a backlog.
# shellcheck shell=bash disable=SC2154 # Config/bench sets the variables.

# begin_whole_system VARIABLE=VALUE…: sets $order_service, which the caller makes local.
begin_whole_system() {
  local port
  port=$(free_port)
  order_service=http://127.0.0.1:$port
  rm -rf "$work/whole"
  cp -r "$work/Config" "$work/whole"
  touch "$work/whole/analytics-worker.yaml"
  begin whole "$work/whole.log" env -u RABBITMQ_URL "$@" HTTP_PORT="$port" CONFIG_DIRECTORY="$work/whole" \
    UP_DIRECTORY="$work/whole/up" "$programs/orderctl" up --json
  await 90 whole test -s "$work/whole/up/up.json"
  measure_whole fill 2000
}

measure_whole() { run "$work/measured" python3 Tests/Benchmarks/cost.py "$work/whole/up/up.json" "$@"; }

round_cost() {
  local order_service program
  local -x ALLOCATIONS_DIRECTORY=$work/allocations
  mkdir -p "$ALLOCATIONS_DIRECTORY"
  cc -O2 -std=gnu11 -Wall -Wextra -shared -fPIC -o "$work/allocations.so" Tests/Benchmarks/allocations.c
  begin_whole_system LD_PRELOAD="$work/allocations.so"
  measure_whole cost "${begun[whole]}" \
    wrk -t1 -c64 -d"$((seconds * 2))s" --timeout 10s -s Tests/Benchmarks/orders.lua "$order_service/orders"
  end whole
  note cost ours programs "$work/measured"
  note cost yardstick broker "$work/measured"
  note cost.rate ours rate "$work/measured"
  for program in order-service inventory notification analytics up; do
    note "cost.$program" ours "$program" "$work/measured"
    note "allocations.$program" ours "$program.allocations" "$work/measured"
  done
}

round_reserved() {
  local order_service side seconds=$((seconds * 2))
  for side in ours=order.reserved yardstick=; do
    begin_whole_system EVENT_TYPES="${side#*=}"
    load_to_end "$work/flow" "$order_service/orders" settle_whole
    end whole
    note reserved "${side%=*}" rate "$work/flow"
  done
}

# Twice, because the last outcomes cause further events.
settle_whole() {
  local -x RABBITMQ_URL
  RABBITMQ_URL=$("$programs/orderctl" broker url --directory "$work/whole/up")
  settle && settle && run "$work/settled" "$work/yardstick" empty --queues analytics
}

round_drain() {
  local order_service
  begin_whole_system
  measure_whole latency 0
  measure_whole latency "$seconds"
  note drain.none ours p99_ms "$work/measured"
  control_broker "$work/whole/up" stop_app
  measure_whole fill 50000
  control_broker "$work/whole/up" start_app
  await 60 whole answers "$order_service/health/ready"
  measure_whole latency 0
  end whole
  note drain.backlog ours p99_ms "$work/measured"
  note drain.slowest ours max_ms "$work/measured"
  note drain.time ours seconds "$work/measured"
}

# Timers and the shared rate limit, with fulfillment-worker on SQLite.
# An idle worker with 1,000,000 timers that are a day ahead: its processor time in 60 s, and its memory.
# That worker drains 30,000 orders, for each of which it stores a timer; compared with a worker without timers.
# 100,000 timers that are all due, with a handler that changes one row.
# Four instances call a carrier for 600 orders, with carrier.rate=20; the carrier measures the rate.

timers() { run "$work/timers" python3 Tests/Benchmarks/timers.py "$@"; }

# begin_fulfillment NAME DATABASE
begin_fulfillment() {
  local port
  port=$(free_port)
  manage forget
  begin "$1" "$work/$1.log" env ADMIN_PORT="$port" DATABASE_URL="sqlite:$2" PAYMENT_DEADLINE=366d CARRIER_RATE=20 \
    CARRIER_URL="$carrier" ORDER_SERVICE_URL="$carrier" "$programs/fulfillment-worker"
  await 30 "$1" answers "http://127.0.0.1:$port/health/ready"
}

# with_timers TYPE COUNT SECONDS: creates the database $database.
with_timers() {
  rm -f "$database"*
  begin_fulfillment fulfillment "$database"
  end fulfillment
  timers fill "$database" "$@"
}

# drain_orders SIDE
drain_orders() {
  run "$work/filled" "$work/yardstick" fill --queues fulfillment --messages 30000
  begin_fulfillment fulfillment "$database"
  run "$work/drained" python3 Tests/Benchmarks/handled.py "$database" 30000
  end fulfillment
  note timers.orders "$1" rate "$work/drained"
}

round_timers() {
  local database=$work/fulfillment.db port carrier number
  # With a virtual host of its own, no queue stays bound for the other reports.
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/timers
  local order_service
  manage create timers
  begin_orders "sqlite:$work/timers-orders-$round.db"
  port=$(free_port)
  carrier=http://127.0.0.1:$port
  begin carrier "$work/carrier.log" python3 Tests/Benchmarks/timers.py carrier "$port"

  with_timers fulfillment.deadline 1000000 86400
  begin_fulfillment fulfillment "$database"
  timers idle "${begun[fulfillment]}" 60
  note timers.idle.cpu ours percent "$work/timers"
  note_kB timers.idle.memory "$(of_process "${begun[fulfillment]}" VmHWM)"
  end fulfillment
  drain_orders ours
  with_timers fulfillment.deadline 0 0
  drain_orders yardstick

  with_timers payment.refunded 100000 0
  begin_fulfillment fulfillment "$database"
  run "$work/drained" python3 Tests/Benchmarks/handled.py "$database" 100000
  end fulfillment
  note timers.due ours rate "$work/drained"

  with_timers fulfillment.booking 0 0
  for number in 1 2 3 4; do begin_fulfillment "fulfillment$number" "$database"; done
  timers fill "$database" fulfillment.booking 600 0
  run "$work/drained" python3 Tests/Benchmarks/handled.py "$database" 1200
  run "$work/carrier" curl -fs "$carrier"
  note timers.limit ours rate "$work/carrier"
  note timers.limit.second ours busiest_second "$work/carrier"
  for number in 1 2 3 4; do end "fulfillment$number"; done
  end carrier
  end orders
  manage delete timers
}

# Whether an export depends on the number of stored orders, on SQLite. The shop has 10,000 orders per day, first for 10
# days and then for 100. The time for one day, and the memory for all days, should stay the same.
# BENCH_DAILY_ORDERS sets another number per day; it must divide 86,400,000.
# shellcheck shell=bash disable=SC2154 # Config/bench sets the variables.

# export_of_days SIDE DAYS
export_of_days() {
  local daily=${BENCH_DAILY_ORDERS:-10000} figure
  run "$work/rows" python3 Tests/Benchmarks/orders.py "$work/export.db" $((daily * $2)) $((86400000 / daily))
  run "$work/exported" python3 Tests/Benchmarks/export.py "$programs/orderctl" "$order_service" "${begun[orders]}" \
    "$daily" "$2"
  for figure in day.time all.{rate,orderctl,order-service}; do note "export.$figure" "$1" "$figure" "$work/exported"; done
}

round_export() {
  local order_service
  # Otherwise, the service would delete the old events during the measurement.
  EVENT_RETENTION=off begin_orders "sqlite:$work/export.db"
  export_of_days yardstick 10
  export_of_days ours 100
  end orders
  rm "$work"/export.db*
}

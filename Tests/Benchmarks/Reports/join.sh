# Workers that join a backlog: Tests/Programs/JobWorker on SQLite, with a concurrency of 4 and a handler that waits 50 ms, 1 s or
# 10 s. One worker starts with a backlog that would take it 60 to 80 s; when its first job begins, three more are started.
# The time from that job to the last one counts, so it includes their start. One worker alone gets a quarter of the jobs.

round_join() {
  # With a virtual host of its own, no queue stays bound for the other reports.
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/join DATABASE_URL=sqlite:$work/jobs.db
  local order_service size
  manage create join
  begin_orders "sqlite:$work/join-orders-$round.db"
  # The numbers are multiples of 16, because otherwise the last jobs would leave some handlers idle.
  for size in 50:4800 1000:240 10000:32; do
    measure_join "${size%:*}" yardstick 1 $((${size#*:} / 4))
    measure_join "${size%:*}" ours 4 "${size#*:}"
  done
  end orders
  manage delete join
}

# measure_join MILLISECONDS SIDE WORKERS JOBS
measure_join() {
  run "$work/joined" python3 Tests/Benchmarks/join.py "$programs/JobWorker" "$order_service" "$1" "$3" "$4"
  note "join.$1" "$2" rate "$work/joined"
}

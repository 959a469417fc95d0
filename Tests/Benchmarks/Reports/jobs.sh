# Jobs in Python that do nothing, from a backlog of BENCH_JOBS (3,000): one webhooks-worker in the mode jobs, on SQLite,
# calls gunicorn. Celery has the same broker, a quorum queue, late acks and as many processes. It keeps its default
# prefetch of four per process, and stores no results. `tuned` has the same prefetch, and two calls per process.
# `burst` is the delay of one job behind 20,000 events of another type, with a prefetch of 32 and with the default.

round_jobs() {
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/jobs
  local order_service processes settings
  manage create jobs
  begin_orders "sqlite:$work/jobs-$round.db"
  measure_jobs() {
    run "$work/jobs" "$python/python" Tests/Benchmarks/jobs.py "$1" "$programs/webhooks-worker" "$order_service" \
      "$2" "$(free_port)" "$work"
  }
  for processes in 1 4; do
    measure_jobs rates "$processes"
    for settings in default tuned; do
      note "jobs.$processes.$settings" ours "$settings" "$work/jobs"
      note "jobs.$processes.$settings" yardstick celery "$work/jobs"
    done
  done
  measure_jobs burst 1
  note jobs.burst.ms ours tuned "$work/jobs"
  note jobs.burst.ms yardstick default "$work/jobs"
  end orders
  manage delete jobs
}

# Jobs in Python that do nothing, from a backlog of BENCH_JOBS (3,000): one webhooks-worker in the mode jobs, on SQLite,
# calls gunicorn. Celery has the same broker, a quorum queue, late acks and as many processes. It keeps its default
# prefetch of four per process, and stores no results.

round_jobs() {
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/jobs
  local order_service processes
  manage create jobs
  begin_orders "sqlite:$work/jobs-$round.db"
  for processes in 1 4; do
    run "$work/jobs" "$python/python" Tests/Benchmarks/jobs.py "$programs/webhooks-worker" "$order_service" \
      "$processes" "$(free_port)" "$work"
    note "jobs.$processes" ours ours "$work/jobs"
    note "jobs.$processes" yardstick celery "$work/jobs"
  done
  end orders
  manage delete jobs
}

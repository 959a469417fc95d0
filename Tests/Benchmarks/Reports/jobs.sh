# Jobs in Python, from a backlog: one webhooks-worker in the mode jobs, on SQLite, calls gunicorn. It has the default
# settings, and a concurrency that equals the number of gunicorn's processes.
#   BENCH_JOBS (5,000) jobs that do nothing, with 1, 2 and 4 processes. Celery has the same broker, a quorum queue, late
#     acks and as many processes. It keeps its default prefetch of four per process, and stores no results. The worker's
#     processor time is compared with that of all of gunicorn's processes.
#   One such job behind 20,000 events of another type. Its wait includes the start of the worker.
#   Twice as many such jobs from the first post to the last call, with five further HTTP services, compared with none.
#   Jobs that sleep for 5 ms, 100 ms or 2 s, with 4 processes. These could reach 800, 40 and 2 per second.

round_jobs() {
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/jobs
  local order_service processes size count=${BENCH_JOBS:-5000}
  manage create jobs
  begin_orders "sqlite:$work/jobs-$round.db"
  for processes in 1 2 4; do
    measure_our_jobs ours "$processes" "$count" 0
    note "jobs.$processes" ours rate "$work/jobs"
    note "jobs.$processes.cpu" ours worker "$work/jobs"
    note "jobs.$processes.cpu" yardstick handler "$work/jobs"
    measure_jobs celery "$processes" "$count" $$
    ! accepts_peer "celery.$processes" "$work/jobs" || note "jobs.$processes" yardstick rate "$work/jobs"
  done
  measure_our_jobs burst 20000
  note jobs.burst ours ms "$work/jobs"
  # The numbers are multiples of 4, because otherwise the last jobs would leave some processes idle.
  for size in 5:2000 100:200 2000:20; do
    measure_our_jobs ours 4 "${size#*:}" "${size%:*}"
    note "jobs.${size%:*}ms" ours rate "$work/jobs"
  done
  end orders
  for size in 0:yardstick 5:ours; do
    manage remove webhooks jobs
    begin_orders "sqlite:$work/jobs-$round-${size%:*}.db"
    manage remove inventory jobs && manage remove notification jobs
    measure_our_jobs beside "${size%:*}" $((count * 2))
    note jobs.beside "${size#*:}" rate "$work/jobs"
    end orders
  done
  manage delete jobs
}

# measure_jobs ARGUMENT…: see jobs.py.
measure_jobs() { run "$work/jobs" "$python/python" Tests/Benchmarks/jobs.py "$work" "$@"; }

measure_our_jobs() { manage forget && measure_jobs "$@" "$programs/webhooks-worker" "$order_service" "$(free_port)"; }

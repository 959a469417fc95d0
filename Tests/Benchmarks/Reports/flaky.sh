# Servers that fail at random: webhooks and emails from a backlog, on SQLite, to a server that takes 100 ms for each call
# and then fails 10% or 30% of them with 503 or 451. The accepted calls of 10 s are compared with those without failures.

round_flaky() {
  # With a virtual host of its own, no queue stays bound for the other reports.
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/flaky
  local order_service service workers share
  for service in webhooks notification; do
    manage create flaky
    begin_orders "sqlite:$work/flaky-$service-$round.db"
    for workers in 1 3; do
      for share in 0 10 30; do
        manage forget
        run "$work/flaky" "$python/python" Tests/Benchmarks/flaky.py "$programs/$service-worker" "$order_service" \
          "$workers" "$share"
        if [ "$share" -eq 0 ]; then
          note "flaky.$service.$workers.10" yardstick rate "$work/flaky"
          note "flaky.$service.$workers.30" yardstick rate "$work/flaky"
        else
          note "flaky.$service.$workers.$share" ours rate "$work/flaky"
        fi
      done
    done
    end orders
    manage delete flaky
  done
}

# BENCH_EVENTS (100,000) events with POST /events/batch, 1,000 per request, compared with a twentieth of them with
# POST /events. Each side has one connection, and the order service uses SQLite. The events go to the queue of an HTTP
# service whose worker is stopped. An event that gets 503 is sent again, so the broker can limit the rate.
# Meanwhile, another process places 50 orders per second; the report fails if one is refused.
# shellcheck shell=bash disable=SC2154 # Config/bench sets the variables.

round_batch() {
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/batch
  local order_service port figure
  manage create batch
  begin_orders "sqlite:$work/batch-$round.db"
  port=$(free_port)
  begin mail "$work/mail.log" env ADMIN_PORT="$port" DATABASE_URL="sqlite:$work/batch-mail-$round.db" \
    "$programs/webhooks-worker" --endpoint-mode=jobs --endpoint-events=mail.send \
    --endpoint-url="http://127.0.0.1:$(free_port)/" --endpoint-secret=whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
  await 30 mail accepts_mail
  end mail
  run "$work/batch" python3 Tests/Benchmarks/batch.py "$order_service" "${begun[orders]}"
  for figure in rate published cpu order.p99; do
    note "batch.$figure" ours "batch.$figure" "$work/batch"
    note "batch.$figure" yardstick "single.$figure" "$work/batch"
  done
  end orders
  manage delete batch
}

accepts_mail() { curl -fs "$order_service/events" -H 'Idempotency-Key: first' --json '{"type": "mail.send"}'; }

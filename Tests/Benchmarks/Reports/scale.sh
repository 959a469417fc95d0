# Whether more instances do more work when PostgreSQL is a network hop away. relay.c delays each reply of the server by
# 1 or 5 ms, and counts round trips. All programs have the shipped settings.
#
# Workers drain a full queue of orders from 10,000 customers, with a new schema each time. The measurement begins when
# all instances are ready, and takes 3/8 of BENCH_SECONDS. An order service on SQLite consumes their outcomes.
#   1ms.inventory.many.{1,2,4}      4,000 products; the last number is that of the instances
#   1ms.inventory.one.{1,2,4}       one product
#   1ms.inventory.baskets.{1,2,4}   baskets with 10 of 4,000 products
#   1ms.analytics.{1,2,4}           4,000 products
#   1ms.notification.{1,2,4}        with the log transport
#   1ms.smtp.{1,2,4}                notification with a mail server that takes 50 ms per message
#   5ms.inventory.many.{1,4}, 5ms.analytics.{1,4}, 5ms.notification.{1,4}
#   5ms.loyalty.{1,2,4}             the service in Services.md
# One instance of a shipped worker is compared with pgbench through the same relay, and several instances with one.
# pgbench always does the inventory's work for short orders of 4,000 products. With one product or with the totals of
# analytics, its clients would wait for one row, and it would be much slower.
#
#   1ms.http   POST /orders with idempotency keys while one instance of each worker runs, all behind the relay; compared
#              with a delay of 0. A journey is complete when the order service has stored the outcomes of all three.
#
# BENCH_ONLY selects measurements by these names, with an extended regular expression: BENCH_ONLY='1ms.analytics.[14]'.
# A dead letter, a rejection or a missing effect ends the run.
# shellcheck shell=bash disable=SC2154 # Config/bench sets the variables.

scale_products=4000 scale_customers=10000
# The report has a virtual host of its own, so that the order service of `orderctl up` does not receive the outcomes,
# and no queue stays bound for the other reports.
scale_host=scale

round_scale() {
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/$scale_host CATALOG_FILE=$work/scale-catalog.csv
  local -x CUSTOMERS_FILE=$work/scale-customers.csv
  local window=$(((seconds * 3 + 7) / 8))
  awk -v count="$scale_products" 'BEGIN {
    print "sku,name,stock"
    for (n = 1; n <= count; n++) printf "%d,Product %d,1000000000\n", n, n
  }' >"$CATALOG_FILE"
  awk -v count="$scale_customers" 'BEGIN {
    print "customer_id,name,email"
    for (n = 1; n <= count; n++) printf "%d,Customer %d,k%d@customers.example\n", n, n, n
  }' >"$CUSTOMERS_FILE"
  begin_postgresql

  begin_relay 1
  scale_workers inventory.many inventory 9000 '1 2 4'
  scale_workers inventory.one inventory 9000 '1 2 4' --products 1
  scale_workers inventory.baskets inventory 4000 '1 2 4' --lines 10
  scale_workers analytics analytics 9000 '1 2 4'
  scale_workers notification notification 9000 '1 2 4'
  scale_smtp

  begin_relay 5
  scale_workers inventory.many inventory 6000 '1 4'
  scale_workers analytics analytics 6000 '1 4'
  scale_workers notification notification 6000 '1 4'
  scale_workers loyalty loyalty 4000 '1 2 4'

  if is_selected 1ms.http; then
    scale_http ours 1
    scale_http yardstick 0
  fi
  end relay
}

is_selected() { [[ $1 =~ ${BENCH_ONLY:-.} ]]; }

# begin_relay DELAY: sets $delay, and $relayed to the URL of PostgreSQL behind the relay.
begin_relay() {
  local port server=${postgresql##*:}
  end relay
  rm -f "$work/pgbench"
  port=$(free_port)
  delay=$1 relayed=${postgresql%:*}:$port/${server#*/}
  begin relay "$work/relay.log" "$work/relay" "$port" "${server%/*}" "$delay" "$work/round-trips"
  await 10 relay pg_isready --dbname="$relayed"
}

# begin_scale_orders DATABASE_URL: creates the virtual host, starts an order service, and sets $order_service.
begin_scale_orders() {
  manage create "$scale_host"
  begin_orders "$1"
}

end_scale_orders() {
  kill_programs orders
  manage delete "$scale_host"
  rm -f "$work"/scale-orders.db*
}

# kill_programs NAME…: an orderly shutdown would first finish the events in progress, which takes seconds at 5 ms.
kill_programs() {
  local name
  for name in "$@"; do kill -KILL "${begun[$name]}"; done
  for name in "$@"; do await_end "$name"; done
} 2>/dev/null

# scale_workers NAME SERVICE RATE INSTANCES FILL_OPTION…: the queue has enough events for RATE per second. Faster
# workers are measured for a shorter time.
scale_workers() {
  local name=${delay}ms.$1 service=$2 events=$(($3 * (window + 1))) count counts=() order_service
  for count in $4; do ! is_selected "$name.$count" || counts+=("$count"); done
  [ ${#counts[@]} -gt 0 ] || return 0
  shift 4
  begin_scale_orders "sqlite:$work/scale-orders.db"
  if [[ ${counts[0]} = 1 && $name != *.smtp && $service != loyalty ]]; then
    [ -e "$work/pgbench" ] || scale_pgbench
    note "scale.$name.1" yardstick rate "$work/pgbench"
  fi
  # Declares the queue.
  begin_worker "$service" "$postgresql"
  end "$service"
  for count in "${counts[@]}"; do
    run "$work/filled" "$work/yardstick" fill --queues "$service" --messages "$events" \
      --products "$scale_products" --customers "$scale_customers" "$@"
    scale_instances "$service" "$count" "$work/drained.$count"
    note "scale.$name.$count" ours rate "$work/drained.$count"
    note "scale.$name.$count.trips" ours round_trips "$work/drained.$count"
    if [[ $count != 1 && ${counts[0]} = 1 ]]; then note "scale.$name.$count" yardstick rate "$work/drained.1"; fi
  done
  end_scale_orders
}

# scale_instances SERVICE COUNT OUTPUT
scale_instances() {
  local service=$1 instance instances=()
  manage forget
  for instance in $(seq "$2"); do
    instances+=("$service.$instance")
    begin "$service.$instance" "$work/$service.$instance.log" env ADMIN_PORT=off DATABASE_URL="$relayed" \
      "$programs/$service-worker"
  done
  await 30 "$service.1" has_consumers "$service" "$2"
  run "$3" python3 Tests/Benchmarks/steady.py "$postgresql" "$service" "$window" "$work/round-trips"
  has_consumers "$service" "$2" || scale_failed "an instance of $service no longer consumes" "$service"
  kill_programs "${instances[@]}"
  check_effects "$service"
  sql "DROP SCHEMA $service CASCADE"
  manage purge "$service" "$scale_host"
  manage purge order-service "$scale_host"
}

# queue_figure QUEUE messages|consumers
queue_figure() { "$work/yardstick" count --queues "$1" | sed "s/.*\"$2\":\([0-9]*\).*/\1/"; }

has_consumers() { [ "$(queue_figure "$1" consumers)" -ge "$2" ]; }

# check_effects SERVICE: each receipt says `done` and has its effect, and no event is a dead letter.
check_effects() {
  local receipts="(SELECT count(*) FROM $1.event_receipts)" condition
  case $1 in
    inventory)
      condition="(SELECT count(*) FROM inventory.reservations) = $receipts AND
        (SELECT sum(1000000000 - stock) FROM inventory.stock) =
        (SELECT sum(json_array_length(products::json)) FROM inventory.reservations)" ;;
    analytics) condition="(SELECT sum(orders) FROM analytics.order_totals) = $receipts" ;;
    loyalty) condition="(SELECT sum(points) FROM loyalty.points) = $receipts" ;;
    notification)
      condition="NOT EXISTS (SELECT FROM notification.event_receipts WHERE detail LIKE 'No message%')"
      if [ -n "${begun[smtp]:-}" ]; then
        condition="$receipts <= $(grep -ac accepted "$work/smtp.log" || true)"
        : >"$work/smtp.log"
      fi ;;
  esac
  [ "$(queue_figure "$1.dead" messages)" -eq 0 ] || scale_failed "$1 has dead letters" "$1"
  [ "$(sql "SELECT count(*) FROM $1.event_receipts WHERE state <> 'done'")" -eq 0 ] ||
    scale_failed "$1 has rejected events" "$1"
  [ "$(sql "SELECT $condition")" = t ] || scale_failed "the effects of $1 differ from its receipts" "$1"
}

# scale_failed PROBLEM PROGRAM
scale_failed() {
  echo "Config/bench: $1; the last warnings and errors are:" >&2
  grep -hE '"level":"(warning|error|critical)"' "$work/$2".*log | tail -n 10 >&2
  exit 1
}

scale_pgbench() {
  # Creates the tables.
  begin_worker inventory "$postgresql"
  end inventory
  postgresql=$relayed seconds=$window run_pgbench "$work/pgbench" pgbench_inventory.sql \
    --define=products="$scale_products"
  sql 'DROP SCHEMA inventory CASCADE'
}

# The server needs about 1 ms of processor time per message; 4 instances with 4 connections each send 320 per second.
scale_smtp() {
  local port
  port=$(free_port)
  begin smtp "$work/smtp.log" "$python/python" Tests/Benchmarks/Peers/slow_smtp.py "$port"
  await 10 smtp grep listening "$work/smtp.log"
  NOTIFICATION_TRANSPORT=smtp SMTP_URL=smtp://127.0.0.1:$port SMTP_TLS=none NOTIFICATION_FROM=shop@x.example \
    scale_workers smtp notification 1000 '1 2 4'
  end smtp
}

# scale_http SIDE DELAY
scale_http() {
  local side=$1 services=(inventory notification analytics) service order_service before
  begin_relay "$2"
  begin_scale_orders "$relayed"
  for service in "${services[@]}"; do begin_worker "$service" "$relayed"; done
  before=$(od -An -tu8 "$work/round-trips")
  idempotency_keys=yes load "$work/posted" "$order_service/orders"
  sql "SET search_path TO \"order-service\";
    WITH complete AS (
      SELECT order_id AS id FROM journey WHERE state = 'done' GROUP BY order_id HAVING count(DISTINCT service) = 3
    )
    SELECT json_build_object(
      'complete', count(complete.id) / $seconds.0,
      'behind', count(*) - count(complete.id),
      'behind_ms', coalesce(max(accepted_ms) - min(accepted_ms) FILTER (WHERE complete.id IS NULL), 0),
      'round_trips', ($(od -An -tu8 "$work/round-trips") - $before)::float / count(*))
    FROM orders LEFT JOIN complete USING (id)" >"$work/journeys"
  grep -q '"failed":0,' "$work/posted" || scale_failed 'requests failed' orders
  [ "$(sql 'SELECT count(*) = (SELECT count(*) FROM "order-service".idempotency_keys)
    FROM "order-service".orders')" = t ] || scale_failed 'orders have no idempotency key' orders
  kill_programs "${services[@]}"
  for service in "${services[@]}"; do check_effects "$service"; done
  end_scale_orders
  sql 'DROP SCHEMA "order-service", inventory, notification, analytics CASCADE'
  note scale.1ms.http "$side" rate "$work/posted"
  note scale.1ms.http.complete "$side" complete "$work/journeys"
  note scale.1ms.http.behind "$side" behind "$work/journeys"
  note scale.1ms.http.behind_ms "$side" behind_ms "$work/journeys"
  note scale.1ms.http.trips "$side" round_trips "$work/journeys"
}

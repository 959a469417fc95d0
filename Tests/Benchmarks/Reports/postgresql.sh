# Compares two programs with pgbench, which writes the same rows to the same tables with 32 clients, prepared statements
# and one transaction per order. The server has its default settings, so each commit is flushed to disk.
# The order service also handles HTTP and publishes each event to two quorum queues; no worker runs.
# The inventory worker also consumes the queue, checks for duplicates, and publishes an outcome per event.

postgresql_events=40000

round_postgresql() {
  begin_postgresql
  # Declares the queues and empties them.
  begin_workers
  settle
  end_workers
  post_to_postgresql
  drain_to_postgresql
  sql 'DROP SCHEMA "order-service", inventory CASCADE'
}

post_to_postgresql() {
  local order_service queue
  begin_orders "$postgresql"
  load "$work/ours" "$order_service/orders"
  await 60 orders is_published
  end orders
  note postgresql.http ours rate "$work/ours"
  for queue in inventory notification; do
    manage purge "$queue"
  done

  sql 'SET search_path TO "order-service"; TRUNCATE orders, events, outbox'
  run_pgbench "$work/theirs" pgbench_orders.sql
  note postgresql.http yardstick rate "$work/theirs"
}

drain_to_postgresql() {
  run "$work/filled" "$work/yardstick" fill --queues inventory --messages "$postgresql_events"
  begin_worker inventory "$postgresql"
  settle
  await 30 inventory has_all_receipts
  end inventory
  sql "SELECT json_build_object('rate', (count(*) - 1) * 1000.0 / (max(handled_at) - min(handled_at)))
    FROM inventory.event_receipts" >"$work/ours"
  note postgresql.drain ours rate "$work/ours"

  # The order service must not store outcomes while pgbench runs.
  run "$work/settled" "$work/yardstick" empty --queues order-service
  sql 'TRUNCATE inventory.event_receipts, inventory.reservations, inventory.unconfirmed_outcomes'
  run_pgbench "$work/theirs" pgbench_inventory.sql --define=products=10
  note postgresql.drain yardstick rate "$work/theirs"
}

# Sets $postgresql to the URL of the server.
begin_postgresql() {
  [ -z "${begun[postgresql]:-}" ] || return 0
  begin postgresql "$work/postgresql.log" Tests/Scripts/postgresql sh -c 'printenv TEST_POSTGRES_URL && exec sleep infinity'
  await 60 postgresql grep '^postgres://' "$work/postgresql.log"
  postgresql=$(grep '^postgres://' "$work/postgresql.log")
}

sql() { PGOPTIONS=--client-min-messages=warning psql -XAtq "$postgresql" -c "$1"; }

has_all_receipts() {
  [ "$(sql "SELECT count(*) FROM inventory.event_receipts WHERE state = 'done'")" -eq "$postgresql_events" ]
}

# run_pgbench OUTPUT SCRIPT OPTION…
run_pgbench() {
  run "$1.pgbench" pgbench --no-vacuum --protocol=prepared --client="$connections" --jobs="$(nproc)" \
    --time="$seconds" --define=number=0 --file="Tests/Benchmarks/Peers/$2" "${@:3}" "$postgresql"
  sed -n 's/^tps = \([0-9.]*\).*/{"rate":\1}/p' "$1.pgbench" >"$1"
}

# POST /orders from wrk with one thread and 32 connections; each connection waits for the response before its next
# request.
# Ours: the order and its event are on disk before the 201, two quorum queues confirm the event, and two workers with
# databases of their own handle it, all on the same cores, with the shipped settings and a log line per order.
# Theirs: the event is published to Redis without a subscriber, and nothing is stored. Measured as installed, with one
# process, and tuned, with two.
# Baskets of 10 lines are compared with our short orders.

connections=32
basket_lines=0
idempotency_keys=no

# load OUTPUT URL
load() {
  run "$1" wrk -t1 -c"$connections" -d"${seconds}s" --timeout 10s --latency -s Tests/Benchmarks/orders.lua "$2" \
    -- "$basket_lines" "$idempotency_keys"
  grep -q '"failed":0,' "$1" || echo "  requests failed: $(grep '"failed"' "$1")" >&2
}

warm_up() {
  [ "$round" -eq 1 ] || return 0
  local seconds=2
  load "$work/warm" "$1"
}

round_http() {
  begin_workers
  begin_redis
  warm_up "$order_service/orders"
  settle
  load "$work/ours" "$order_service/orders"
  settle
  note http ours rate "$work/ours"
  note http.p99 ours p99_ms "$work/ours"
  note http.tuned ours rate "$work/ours"
  note http.tuned.p99 ours p99_ms "$work/ours"
  note_kB memory.order-service.peak "$(peak_of_service)"
  basket_lines=10 load "$work/baskets" "$order_service/orders"
  settle
  note http.baskets ours rate "$work/baskets"
  note http.baskets yardstick rate "$work/ours"

  end_workers
  begin_plain
  warm_up "$peer/orders"
  watch_peer load "$work/theirs" "$peer/orders"
  if accepts_peer fastapi_plain "$work/busy"; then
    note http yardstick rate "$work/theirs"
    note http.p99 yardstick p50_ms "$work/theirs"
  fi
  begin_tuned
  warm_up "$peer/async/orders"
  watch_peer load "$work/theirs" "$peer/async/orders"
  if accepts_peer fastapi_tuned "$work/busy"; then
    note http.tuned yardstick rate "$work/theirs"
    note http.tuned.p99 yardstick p50_ms "$work/theirs"
  fi
}

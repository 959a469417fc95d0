# Orders from the HTTP request to the last effect. wrk posts for 20 s, and the time counts until the outbox and all
# queues are empty. C sends the same messages through the same exchange and queues, without HTTP, database and handlers.
# FastStream responds after the broker's confirm, and its two workers store nothing. It is measured as installed, with
# one HTTP process, and tuned, with two. All sides have 1000 orders in flight: 1000 connections, or a window of 1000
# messages. A shorter measurement would miss the broker's periodic work.
# Baskets of 10 lines are compared with our short orders.
under_way=1000

# load_to_end OUTPUT URL COMMAND…: the command returns when all queues are empty.
load_to_end() {
  local output=$1 url=$2 began=$EPOCHREALTIME connections=$under_way
  shift 2
  load "$output.wrk" "$url"
  "$@"
  awk -v began="$began" -v ended="$EPOCHREALTIME" -F'"orders":' '/"orders":/ {
    printf "{\"orders\":%d,\"seconds\":%.6f}\n", $2, ended - began }' "$output.wrk" >"$output"
}

settle_faststream() { run "$work/settled" "$work/yardstick" empty --queues peer.inventory,peer.notification; }

round_flow() {
  local connections=$under_way seconds=20
  begin_workers
  warm_up "$order_service/orders"
  settle
  load_to_end "$work/ours" "$order_service/orders" settle
  note flow ours rate "$work/ours"
  note flow.faststream ours rate "$work/ours"
  note flow.faststream.tuned ours rate "$work/ours"
  basket_lines=10 load_to_end "$work/baskets" "$order_service/orders" settle
  note flow.baskets ours rate "$work/baskets"
  note flow.baskets yardstick rate "$work/ours"

  end_workers
  run "$work/theirs" "$work/yardstick" flow --exchange orders.events --queues inventory,notification \
    --messages 300000 --window "$under_way"
  note flow yardstick rate "$work/theirs"

  begin_faststream
  warm_up "$peer/orders"
  settle_faststream
  watch_peer load_to_end "$work/theirs" "$peer/orders" settle_faststream
  ! accepts_peer faststream "$work/busy" || note flow.faststream yardstick rate "$work/theirs"
  begin_faststream_tuned
  warm_up "$peer/orders"
  settle_faststream
  watch_peer load_to_end "$work/theirs" "$peer/orders" settle_faststream
  ! accepts_peer faststream_tuned "$work/busy" || note flow.faststream.tuned yardstick rate "$work/theirs"
}

# At a constant rate, from the moment when an order was due; then at 80% of the maximum rate. 20 s each.
round_latency() {
  local most seconds=20
  begin_workers
  warm_up "$order_service/orders"
  settle
  run "$work/ours" "$laboratory" flow --order-service "$order_service" --rate 500 --seconds 20 || return 0
  note flow.p50 ours p50_ms "$work/ours"
  note flow.p99 ours p99_ms "$work/ours"
  load_to_end "$work/ours" "$order_service/orders" settle
  note flow.most ours rate "$work/ours"
  most=$(python3 -c 'import json, sys; o = json.load(open(sys.argv[1])); print(int(o["orders"] / o["seconds"] * 0.8))' \
    "$work/ours")
  run "$work/ours" "$laboratory" flow --order-service "$order_service" --rate "$most" --seconds 20 \
    --connections "$under_way" || return 0
  note flow.busy ours p99_ms "$work/ours"
  settle
}

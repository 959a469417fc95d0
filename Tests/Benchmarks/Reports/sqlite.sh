# Drains a full queue and stores each effect and event id in SQLite, on disk before the ack. Ours is the shipped
# inventory worker, which also publishes an outcome per event, which the order service stores at the same time. Theirs
# is pika with one transaction per event. The time between the first and the last stored receipt counts.

# Enough events for a few seconds.
ours_take=20000 theirs_take=5000

round_sqlite() {
  local database
  # Declares the queues and empties them.
  begin_workers
  settle
  end_workers
  run "$work/filled" "$work/yardstick" fill --queues inventory --messages "$ours_take"
  database=$work/inventory-$round.db
  begin_worker inventory "sqlite:$database"
  run "$work/ours" python3 Tests/Benchmarks/handled.py "$database" "$ours_take"
  end inventory
  note sqlite ours rate "$work/ours"

  # Declares its queue.
  database=$work/pika-$round.db
  begin pika "$work/pika.log" "$python/python" Tests/Benchmarks/Peers/pika_sqlite.py peer.sqlite "$database"
  await 10 pika "$work/yardstick" empty --queues peer.sqlite
  end pika
  run "$work/filled" "$work/yardstick" fill --queues peer.sqlite --messages "$theirs_take"
  begin pika "$work/pika.log" "$python/python" Tests/Benchmarks/Peers/pika_sqlite.py peer.sqlite "$database"
  run "$work/theirs" python3 Tests/Benchmarks/handled.py "$database" "$theirs_take"
  end pika
  note sqlite yardstick rate "$work/theirs"
}

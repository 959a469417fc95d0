# Memory use and start time of each program. Resident memory includes the pages of the program and its libraries, which
# instances share and the kernel can drop. Anonymous memory is the rest: the heap and the stacks.

# of_process PID FIELD: a line of /proc/PID/status, in kB.
of_process() { sed -n "s/^$2:[[:space:]]*\([0-9]*\) kB/\1/p" "/proc/$1/status"; }

service_pid() {
  python3 -c 'import json, sys
print(next(p["pid"] for p in json.load(open(sys.argv[1]))["processes"] if p["name"] == "order-service"))' \
    "$work/up/up.json"
}

peak_of_service() { of_process "$(service_pid)" VmHWM; }

# Ten seconds after the start.
round_memory() {
  local service
  for service in inventory notification analytics; do begin_worker "$service"; done
  run "$work/idle" sleep 10
  note_memory memory.order-service "$(service_pid)" VmRSS
  for service in inventory notification analytics; do
    note_memory "memory.$service" "${begun[$service]}" VmRSS
    end "$service"
  done
}

# The worker handles 50,000 of a million events.
round_backlog() {
  begin_worker inventory
  end inventory
  run "$work/filled" "$work/yardstick" fill --queues inventory --messages 1000000
  begin_worker inventory "sqlite:$work/backlog.db"
  run "$work/drained" python3 Tests/Benchmarks/handled.py "$work/backlog.db" 50000
  note_memory memory.inventory.full "${begun[inventory]}" VmHWM
  end inventory
  manage purge inventory
}

# note_memory ROW PID FIELD: FIELD is the resident memory, now or at most. Linux records no maximum of anonymous memory.
note_memory() {
  note_kB "$1" "$(of_process "$2" "$3")"
  note_kB "$1.anonymous" "$(of_process "$2" RssAnon)"
}

# note_kB ROW KILOBYTES: recorded in MB (10^6 bytes).
note_kB() {
  awk -v kB="$2" 'BEGIN { printf "{\"MB\":%.3f}", kB * 1024 / 1e6 }' >"$work/kB"
  note "$1" ours MB "$work/kB"
}

# With a new database.
round_start() {
  local program port
  for program in order-service inventory-worker notification-worker analytics-worker; do
    port=$(free_port)
    manage forget
    run "$work/started" env HTTP_PORT="$port" ADMIN_PORT="$port" DATABASE_URL="sqlite:$work/start-$program-$round.db" \
      python3 Tests/Benchmarks/started.py "$port" "$programs/$program"
    note "start.${program%-worker}" ours ms "$work/started"
  done
}

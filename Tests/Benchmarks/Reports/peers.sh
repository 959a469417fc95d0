# Refuses a peer that stalls, because its low rate would flatter our ratio.
#
# The rule is for peers that always have work and only compute: FastAPI, FastStream, and Celery with jobs that do nothing.
# Together with the load generator and the servers, even one process of them keeps a whole processor busy. The rule is not
# for those that are meant to wait: pika and the C program for the disk, pgbench for the disk or the relay, slow handlers,
# and Django's tasks with stored results for PostgreSQL.

least_processors=0.8
refused_peers=()

# watch_peer COMMAND…: runs a measurement, and writes the number of busy processors to $work/busy.
watch_peer() {
  python3 Tests/Benchmarks/busy.py $$ >"$work/counters"
  "$@"
  python3 Tests/Benchmarks/busy.py $$ "$work/counters" >"$work/busy"
}

# accepts_peer NAME FILE: FILE is a JSON object with the member `processors`. A refusal makes Config/bench fail at its end.
accepts_peer() {
  local processors
  processors=$(python3 -c 'import json, sys; print(round(json.load(sys.stdin)["processors"], 2))' <"$2") || exit
  printf '  %-36s %-10s %12s\n' "$1" processors "$processors"
  awk -v found="$processors" -v least="$least_processors" 'BEGIN { exit found < least }' && return
  echo "Config/bench: $1 is left out, because it kept only $processors processors busy. Look for a stall in its setup." >&2
  refused_peers+=("$1")
  return 1
}

fail_for_refused_peers() {
  [ ${#refused_peers[@]} -gt 0 ] || return 0
  echo "Config/bench: these peers left the processors idle: ${refused_peers[*]}" >&2
  exit 1
}

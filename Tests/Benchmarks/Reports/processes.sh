# Starts and stops programs, each in its own process group. Config/bench sources this file and calls `end_all` in a
# trap.

declare -A begun=()

# begin NAME OUTPUT COMMAND…: in the background.
begin() {
  local name=$1 output=$2
  shift 2
  setsid "$@" >"$output" 2>&1 </dev/null &
  begun[$name]=$!
}

has_ended() {
  local state
  state=$(sed -n 's/^State:[[:space:]]*\(.\).*/\1/p' "/proc/$1/status" 2>/dev/null) || true
  [ -z "$state" ] || [ "$state" = Z ]
}

# end NAME: sends SIGTERM, and after a minute SIGKILL to its process group.
end() {
  local pid=${begun[$1]:-}
  [ -n "$pid" ] || return 0
  kill -TERM "$pid" 2>/dev/null || true
  for _ in $(seq 600); do
    has_ended "$pid" && break
    sleep 0.1
  done
  kill -KILL -- "-$pid" 2>/dev/null || true
  wait "$pid" 2>/dev/null || true
  unset "begun[$1]"
}

# await_end NAME: waits until the program ends, and ignores its exit code.
await_end() {
  wait "${begun[$1]}" || true
  unset "begun[$1]"
}

# run OUTPUT COMMAND…: runs a command to its end, with standard output in OUTPUT and standard error in OUTPUT.errors. It
# is a background job, so that the shell handles Ctrl-C at once.
run() {
  local output=$1 code=0
  shift
  setsid "$@" >"$output" 2>"$output.errors" </dev/null &
  begun[run]=$!
  wait "${begun[run]}" || code=$?
  unset "begun[run]"
  [ "$code" -eq 0 ] && return
  echo "Config/bench: \`${*##*/}\` ended with $code:" >&2
  tail -n 5 "$output.errors" >&2
  return "$code"
}

# The broker last, because the other programs need it for an orderly shutdown.
end_all() {
  local name pid
  for name in "${!begun[@]}"; do [ "$name" = system ] || end "$name"; done
  end system
  # Ends processes that `orderctl up` started but could not end.
  # shellcheck disable=SC2013
  for pid in $(grep -lsz "^ORDERCTL_UP=$(realpath "$work")/" /proc/[0-9]*/environ | cut -d/ -f3); do
    kill -KILL "$pid" 2>/dev/null || true
  done
}

# await SECONDS NAME COMMAND…: repeats the command until it succeeds, while the program NAME runs.
await() {
  local limit=$((SECONDS + $1)) name=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    if has_ended "${begun[$name]}" || [ "$SECONDS" -ge "$limit" ]; then
      echo "Config/bench: $name did not become ready; its output is:" >&2
      tail -n 40 "$work/$name.log" >&2
      return 69
    fi
    sleep 0.05
  done
}

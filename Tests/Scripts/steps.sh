# shellcheck shell=bash
# Runs the steps of Config/test, shows their progress, and prints a summary when the script ends.
# The function of a step must check each of its commands, because `set -e` has no effect in it.

logs=$(mktemp -d -t order-events-test.XXXXXX)
touch "$logs"/{summary,suites,left-out,passed,none.tests,none.skipped}
failed_steps=()
trap summarize EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# A folder for the tests' data; see `TestStorage`. In a container, /dev/shm is often small, or cannot hold programs.
export TEST_MEMORY=
if read -r free options < <(findmnt --noheadings --bytes --output avail,options --mountpoint /dev/shm | tail -n 1) &&
  [ -w /dev/shm ] && [ "$free" -ge $((4 << 30)) ] && [[ $options != *noexec* ]]; then
  TEST_MEMORY=$(mktemp -d /dev/shm/order-events.XXXXXX)
  # PostgreSQL runs as another user.
  chmod 1777 "$TEST_MEMORY"
fi

# step TITLE COMMAND…: after a failure, the script continues, and fails at its end.
step() {
  local started=$SECONDS title=$1 result=
  shift
  printf '\n== %s\n' "$title"
  if "$@"; then
    echo "$1" >>"$logs/passed"
  else
    failed_steps+=("$title") result=': FAILED'
  fi
  printf '%5d s  %s\n' $((SECONDS - started)) "$title$result" >>"$logs/summary"
}

# Whether the command of an earlier step or lane has passed.
has_passed() { grep -qxF "$1" "$logs/passed"; }

needs() { has_passed "$1" || { echo "Not run, because $1 has failed." >&2 && return 1; }; }

# Runs each function, also after one has failed.
each() {
  local name status=0
  for name in "$@"; do "$name" || { echo "$name has failed." >&2 && status=1; }; done
  return "$status"
}

leave_out() { echo "Left out: $1." >>"$logs/left-out"; }

# For a check that should run, but cannot on this machine. In CI, that is a failure.
cannot_run() { leave_out "$1" && [ "${CI:-}" != true ]; }

# Runs a function as one of the machine's suites with servers; see `ThrottleTrait`.
with_turn() {
  local turn=/tmp/order-events-turn-1
  [ -d "$turn" ] || mkdir -m 755 "$turn" 2>/dev/null
  # The function must not pass the lock on to programs that outlive it.
  { flock --timeout 3600 9 && "$@" 9<&-; } 9<"$turn"
}

# Runs the built tests, through the command in SERVERS if it is set. `swift test` fails while another process uses the
# build folder. SwiftPM's native build system makes one program, and Swift Build one per target.
test_program() {
  local program code status=0
  for program in .build/debug/*PackageTests.xctest .build/debug/*-test-runner; do
    [ -f "$program" ] || continue
    code=0
    "${SERVERS:-env}" "$program" --testing-library swift-testing "$@" || code=$?
    # With 69, this program has no matching test.
    [ "$code" -eq 0 ] || [ "$code" -eq 69 ] || status=1
  done
  return "$status"
}

# Shows each failure with its whole message, and the number of passed tests every 10 s.
progress() {
  local line in_failure='' passed=0 shown=$SECONDS
  while IFS= read -r line; do
    case $line in
      ✘*) in_failure=1 ;;
      ◇* | ✔* | ➜*) in_failure= ;;
    esac
    if [ -n "$in_failure" ] || [[ $line == '✔ Test run with '[1-9]* ]]; then
      printf '%s\n' "$line"
    elif [[ $line == '✔ Test '* ]]; then
      passed=$((passed + 1))
    fi
    if [ -z "$in_failure" ] && [ $((SECONDS - shown)) -ge 10 ]; then
      echo "Tests passed so far: $passed"
      shown=$SECONDS
    fi
  done
}

each_result() { sed -u '/^◇/d; /^✔ Test run with 0 /d'; }

# Shows results as they arrive, through the function in SHOW if it is set. A selection without a test fails.
tests() {
  local log status=0
  log=$(mktemp -p "$logs" XXXXXX.tests)
  touch "$log.times"
  # A NUL in the argument of a test case cuts its line off, so that the next result would continue that line.
  NO_COLOR=1 SUITE_TIMES=$log.times test_program "$@" 2>&1 |
    sed -uE -e "/^➜ Test /w $log.skipped" -e '/^➜ .* skipped: "not selected/d; /^◇ Test case /s/(✔|✘) Test /\n&/' |
    tee "$log" | "${SHOW:-progress}" || status=1
  suite_times "$log" >>"$logs/suites"
  if [ "$status" -ne 0 ]; then
    grep -aq '^✘ Test run with ' "$log" || {
      echo 'The test program crashed or did not start. Its last output:'
      grep -avE '^(◇|✔|➜)' "$log" | tail -n 200
    }
    return 1
  fi
  grep -aqE '^(✔|➜) Suite ' "$log" || { echo "No test ran with: $*" >&2 && return 1; }
}

# Suites with servers record their own times, without their wait for a turn; see `ThrottleTrait`.
suite_times() {
  local seconds name
  if [ -s "$1.times" ]; then
    cat "$1.times"
  else
    sed -nE 's/^[^ ]+ Suite (.*) (passed|failed) after ([0-9]+)\.[0-9]+ seconds.*/\3 \1/p' "$1"
  fi | while read -r seconds name; do
    printf '%5d s  %s%s\n' "$seconds" "$name" "${SERVERS:+ (${SERVERS##*/})}"
  done
}

# Lists a command among the times of the suites.
timed() {
  local started=$SECONDS status=0
  "$@" || status=1
  printf '%5d s  %s\n' $((SECONDS - started)) "$*" >>"$logs/suites"
  return "$status"
}

# Runs functions at the same time, because tests with servers wait most of the time. Each is called a lane.
together() {
  local name pid pids=() status=0
  for name in "$@"; do
    lane "$name" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid" || status=1; done
  return "$status"
}

lane() {
  local started=$SECONDS
  # Background jobs ignore Ctrl-C by default.
  trap - INT
  if "$1" 2>&1 | tee "$logs/$1.log" | sed -u "s/^/$1 | /"; then
    echo "$1" >>"$logs/passed"
    echo "$1 | passed in $((SECONDS - started)) s"
  else
    { echo "-- $1 failed; its last lines:" && tail -n 20 "$logs/$1.log"; } >>"$logs/summary"
    return 1
  fi
}

count() { cat "$logs"/*.tests | grep -av '^[^ ]* Test \(run with\|case\) ' | grep -acE "$1" || true; }

# The first failures with up to 20 lines of their messages, which often contain the output of a program; then all names.
failures() {
  awk '/^✘/ { left = 21 } /^(◇|✔|➜)/ { left = 0 } left-- > 0 && shown++ < 200' "$logs"/*.tests | cut -c 1-600
  grep -ahE '^✘ Test .* failed after' "$logs"/*.tests | grep -av '^✘ Test run with '
}

summarize() {
  local status=$? numbers
  [ "$status" -ne 0 ] || status=$((${#failed_steps[@]} > 0))
  [ -z "$TEST_MEMORY" ] || rm -rf "$TEST_MEMORY"
  numbers="$(count '^[^ ]+ Test .* passed after [0-9.]+ seconds') passed"
  numbers+=", $(count '^✘ Test .* failed after [0-9.]+ seconds') failed, $(count '^➜ Test .* skipped') skipped"
  if [ -n "${shows_suite_times:-}" ]; then
    printf '\n== time of each suite (several run at the same time)\n'
    sort -n "$logs/suites"
  fi
  echo
  printf '%5d s  in total\n' "$SECONDS" | cat "$logs/summary" - "$logs/left-out"
  if [ "$status" -eq 0 ]; then
    rm -rf "$logs"
    echo "OK: $numbers"
  else
    failures || true
    [ ${#failed_steps[@]} -eq 0 ] || printf 'The step "%s" failed.\n' "${failed_steps[@]}"
    echo "The logs are in $logs."
    echo "FAILED: $numbers"
  fi
  exit "$status"
}

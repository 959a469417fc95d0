# shellcheck shell=bash
# Runs the steps of Config/test, shows their progress, and prints a summary when the script ends.
# The function of a step must check each of its commands, because `set -e` has no effect in it.

logs=$(mktemp -d -t order-events-test.XXXXXX)
touch "$logs"/{summary,suites,left-out,none.tests}
current_step=
trap summarize EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

step() {
  local started=$SECONDS
  current_step=$1
  shift
  printf '\n== %s\n' "$current_step"
  "$@" || exit 1
  printf '%5d s  %s\n' $((SECONDS - started)) "$current_step" >>"$logs/summary"
  current_step=
}

leave_out() { echo "Left out: $1." >>"$logs/left-out"; }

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
    sed -uE '/^➜ .* skipped: "not selected/d; /^◇ Test case /s/(✔|✘) Test /\n&/' | tee "$log" | "${SHOW:-progress}" || status=1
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
    printf '%5d s  %s%s\n' "$seconds" "$name" "${SERVERS:+ (${SERVERS#Config/})}"
  done
}

# Lists a command among the times of the suites.
timed() {
  local started=$SECONDS
  "$@" && printf '%5d s  %s\n' $((SECONDS - started)) "$*" >>"$logs/suites"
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
    echo "$1 | passed in $((SECONDS - started)) s"
  else
    { echo "-- $1 failed; its last lines:" && tail -n 20 "$logs/$1.log"; } >>"$logs/summary"
    return 1
  fi
}

count() { cat "$logs"/*.tests | grep -av '^[^ ]* Test \(run with\|case\) ' | grep -acE "$1" || true; }

# Each failure with up to 20 lines of its message, which often contains the output of a program.
failures() {
  awk '/^✘/ { left = 21 } /^(◇|✔|➜)/ { left = 0 } left-- > 0' "$logs"/*.tests | head -n 200 | cut -c 1-600
}

summarize() {
  local status=$? numbers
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
    echo "${current_step:+The step \"$current_step\" failed. }The logs are in $logs."
    echo "FAILED: $numbers"
  fi
}

# shellcheck shell=bash
# The checks of `Config/test all`. Those that it shares with CI are in ci.sh.

# All compilers run before or after the tests with servers, whose timeouts and rates need the cores.
everything() {
  step 'build, lint on a fresh Debian' together build fresh_debian install_rabbitmq_4
  step 'release build, other checks' together release other_checks install_django_6
  if has_passed release; then
    use_release_programs
  else
    leave_out 'the release programs; the tests have used those of the debug build'
  fi
  step 'everyday tests' everyday_on_fresh_debian
  step 'tests with servers' tests_with_servers
  step 'a restart of everything on PostgreSQL' restart_on_postgresql
  step 'a service in its own package, the Debian package' together outside_package check_release
  step 'every test has run' every_test_has_run
}

install_django_6() { prepare Tests/Scripts/django-6 'the tests on Django 6, which is not available on this machine'; }

other_checks() { each static_checks api_reference distinct_closures; }

# Swift 6.3 can give a closure in #expect the name of another closure, and then compiles only one of the two. So no closure
# may be referenced twice in the compiler's intermediate code. The compiler's arguments come from SwiftPM's build plan.
distinct_closures() {
  local folder module command confused status=0
  needs build || return 1
  [ -f .build/debug.yaml ] || { cannot_run 'the check for confused closures, which needs the native build system'; return; }
  for folder in Tests/*Tests Tests/Support/TestSupport; do
    module=${folder##*/}
    mapfile -t command < <(grep -F "\"-module-name\",\"$module\"" .build/debug.yaml | grep -oP '[[,]"\K[^"]*' | sed -E '
      /^-(emit-.*-path|output-file-map|index-store-path|num-threads)$/,+1d
      /^-(c|emit-.*|incremental|serialize-diagnostics|parseable-output|index-.*|enable-batch-mode)$/d')
    confused=$("${command[@]}" -emit-silgen -o - | grep -oP 'function_ref @\K\S+f[Uu]\d*_(?= )' | sort | uniq -d) || return 1
    [ -n "$confused" ] || continue
    echo "In $module, the compiler confuses these closures. Move them out of #expect and #require:" >&2
    swift demangle --simplified <<<"$confused" >&2
    status=1
  done
  return "$status"
}

api_reference() { needs build && Config/api-reference; }

# All lanes share the machine's limit; see `ThrottleTrait`.
tests_with_servers() {
  ls /usr/lib/rabbitmq/lib
  needs build && together on_sqlite on_postgresql on_postgresql_on_disk on_rabbitmq_4 on_django_6 single_checks
}

on_sqlite() { TEST_SUITES=others tests --filter "$WITH_SERVERS"; }

on_postgresql() { TEST_SUITES=postgresql SERVERS=Tests/Scripts/postgresql tests --filter "$WITH_SERVERS"; }

# The fault scripts run two instances of each service here. Of the scripts that concern only the broker, wire-cut is
# enough: it delivers an event to one instance while the other may still be handling it.
on_postgresql_on_disk() {
  local scripts=workers-crash,copies-crash,order-service-crashes,wire-cut
  FAULT_SCRIPTS=${FAULT_SCRIPTS:-$scripts} TEST_MEMORY='' TEST_SUITES=postgresql-on-disk SERVERS=Tests/Scripts/postgresql \
    tests --filter "$WITH_SERVERS"
}

# This script runs alone. Its eight programs work off the backlog of the broker's outage together, and beside other suites,
# a batch of outcomes can then hold the order service's lock for over 2 s, after which a new order rightly gets 503.
restart_on_postgresql() {
  needs build || return 1
  FAULT_SCRIPTS=everything-restarted TEST_MEMORY='' TEST_SUITES=postgresql-on-disk SERVERS=Tests/Scripts/postgresql \
    tests --filter '^FaultTests.FaultScriptTests/exactlyOnce'
}

# The version of the official container image. It differs from that of Debian 12 in how it counts redeliveries, checks
# permissions and stores its definitions, so these are the fault scripts.
on_rabbitmq_4() {
  local scripts=workers-crash,copies-crash,permissions-revoked,queue-deleted,broker-killed
  # Otherwise, `prepare` has reported the reason.
  has_passed Tests/Scripts/rabbitmq-4 || return 0
  FAULT_SCRIPTS=${FAULT_SCRIPTS:-$scripts} TEST_SUITES=rabbitmq-4 SERVERS=Tests/Scripts/rabbitmq-4 \
    tests --filter "$WITH_SERVERS"
}

on_django_6() {
  # Otherwise, `prepare` has reported the reason.
  has_passed Tests/Scripts/django-6 || return 0
  TEST_SUITES=core SERVERS=Tests/Scripts/django-6 tests --filter '^EndToEndTests.DjangoTests/'
}

single_checks() { with_turn each libraries_on_postgresql commands soak; }

commands() { timed Tests/Scripts/commands; }

# Laboratory starts the programs in the folder of its own path, without following links.
soak() { timed "${TEST_PROGRAMS:-.build/debug}/Laboratory" soak --minutes 1; }

outside_package() { needs build && TEST_SUITES=package tests --filter "$WITH_SERVERS"; }

# A test that is skipped on one server must run on another, so that a wrong tag cannot remove it from all of them.
every_test_has_run() {
  local missing
  needs build || return 1
  missing=$(LC_ALL=C comm -23 <(test_names "${logs:?}"/*.skipped) <({
    grep -ahE '^(✔|✘) Test .* (passed|failed) after' "$logs"/*.tests
    # The cluster tests are exempt, because Tests/Scripts/laboratory runs them.
    grep -ah Tests/Scripts/laboratory "$logs"/*.skipped
  } | test_names))
  [ -z "$missing" ] || cannot_run "these tests, which have run on no server:"$'\n'"$missing"
}

test_names() {
  sed -E 's/^[^ ]+ Test //; s/( with [0-9]+ test cases?)? ((passed|failed) after [0-9]|skipped(\.$|: ")|was cancelled).*//' "$@" |
    LC_ALL=C sort -u
}

release_programs=$PWD/.build/release-programs

release() {
  rm -rf "$release_programs"
  echo 'Building the programs as in the container image …'
  env -u ORDER_EVENTS_CRASH_POINTS Config/container/build "$release_programs" || return 1
  "$release_programs/order-service" --version
}

# From here on, the tests start the programs that users run. The tests' own programs exist only in the debug build.
use_release_programs() {
  export TEST_PROGRAMS=$PWD/.build/test-programs
  rm -rf "$TEST_PROGRAMS"
  cp -a "$release_programs" "$TEST_PROGRAMS"
  ln -s "$PWD"/.build/debug/{Examples,JobWorker,Laboratory,ReadmeService} "$TEST_PROGRAMS"
}

check_release() { needs release && each no_crash_points debian_package; }

# Packages the release build, and checks the unpacked files.
debian_package() {
  local root program size
  root=$(mktemp -d)
  PROGRAMS=$release_programs Config/package "$root" && dpkg-deb --extract "$root"/*.deb "$root" || return 1
  size=$(dpkg-deb --field "$root"/*.deb Installed-Size)
  echo "Installed size: $size KiB"
  # A second copy of the Swift runtime would exceed this limit.
  [ "$size" -le $((220 * 1000 * 1000 / 1024)) ] || { echo 'The package is larger than 220 MB.' >&2 && return 1; }
  for program in "$root"/usr/bin/*; do
    "$program" --version || return 1
    if ldd "$(realpath "$program")" | grep -E 'swift|Foundation|dispatch|Blocks' | grep -vF "=> $root/"; then
      echo "$program uses these libraries of the toolchain." >&2 && return 1
    fi
  done
  verify_commands "$root" && verify_units "$root" && verify_alerts "$root" && rm -rf "$root"
}

# `InstallTests` runs the originals of these scripts.
verify_commands() {
  local name
  for name in order-events-{ctl,deploy,setup}; do cmp "Config/debian/$name" "$1/usr/sbin/$name" || return 1; done
  "$1/usr/sbin/order-events-deploy" --help >/dev/null
}

# promtool fails if the rules that the configuration names are missing.
verify_alerts() {
  promtool check config "$1"/{usr/share,etc}/order-events/prometheus/prometheus.yml &&
    amtool check-config "$1/etc/order-events/prometheus/alertmanager.yml" &&
    grep -q order-events-ctl "$1/etc/order-events/prometheus/alertmanager.yml"
}

# systemd-analyze only warns about an unknown key, so any line about a unit of the package is a failure.
verify_units() {
  local units=$1/lib/systemd/system output
  sed 's/@NAME@/invoices/; s/@PORT@/9300/' "$1/usr/share/order-events/http-service.in" >"$units/order-events-invoices@.service"
  sed -i -E "s|^(Exec\w+=[-+@]*)/usr|\1$1/usr|" "$units"/*.service "$units"/*.d/*.conf
  output=$(systemd-analyze verify "$units"/*.{service,target} 2>&1) && ! grep -q order-events <<<"$output" && return
  printf '%s\n' "$output" >&2
  return 1
}

# An environment variable must not be able to end a program that users run.
no_crash_points() {
  local found
  found=$(grep -rl CRASH_AT "$release_programs") || return 0
  printf 'built with crash points: %s\n' "$found" >&2
  return 1
}

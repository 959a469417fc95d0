# shellcheck shell=bash
# The checks of `Config/test all`.

# This machine has the packages of all tests, so a gap in the everyday list would not be noticed on it.
everyday_on_fresh_debian() {
  step 'build, lint on a fresh Debian' together build fresh_debian install_rabbitmq_4
  if [ -e "${logs:?}/no-fresh-debian" ]; then
    leave_out 'the everyday checks on a fresh Debian, which is not available on this machine. They ran without it'
    step 'ruff' install_ruff
    everyday
  else
    SERVERS=Config/fresh-debian everyday_tests
  fi
}

fresh_debian() {
  local status=0
  Config/fresh-debian true || status=$?
  if [ "$status" -eq 75 ] && [ "${CI:-}" != true ]; then
    touch "$logs/no-fresh-debian"
    return 0
  fi
  [ "$status" -eq 0 ] && no_enabled_servers || return 1
  # Ruff is installed in the root, because its installation needs packages too.
  RUFF_PARENT=/opt Config/fresh-debian bash -c 'set -euo pipefail; source Tests/Scripts/lint.sh
    install_ruff && lint_swift && lint_shell && lint_python'
}

no_enabled_servers() {
  local links
  links=$(Config/fresh-debian find /etc/systemd/system /etc/rc2.d -type l -not -name 'K*') || return 1
  ! grep -E 'rabbitmq|epmd' <<<"$links" || { echo 'Config/install has left these enabled at boot.' >&2 && return 1; }
}

everything_else() {
  step 'sample data' sample_data
  step 'API reference' Config/api-reference
  step 'compose file' compose
  step 'alert rules' alerts
  step 'Python types' .build/test-python/bin/python -m mypy --strict --cache-dir=/dev/null --exclude shipping.py Sources
  step 'JavaScript lint' env NODE_PATH=/usr/share/nodejs /usr/bin/eslint --format unix Config/dashboard
  step 'RabbitMQ version' ls /usr/lib/rabbitmq/lib
  step 'tests with servers, release build' together suites serial_checks other_builds
}

# The release build contains the catalog, and the manual shows its products.
sample_data() {
  cmp {Config,Tests/SampleData}/catalog.csv && cmp {Config,Tests/SampleData}/customers.csv && return
  echo 'Config/test all checks the shipped samples: the CSV files in Config must equal those in Tests/SampleData.' >&2
  return 1
}

# Docker cannot build one image name in several services at the same time.
compose() {
  local builds
  builds=$(docker-compose config | grep -c '^    build:') || return 1
  [ "$builds" -eq 1 ] || { echo "$builds services of compose.yaml build the image; only one may" >&2 && return 1; }
}

# If this fails, `on_rabbitmq_4` tries again and reports the reason.
install_rabbitmq_4() { Config/rabbitmq-4 true || true; }

# Each test process runs three suites at a time; see `ThrottleTrait`.
suites() {
  local status=0
  TEST_SUITES=others tests --filter "$WITH_SERVERS" || status=1
  suites_on_postgresql && return "$status"
}

serial_checks() { on_rabbitmq_4 && libraries_on_postgresql && timed Config/commands && timed soak; }

# Both builds use the folder .build, so they cannot run at the same time.
other_builds() { timed release && TEST_SUITES=package tests --filter "$WITH_SERVERS"; }

soak() { .build/debug/Laboratory soak --minutes 1; }

# Each alert fires and resolves.
alerts() {
  promtool test rules Config/prometheus/alerts_test.yml
}

# The version of the official container image. It handles permissions and redeliveries differently from the version in
# Debian 12.
on_rabbitmq_4() {
  local status=0
  Config/rabbitmq-4 true || status=$?
  if [ "$status" -eq 75 ] && [ "${CI:-}" != true ]; then
    leave_out 'the tests on RabbitMQ 4, which is not available on this machine'
    return 0
  fi
  [ "$status" -eq 0 ] || return "$status"
  TEST_SUITES=rabbitmq-4 SERVERS=Config/rabbitmq-4 tests --no-parallel --filter "$WITH_SERVERS"
}

# The fault scripts run two instances of each service here. Of the scripts that concern only the broker, wire-cut is
# enough: it delivers an event to one instance while the other may still be handling it.
suites_on_postgresql() {
  local scripts=workers-crash,copies-crash,order-service-crashes,everything-restarted,wire-cut
  FAULT_SCRIPTS=${FAULT_SCRIPTS:-$scripts} TEST_SUITES=postgresql SERVERS=Config/postgresql tests --filter "$WITH_SERVERS"
}

libraries_on_postgresql() {
  TEST_SUITES=postgresql SERVERS=Config/postgresql tests --no-parallel \
    --filter '^(ServiceKit|Worker|OrderService|Operations|Dashboard|LocalSystem|OrderCtl)Tests'
}

release() {
  local programs
  programs=$(mktemp -d)
  echo 'Building the programs as in the container image …'
  # With a low priority, because the tests in the other lanes have timeouts.
  nice env -u ORDER_EVENTS_CRASH_POINTS Config/container/build "$programs" && "$programs/order-service" --version &&
    no_crash_points "$programs" && debian_package "$programs" && rm -rf "$programs"
}

# Packages the release build, and checks the unpacked files.
debian_package() {
  local root program size
  root=$(mktemp -d)
  PROGRAMS=$1 Config/package "$root" && dpkg-deb --extract "$root"/*.deb "$root" || return 1
  size=$(dpkg-deb --field "$root"/*.deb Installed-Size)
  echo "Installed size: $size KiB"
  [ "$size" -le $((200 * 1000 * 1000 / 1024)) ] || { echo 'The package is larger than 200 MB.' >&2 && return 1; }
  for program in "$root"/usr/bin/*; do
    "$program" --version || return 1
    if ldd "$(realpath "$program")" | grep -E 'swift|Foundation|dispatch|Blocks' | grep -vF "=> $root/"; then
      echo "$program uses these libraries of the toolchain." >&2 && return 1
    fi
  done
  verify_units "$root" && verify_alerts "$root" && rm -rf "$root"
}

# promtool fails if the rules that the configuration names are missing.
verify_alerts() { promtool check config "$1/usr/share/order-events/prometheus/prometheus.yml"; }

# systemd-analyze only warns about an unknown key, so any line about a unit of the package is a failure.
verify_units() {
  local units=$1/lib/systemd/system output
  sed -i "s|^ExecStart=|&$1|" "$units"/*.service
  output=$(systemd-analyze verify "$units"/* 2>&1) && ! grep -q order-events <<<"$output" && return
  printf '%s\n' "$output" >&2
  return 1
}

# An environment variable must not be able to end a program that users run.
no_crash_points() {
  local found
  found=$(grep -l CRASH_AT "$1"/*) || return 0
  printf 'built with crash points: %s\n' "$found" >&2
  return 1
}

# shellcheck shell=bash
# The checks of `Config/test --ci`. They are the same for every change.

# All compilers run before the tests with servers, whose timeouts and rates need the cores.
continuous_integration() {
  step 'build, lint on a fresh Debian' together build fresh_debian install_rabbitmq_4
  step 'other checks' static_checks
  step 'everyday tests' everyday_on_fresh_debian
  step 'core of the tests with servers' core_with_servers
}

# prepare SCRIPT DESCRIPTION: creates the root file system of the script, for later steps that ask `has_passed SCRIPT`.
prepare() {
  local status=0
  "$1" true || status=$?
  case $status in
    0) echo "$1" >>"${logs:?}/passed" ;;
    75) cannot_run "$2" ;;
    *) return 1 ;;
  esac
}

install_rabbitmq_4() { prepare Tests/Scripts/rabbitmq-4 'the tests on RabbitMQ 4, which is not available on this machine'; }

# This machine has the packages of all tests, so a gap in the everyday list would not be noticed on it.
fresh_debian() {
  local status=0 check
  prepare Tests/Scripts/fresh-debian \
    'a fresh Debian, which is not available on this machine. The everyday checks ran without it' || status=1
  if ! has_passed Tests/Scripts/fresh-debian; then
    each lint_swift lint_shell lint_python && return "$status"
    return 1
  fi
  no_enabled_servers || status=1
  # Ruff is installed in the root, because its installation needs packages too.
  for check in lint_swift lint_shell 'install_ruff && lint_python'; do
    RUFF_PARENT=/opt Tests/Scripts/fresh-debian bash -c "set -euo pipefail; source Tests/Scripts/lint.sh; $check" || status=1
  done
  return "$status"
}

everyday_on_fresh_debian() {
  if has_passed Tests/Scripts/fresh-debian; then SERVERS=Tests/Scripts/fresh-debian everyday_tests; else everyday_tests; fi
}

no_enabled_servers() {
  local links
  links=$(Tests/Scripts/fresh-debian find /etc/systemd/system /etc/rc2.d -type l -not -name 'K*') || return 1
  ! grep -E 'rabbitmq|epmd' <<<"$links" || { echo 'Config/install has left these enabled at boot.' >&2 && return 1; }
}

static_checks() { each interfaces sample_data compose containers deployment debian_scripts alerts python_types lint_javascript; }

python_types() { .build/test-python/bin/python -m mypy --strict --cache-dir=/dev/null Sources; }

lint_javascript() { NODE_PATH=/usr/share/nodejs /usr/bin/eslint --format unix Config/dashboard; }

# The release build contains the catalog, and the manual shows its products. A sample customer would get a real one's messages.
sample_data() {
  cmp {Config,Tests/Support/SampleData}/catalog.csv && [ "$(grep -c '' Config/customers.csv)" -eq 1 ] && return
  echo 'Config/catalog.csv must equal the file in Tests/Support/SampleData, and Config/customers.csv have only its header.' >&2
  return 1
}

containers() { /usr/bin/python3 -B Tests/Scripts/containers.py; }

# Docker cannot build one image name in several services at the same time.
compose() {
  local builds command=(docker compose)
  ! command -v docker-compose >/dev/null || command=(docker-compose)
  builds=$("${command[@]}" config | grep -c '^    build:') || return 1
  [ "$builds" -eq 1 ] || { echo "$builds services of compose.yaml build the image; only one may" >&2 && return 1; }
}

deployment() { /usr/bin/python3 -B Tests/Scripts/deployment.py; }

debian_scripts() { /usr/bin/python3 -B Tests/Scripts/debian_scripts.py; }

# Each alert fires and resolves.
alerts() {
  promtool test rules Config/prometheus/alerts_test.yml && amtool check-config Config/prometheus/alertmanager.yml
}

# All lanes share the machine's limit; see `ThrottleTrait`.
core_with_servers() {
  needs build || return 1
  together core_on_sqlite core_on_postgresql upgrades_on_postgresql django_on_postgresql core_on_rabbitmq_4 core_libraries
}

core_on_sqlite() {
  FAULT_SCRIPTS=workers-crash,copies-crash,order-service-crashes,broker-killed TEST_SUITES=core \
    tests --filter "$WITH_SERVERS"
}

core_on_postgresql() { TEST_MEMORY='' SERVERS=Tests/Scripts/postgresql each main_job fault_script; }

# The test `backup` takes minutes, so CI runs it only on SQLite. The others restore too, but not into an empty broker.
upgrades_on_postgresql() {
  TEST_SUITES=core SERVERS=Tests/Scripts/postgresql tests --filter '^CompatibilityTests.UpgradeTests' --skip '/backup\('
}

django_on_postgresql() {
  TEST_SUITES=core SERVERS=Tests/Scripts/postgresql tests --filter '^EndToEndTests.DjangoTests/(faults|rules)'
}

core_on_rabbitmq_4() {
  # Otherwise, `prepare` has reported the reason.
  has_passed Tests/Scripts/rabbitmq-4 || return 0
  SERVERS=Tests/Scripts/rabbitmq-4 each main_job fault_script
}

fault_script() { FAULT_SCRIPTS=workers-crash TEST_SUITES=core tests --filter '^FaultTests.FaultScriptTests/exactlyOnce'; }

core_libraries() { with_turn libraries_on_postgresql; }

libraries_on_postgresql() {
  TEST_SUITES=postgresql SERVERS=Tests/Scripts/postgresql tests --no-parallel \
    --filter '^(ServiceKit|Worker|OrderService|Operations)Tests'
}

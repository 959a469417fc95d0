# shellcheck shell=bash
# The checks of Config/test that need no build. They find new files by themselves.

lint_swift() {
  local status=0
  swift format lint --strict --recursive --parallel Sources Tests Package.swift || status=1
  Tests/Scripts/gates && return "$status"
}

lint_shell() {
  local script commands libraries status=0
  mapfile -t commands < <(grep -rlIE '^#!.*\b(ba)?sh$' --exclude='*.swift' --exclude='*.sh' Config .ci Tests)
  mapfile -t libraries < <(find Config Tests -name '*.sh')
  for script in "${commands[@]}"; do
    [ -x "$script" ] || { echo "$script is not executable" >&2 && status=1; }
  done
  shellcheck --external-sources "${commands[@]}" "${libraries[@]}" && return "$status"
}

# Debian 12 has no package of Ruff.
ruff_version=0.17.8
ruff=${RUFF_PARENT:-.build}/ruff-$ruff_version

install_ruff() {
  [ ! -x "$ruff/bin/ruff" ] || return 0
  /usr/bin/python3 -m venv --clear "$ruff" && "$ruff/bin/pip" install --quiet --retries 2 "ruff==$ruff_version"
}

lint_python() {
  /usr/bin/python3 -B Tests/Scripts/unused_tests.py || return 1
  if install_ruff; then
    "$ruff/bin/ruff" check --quiet --no-cache Config Sources Tests Tests/Scripts/layers
  else
    cannot_run 'the Python lint, because Ruff could not be installed from PyPI'
  fi
}

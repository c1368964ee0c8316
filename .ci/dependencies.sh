# shellcheck shell=bash
# Sourced by the scripts in this folder. They install system packages only in CI, never on a developer's machine.

in_ci() {
  case ${CI:-} in
    '' | 0 | false) return 1 ;;
  esac
}

# Says that a check did not run. .ci/run repeats these lines in its summary.
skipped() { echo "Skipped: $1" | tee -a "${WALSWEEP_SKIPPED:-/dev/null}"; }

# Usage: provide NAME ARGUMENT... In CI, runs apt-get install with the arguments. Elsewhere, or if that fails, it
# prints the command and returns 1.
provide() {
  local name=$1
  shift
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq)
  [ "$(id -u)" = 0 ] || apt=(sudo -n "${apt[@]}")
  if in_ci && command -v apt-get >/dev/null; then
    echo "Installing $name."
    if "${apt[@]}" update && "${apt[@]}" install -y "$@"; then return; fi
  fi
  echo "Missing: $name. On Debian: sudo apt-get install $*"
  return 1
}

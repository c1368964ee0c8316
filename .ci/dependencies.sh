# shellcheck shell=bash
# Sourced by the scripts in this folder. They install system packages only in CI, never on a developer's machine.

in_ci() {
  case ${CI:-} in
    '' | 0 | false) return 1 ;;
  esac
}

# Says that a check did not run. The summary repeats these lines.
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

have() { command -v "$@" >/dev/null; }

# The programs that some tests need: for the Parquet readers from npm, the report in a browser, cluster/parallel.sh and the notebook.
provide_for_tests() {
  local missing=() name
  have npm || provide Node.js nodejs npm || missing+=(Node.js)
  have chromium || have chromium-browser || have google-chrome || provide Chromium chromium || missing+=(Chromium)
  have parallel || provide 'GNU parallel' --no-install-recommends parallel || missing+=('GNU parallel')
  provide_python || missing+=('Python with DuckDB and Matplotlib')

  # CI must not pass with fewer checks just because an install failed.
  if in_ci && [ ${#missing[@]} -gt 0 ]; then return 1; fi
  for name in "${missing[@]}"; do skipped "the tests that need $name."; done
}

provide_python() {
  export PATH="$PWD/obj/python/bin:$PATH"
  if python3 -c 'import duckdb, matplotlib' 2>/dev/null; then return; fi
  if in_ci && have micromamba && micromamba create -y -q -p "$PWD/obj/python" -c conda-forge python-duckdb matplotlib-base; then return; fi
  echo 'Missing: Python with DuckDB and Matplotlib. To get the packages: pip install duckdb matplotlib'
  return 1
}

# shellcheck shell=bash
# Sourced by .ci/run and .ci/nightly. It gives them a temporary folder, $out, and ends with each step's time and what was skipped.
source .ci/dependencies.sh
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

# The compiler is a third faster if .NET does not profile it.
export DOTNET_TieredPGO=0

# With CI=true, tests fail instead of being skipped if Node.js or Chromium is missing.
if in_ci; then export CI=true; fi

out=$(mktemp -d)
export WALSWEEP_SKIPPED=$out/skipped
touch "$WALSWEEP_SKIPPED"
rows=() running=''

add_row() { rows+=("$(printf '| %s | %d:%02d |' "$1" $(($2 / 60)) $(($2 % 60)))"); }

# Usage: step NAME COMMAND... Returns the command's exit code. "set -e" is off inside it, so a function must chain with &&.
step() {
  local name=$1 started=$SECONDS status=0
  printf '\n== %s\n' "$name"
  running=$name
  "${@:2}" || status=$?
  running=''
  [ $status = 0 ] || name+=': FAILED'
  add_row "$name" $((SECONDS - started))
  return $status
}

summarise() {
  [ -z "$running" ] || rows+=("| $running: INTERRUPTED | |")
  add_row total "$SECONDS"
  {
    printf '%s\n' '' '| step | min:s |' '|---|--:|' "${rows[@]}" ''
    sed 's/^/- /' "$WALSWEEP_SKIPPED"
  } | tee -a "${GITHUB_STEP_SUMMARY:-/dev/null}"
  rm -rf "$out"
}
trap summarise EXIT

# Usage: check_spec [ARGUMENT...], as for spec/check. Only CI fails if Spin is missing.
check_spec() {
  if { have spin && have gcc; } || provide Spin --no-install-recommends spin gcc libc6-dev; then
    spec/check "$@"
  else
    ! in_ci && skipped 'the specification, which needs Spin.'
  fi
}

# Usage: test_tier TIER [OPTION...]. A tier without tests is a failure.
test_tier() { dotnet test tests "-p:Tier=$1" "${@:2}" -- RunConfiguration.TreatNoTestsAsError=true; }

name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  DOTNET_NOLOGO: 1
  DOTNET_CLI_TELEMETRY_OPTOUT: 1

jobs:
  linux:
    name: Checks on Linux
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The package version includes the number of commits.
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: '3.12'
      # .ci/run would get these with micromamba, which the runner does not have.
      - name: Install Ruff and the notebook's packages
        run: python3 -m pip install -r .ci/requirements.txt duckdb matplotlib
      - run: .ci/run

  regression:
    name: Regression check
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      # This checks out the pull request merged into its base, so the first parent is the base.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
          persist-credentials: false
      # Each revision needs the SDK that it names, and the base may name another.
      - run: git show HEAD^1:global.json > "$RUNNER_TEMP/base-global.json"
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: ${{ runner.temp }}/base-global.json
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: dotnet build -c Release benchmarks/Regression
      - name: Compare the speed with the base
        shell: bash # Naming the shell sets pipefail, so tee does not hide a failure.
        run: dotnet run -c Release --no-build --project benchmarks/Regression -- HEAD^1 HEAD | tee -a "$GITHUB_STEP_SUMMARY"

  commands:
    name: Commands on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: pwsh
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      # The README's commands, one per step: PowerShell reports only the exit code of a step's last command.
      - run: dotnet pack src/Cli -o packages
      - run: dotnet tool install -g walsweep --source packages
      - name: Put the tool on the PATH
        run: Join-Path $HOME .dotnet tools >> $env:GITHUB_PATH
      - run: walsweep run regions
        working-directory: ${{ runner.temp }}
      - name: Check that the report exists
        run: if (-not (Test-Path results/regions/report/index.html)) { throw 'The sweep wrote no report.' }
        working-directory: ${{ runner.temp }}
      # What .ci/platforms runs under Wine and qemu.
      - run: dotnet publish src/Cli -o obj/program
      - run: dotnet publish tests/Platforms -o obj/desktop
        if: runner.os == 'Windows'
      - name: Run every command that writes a file
        shell: bash
        run: PATH="$PWD/obj/program:$PWD/obj/desktop:$PATH" tests/Platforms/commands obj/commands

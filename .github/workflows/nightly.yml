name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of an earlier night, to repeat its samples

permissions:
  contents: read

jobs:
  nightly:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [samples, spec, platforms, slurm, real, mutants]
    runs-on: ubuntu-24.04
    # Wine, qemu and the real servers need Debian's packages. Slurm needs root and namespaces.
    container:
      image: node:26-bookworm
      options: --privileged --init
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      - name: Install the Python packages of the tests
        if: matrix.part == 'samples'
        run: |
          apt-get -qq update && apt-get -qq install -y python3-venv
          python3 -m venv obj/python && obj/python/bin/pip install duckdb matplotlib
      - run: .ci/nightly ${{ matrix.part }}
        env:
          WALSWEEP_SEED: ${{ inputs.seed }}

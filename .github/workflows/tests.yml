---
# The targets that need no lab. `make test` needs root on Debian: see docs/contributing/testing.md.
name: Tests

"on":
  push:
    branches: [main]
  pull_request:
  # A new package of the runner can break the tests without a commit.
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

jobs:
  without-lab:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        target: [lint unit QUICK=1, check]
    steps:
      - uses: actions/checkout@v5
        with:
          # some tests read the files of earlier releases
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          # the last one is the default; ansible-test imports the code of the hosts with 3.9
          python-version: |
            3.9
            3.15
      - name: Install the system packages
        run: sudo apt-get update && sudo apt-get install --yes shellcheck restic postgresql mariadb-server-core mariadb-client
      - name: Run the tests
        run: make ${{ matrix.target }}

  containers:
    name: molecule on containers
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with: {python-version-file: .python-version}
      - name: Build the archive
        run: |
          make build
          echo "$PWD/.venv/bin" >>"$GITHUB_PATH"
      - name: Run the scenario in an empty folder
        run: |
          cd "$(mktemp -d)"
          ansible-galaxy collection install "$GITHUB_WORKSPACE"/.build/meshwork-swarm-*.tar.gz
          mkdir molecule
          cp -r ~/.ansible/collections/ansible_collections/meshwork/swarm/extensions/molecule/containers molecule/default
          molecule test

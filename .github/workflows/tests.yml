---
# The targets that need no lab. `make test` needs root on Debian: see docs/contributing/testing.md.
name: Tests

"on":
  push:
    branches: [main]
  pull_request:
  # A new ansible-core can break the collection without a commit.
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

jobs:
  without-lab:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        target: [test-quick, check, sanity-newest]
    steps:
      - uses: actions/checkout@v5
        with:
          # some tests read the files of earlier releases
          fetch-depth: 0
          persist-credentials: false
      - name: Install the system packages
        run: sudo apt-get update && sudo apt-get install --yes python3-venv shellcheck restic postgresql mariadb-server-core mariadb-client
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

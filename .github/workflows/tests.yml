---
# The targets that need no lab. `make test` needs root on Debian: see docs/contributing/testing.md.
name: Tests

"on":
  push:
    branches: [main]
  pull_request:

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
        target: [test-quick, check]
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

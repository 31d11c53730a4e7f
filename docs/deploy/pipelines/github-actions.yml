# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: swarm
"on":
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 5 * * *"

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v6
        with: {python-version: "3.15"}
      - env:
          SSH_KEY: ${{ secrets.SSH_KEY }}
        run: |
          pip install 'ansible-core>=2.22'
          ansible-galaxy collection install -r requirements.yml
          install -D -m 600 known_hosts ~/.ssh/known_hosts
          (umask 077; printenv SSH_KEY > ~/.ssh/id_ed25519)
      - run: >-
          ansible-playbook -i inventory.yml meshwork.swarm.site --check --diff -e site_plan_path=plan.json
          -e site_plan_markdown_path="$GITHUB_STEP_SUMMARY" -e site_fail_on_changes=${{ github.event_name == 'schedule' }}
      - if: github.event_name == 'schedule'
        run: jq -e 'all(.unlisted[]; .kind != "service" and .kind != "stack")' plan.json
      - uses: actions/upload-artifact@v4
        with: {name: plan, path: plan.json}

  apply:
    if: github.event_name == 'push'
    needs: plan
    environment: production
    concurrency: swarm
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v6
        with: {python-version: "3.15"}
      - env:
          SSH_KEY: ${{ secrets.SSH_KEY }}
        run: |
          pip install 'ansible-core>=2.22'
          ansible-galaxy collection install -r requirements.yml
          install -D -m 600 known_hosts ~/.ssh/known_hosts
          (umask 077; printenv SSH_KEY > ~/.ssh/id_ed25519)
      - uses: actions/download-artifact@v4
        with: {name: plan}
      - run: ansible-playbook -i inventory.yml meshwork.swarm.site -e site_approved_plan=plan.json
      - run: ansible-playbook -i inventory.yml meshwork.swarm.verify -e verify_junit_path=verify.xml
      - if: always()
        uses: actions/upload-artifact@v4
        with: {name: verify, path: verify.xml}

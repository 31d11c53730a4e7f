# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
stages: [plan, apply]

default:
  image: python:3.15
  before_script:
    - pip install 'ansible-core>=2.22'
    - ansible-galaxy collection install -r requirements.yml
    - install -D -m 600 known_hosts ~/.ssh/known_hosts
    - (umask 077; { cat "$SSH_KEY"; echo; } > ~/.ssh/id_ed25519)   # ssh needs a final newline

plan:
  stage: plan
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - ansible-playbook -i inventory.yml meshwork.swarm.validate
    - ansible-playbook -i inventory.yml meshwork.swarm.site --check --diff -e site_plan_path=plan.json -e site_plan_markdown_path=plan.md
  artifacts:
    when: always
    expose_as: plan
    paths: [plan.md, plan.json]

apply:
  stage: apply
  resource_group: swarm
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      when: manual
  script:
    - ansible-playbook -i inventory.yml meshwork.swarm.site -e site_approved_plan=plan.json
    - ansible-playbook -i inventory.yml meshwork.swarm.verify -e verify_junit_path=verify.xml
  artifacts:
    when: always
    reports:
      junit: verify.xml

drift:
  stage: plan
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - ansible-playbook -i inventory.yml meshwork.swarm.site --check -e site_fail_on_changes=true -e site_plan_path=plan.json
    - apt-get update && apt-get install --yes jq
    - jq -e 'all(.unlisted[]; .kind != "service" and .kind != "stack")' plan.json

#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `services`. Its code is in module_utils/_services/spec, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: services
short_description: Manage the services of a Docker Swarm
version_added: 1.0.0
description:
  - Creates, updates and removes all services of the list in one run, on a manager of the swarm.
  - B(A task changes only the options that it names,) so that a pipeline can set one image. In the inventory and in the role C(services),
    an entry with an image defines the whole service. O(services[].exact) gives a task this meaning.
  - Lists also take the short forms of Compose, such as V(8080:80) in O(services[].publish), V(data:/data:ro) in O(services[].mounts), or
    only the name in O(services[].networks).
  - Checks all services before the first change. The module fails if two services publish the same port, if a network, secret or config
    does not exist, or if the Engine is too old for an option.
  - Waits until all tasks of each service run, and until all tasks of a job have completed. If this does not happen, the module fails with
    the errors, nodes and exit codes of the tasks. A new task counts only after it has run for the time in
    O(services[].update_config.monitor), by default five seconds, because many tasks fail soon after their start. In a new service with a
    O(services[].healthcheck), a task counts as soon as it is healthy, unless you set this time.
  - The wait ends early if the tasks can never run, for example because no node can get the image, or if they fail again and again
    (O(services[].failure_timeout)).
  - After a change of the published ports, the module tests the TCP ports from this manager. If one does not answer, the module fails.
  - The module shows the progress of each service, such as C(web 3/5 running), at most every 10 seconds. To hide
    it, set the variable C(swarm_progress) to V(false). There is no progress in check mode, with C(async) and with C(no_log).
  - The swarm passes the credentials in O(registries) to the nodes that pull an image, as with
    C(docker service create --with-registry-auth). Docker never returns credentials, so a label of the service has their salted digest.
  - New credentials are an update that replaces no running task, unless O(services[].placement) changes, too. A completed job gets them
    when it runs again.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.engine.registries
  - meshwork.swarm.service
options:
  wait:
    description:
      - Wait until the tasks of the services run. With V(false), O(services[].on_failure) has no effect.
    type: bool
    default: true
  logs:
    description:
      - Show the last lines of the log of a task that exits. Logs can contain secrets.
      - The default is the variable C(swarm_task_logs). Without it, the module shows them with C(-v).
    type: bool
  exclusive:
    description:
      - Remove services that this collection created and that are not in the list.
      - If no entry of the list has the state V(present), the module fails and removes nothing, because the variable could be empty or
        misspelled. To remove all services, list each of them with C(state=absent).
    type: bool
    default: false
  exclusive_team:
    description:
      - Limits O(exclusive) to the services with this O(services[].team). An empty string limits it to those without a team.
    type: str
    version_added: 1.7.0
  allow_interruption:
    description:
      - Allow changes for which all tasks of a service must stop before the first new one starts. This is the case if a port moves from the
        routing mesh to host mode, or if O(services[].endpoint_mode) changes. With Engine 29, it is also the case for a new target port in
        the routing mesh, and before Engine 29.5 for other aliases.
      - Without it, the module fails before its first change, unless the update of the service has this downtime anyway.
      - If the new tasks fail, the module rolls the service back, except with O(services[].on_failure=pause) or
        O(services[].update_config.failure_action=continue).
    type: bool
    version_added: 1.7.0
  supersede_updates:
    description:
      - What to do if a service must change while another update or rollback of it is in progress. With V(false), the module waits for its
        end, up to O(wait_timeout) seconds, even with O(wait=false). With V(true), the new update replaces it immediately, as with
        C(docker service update).
      - An update that makes no progress is always replaced.
    type: bool
    default: false
  only_possible:
    description:
      - Do not wait for tasks that no active node can run now, for example while the only node that meets the constraints is drained.
    type: bool
    default: false
  image_references:
    description:
      - The references to use in place of the images in O(services), such as an image with its digest in place of its tag. The role
        P(meshwork.swarm.images#role) sets it.
    type: dict
    default: {}
  planned:
    description:
      - Networks, secrets and configs that an earlier task of the same play creates. In check mode, they do not exist yet, but services can
        use them. Without check mode, this option has no effect.
    type: dict
    default: {}
    suboptions:
      networks:
        description: Names of networks.
        type: list
        elements: str
        default: []
      secrets:
        description: Names of secrets.
        type: list
        elements: str
        default: []
      configs:
        description: Names of configs.
        type: list
        elements: str
        default: []
      newest_secrets:
        description:
          - The names of the newest objects of secrets, by the name of the secret, from the return value C(object) of
            M(meshwork.swarm.secrets). The plan then includes the update of services that use an older object.
        type: dict
        default: {}
      newest_configs:
        description: The same for configs, from M(meshwork.swarm.configs).
        type: dict
        default: {}
      _encrypted:
        description: Internal. Whether these networks will be encrypted, by name.
        type: dict
        version_added: 1.2.0
      _traits:
        description: Internal. The options C(driver) and C(internal) that these networks will have, by name.
        type: dict
        version_added: 1.10.0
"""

EXAMPLES = r"""
- name: Run a web service on the routing mesh, and an agent on every node
  meshwork.swarm.services:
    services:
      - name: web
        image: nginx:1.27
        replicas: 3
        networks:
          - name: front
            aliases: [www]
        publish: ["8080:80"]
        update_config:
          order: start-first
      - name: agent
        image: prom/node-exporter:v1.8.2
        mode: global
        networks: [back]
        publish:
          - target_port: 9100
            published_port: 9100
            mode: host
    # with --check, the earlier tasks have not created these
    planned:
      networks: [front, back]

- name: Run a job with a secret, a volume and limits, on nodes with SSDs
  meshwork.swarm.services:
    services:
      - name: import
        image: registry.example.org/import:3
        mode: replicated-job
        total_completions: 4
        max_concurrent: 2
        secrets:
          - source: database_password
            mode: '0400'
        mounts:
          - type: volume
            source: scratch
            target: /scratch
        placement:
          constraints: [node.labels.disk == ssd]
        limits:
          cpus: 500m
          memory: 512M
    planned:
      secrets: [database_password]

- name: Publish other ports for a service of the stack shop
  meshwork.swarm.services:
    services:
      - name: shop_web
        publish:
          - target_port: 8000-8005
            published_port: 9000-9005

- name: Update the image, and roll back if the service does not run within five minutes
  meshwork.swarm.services:
    services:
      - name: web
        image: nginx:1.28
        on_failure: rollback
    wait_timeout: 300

- name: Run a job again
  meshwork.swarm.services:
    services:
      - name: import
        force: true

- name: Run a service from a private registry
  meshwork.swarm.services:
    services:
      - name: shop
        image: registry.example.org/shop:7
    registries:
      - server: registry.example.org
        username: deploy
        password: "{{ vault_registry_password }}"

- name: Scale a service
  meshwork.swarm.services:
    services:
      - name: web
        replicas: 5
"""

RETURN = r"""
services:
  description: The services of the list with their options. In check mode, as they would be after the run.
  returned: always
  type: list
  elements: dict
ports:
  description:
    - The published ports of each service in the list, including ports that the swarm has chosen. In check mode, the ports that are already
      published.
  returned: always
  type: dict
  sample: {"web": [{"target_port": 80, "published_port": 30000, "protocol": "tcp", "mode": "ingress"}]}
logs:
  description: The last lines of the log of a task that has exited, for up to five services that do not run.
  returned: with O(logs), if a task has exited
  type: dict
  sample: {"web": ["cannot open /etc/web.conf"]}
failures:
  description: For up to five services that have failed, lines with the cause, the tasks that still serve, and the next command.
  returned: failure
  type: dict
  version_added: 1.3.0
steps:
  description: The applied steps in their order. In check mode, the planned steps. All modules of the collection return these keys.
  returned: always
  type: list
  elements: dict
  contains:
    action:
      description: The type of the step, such as C(create) or C(update).
      type: str
    item:
      description: The changed object.
      type: str
    description:
      description: What the step does.
      type: str
    call:
      description: The call of the Engine API, or the command.
      type: str
    impact:
      description: What users notice. Empty if they notice nothing.
      type: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout.apply import ServicesWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), ServicesWork)


if __name__ == "__main__":
    main()

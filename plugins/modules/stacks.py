#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `stacks`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: stacks
short_description: Deploy Compose files as stacks to a Docker Swarm
version_added: 1.0.0
description:
  - Creates and updates the networks, secrets, configs and services of Compose files. Run it on a manager of the swarm. The files are on the
    controller.
  - B(A task changes only the stacks that it names, and the files define each of them as a whole.) A setting or a service that has left the
    files is removed. See O(stacks[].prune).
  - The objects have the same names and labels as those of C(docker stack deploy). So C(docker stack ls), C(docker stack rm) and other tools
    find them, and both tools can update the same stack.
  - Plans all stacks before the first change. If there is a problem in a file or in the swarm, the module lists all problems and changes
    nothing.
  - Waits until all tasks of the services run. If a service has C(depends_on) with the condition C(service_healthy) or
    C(service_completed_successfully), it starts and changes only after the service on which it depends.
  - The module refuses a variable that is not set, and what Docker Swarm would ignore or read as something else. See O(stacks[].ignore).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.registries
attributes:
  check_mode:
    support: full
    description: Returns the steps of a real run, and changes nothing.
  diff_mode:
    support: full
    description: Shows the steps, and the values of each changed object before and after.
  idempotent:
    support: full
    description: A second run changes nothing.
  action:
    support: full
    description: The action plugin reads the files on the controller, and runs the other modules of this collection on the manager.
options:
  stacks:
    description: The stacks to manage. Stacks that are not in the list stay unchanged.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name of the stack. The names of its objects begin with it, such as C(shop_web).
        type: str
        required: true
      state:
        description: V(absent) removes all services, networks, secrets and configs of the stack, as C(docker stack rm) does.
        type: str
        choices: [present, absent]
        default: present
      files:
        description:
          - The Compose files on the controller. Later files override earlier ones.
          - A relative path is searched in the current directory, then in your role, and then beside the playbook.
          - Since version 1.6.0, a file that ends with C(.j2) is a Jinja template, and all files of a stack can be in Ansible Vault.
        type: list
        elements: path
        default: []
      env:
        description:
          - Variables for the files, such as C(${TAG}). They have priority over the environment of Ansible and over the file C(.env).
        type: dict
        default: {}
      profiles:
        description:
          - The active profiles. Services with other profiles are not deployed.
          - If the list is empty, the variable C(COMPOSE_PROFILES) has the active profiles.
        type: list
        elements: str
        default: []
      prune:
        description:
          - V(true) removes all services, networks, secrets and configs of the stack that are not in the files. V(false) keeps them.
          - Without the option, the module fails before the first change if it would remove a service. In the inventory and in
            the role, a stack removes its own service unasked, if it has no local data, and not only a profile leaves it out.
        type: bool
      prune_settings:
        description:
          - V(true) removes the settings of a service that are not in the files, such as a port. O(stacks[].prune=true) includes this.
          - Otherwise, the module fails before the first change if it would remove one. In the inventory and in the role, a stack
            removes them unasked from the services that it owns.
        type: bool
        default: false
        version_added: 2.0.0
      ignore:
        description:
          - What the module may deploy as it is, although Docker ignores it or reads it as something else. Each refusal names its entry.
          - An entry is an option that a swarm does not support, such as V(privileged) or V(host_ip), the path of an option, such as
            V(services.web.volumes), or the name of an env file.
        type: list
        elements: str
        default: []
      team:
        description: The team of all services of the stack, for networks with C(allowed_teams). A change restarts no task.
        type: str
        version_added: 1.2.0
      on_failure:
        description:
          - What to do if the tasks of an updated service do not run. See M(meshwork.swarm.services).
          - V(rollback) restores only this service. V(rollback_all), since version 1.4.0, restores all changed services of the stack.
        type: str
        choices: [fail, pause, rollback, rollback_all]
        default: fail
      failure_timeout:
        description: After how many seconds without progress the module gives up on tasks that fail. See M(meshwork.swarm.services).
        type: int
        version_added: 1.3.0
      check_image:
        description: With V(false), the module does not ask the registries for the images. See M(meshwork.swarm.services).
        type: bool
        version_added: 1.4.0
      keep_env:
        description:
          - The names of variables that keep the value of the last deploy, such as the tag of an image.
          - It lasts until a run sets the variable, or its value in O(stacks[].env) changes.
          - To set a new value, use the environment of the controller. In the playbooks, you can also use C(stack_options), or C(-e) for a
            variable that the value in O(stacks[].env) uses.
          - The values are stored in a Docker config, so do not list secrets.
        type: list
        elements: str
        version_added: 1.6.0
      _last_deploy:
        description: Private. The values of O(stacks[].keep_env) that the playbook has read.
        type: dict
        version_added: 1.6.0
      keep_previous:
        description:
          - Keep the secrets, configs and networks that a rollback of a service needs, until its next update.
          - With V(false), old contents and pruned objects are removed as soon as the services run without them.
        type: bool
        default: true
        version_added: 1.4.0
      pinned:
        description:
          - The services of the Compose file that get C(pinned=true). See M(meshwork.swarm.services).
          - A service with one replica and local data is pinned without this option.
        type: list
        elements: str
        version_added: 1.3.0
      unpinned:
        description: The services of the Compose file that get C(pinned=false), so that Docker can start them on any node.
        type: list
        elements: str
        version_added: 2.0.0
      service_labels:
        description:
          - Labels for the services of the Compose file, by the name of the service. They are added to its C(deploy.labels).
          - Use this option to set a label such as C(meshwork.swarm.disposable) without a change of the file.
        type: dict
        version_added: 2.0.0
      replace:
        description: Whether the module can recreate a network that differs from the file. See M(meshwork.swarm.networks).
        type: str
        choices: [never, unused, rolling]
        default: never
      force:
        description:
          - Create all secrets of the stack again, and update the services that use them. This is a change in each run.
        type: bool
        default: false
  allow_interruption:
    description:
      - Allow changes of ports and DNS names that stop all tasks of a service, as in M(meshwork.swarm.services).
      - Allow the replacement of a network that has too few free addresses, as in M(meshwork.swarm.networks).
    type: bool
    version_added: 1.7.0
  supersede_updates:
    description: Replace an update that still makes progress, as in M(meshwork.swarm.services).
    type: bool
    default: false
    version_added: 1.5.0
  image_references:
    description: The references to use in place of the images in the files, as in M(meshwork.swarm.services).
    type: dict
    default: {}
  wait_timeout:
    description: How long to wait for each change to take effect, in seconds.
    type: int
    default: 300
seealso:
  - module: meshwork.swarm.services
  - name: Compose file reference
    description: All options of Compose files.
    link: https://docs.docker.com/reference/compose-file/
"""

EXAMPLES = r"""
- name: Deploy a shop from two files, and remove what is no longer in them
  meshwork.swarm.stacks:
    stacks:
      - name: shop
        files: [compose.yml, compose.production.yml]
        env:
          TAG: "1.4"
        prune: true
        on_failure: rollback

- name: Remove a stack
  meshwork.swarm.stacks:
    stacks:
      - name: shop
        state: absent
"""

RETURN = r"""
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: success
  type: list
  elements: dict
"""

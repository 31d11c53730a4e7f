#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `configs`. Its code is in module_utils/_services/secrets, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: configs
short_description: Manage the configs of a Docker Swarm
version_added: 1.0.0
description:
  - Creates, updates and removes all configs of the list in one run, on a manager of the swarm.
  - If the content of a config changes, the module updates all services that use it.
  - The module never shows the contents, because configs can contain passwords.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.content
options:
  configs:
    description:
      - The configs to manage. Options that are not set stay unchanged.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description:
          - The name of the config, as services use it.
        type: str
        required: true
      state:
        description:
          - Whether the config should exist. The module does not remove a config that a service uses.
        type: str
        choices: [present, absent]
        default: present
      content:
        description:
          - The content as text, 1 to 1023999 bytes in UTF-8.
        type: str
      content_base64:
        description:
          - The content in base64, for binary data.
        type: str
      src:
        description:
          - The path of a file with the content, on the host on which the module runs.
        type: path
      version:
        description:
          - A version of your choice, such as a date or a number. A change creates a new object. The label C(io.meshwork.swarm.version) has
            the current version.
        type: str
      keep_previous:
        description:
          - Keep an old object while the previous spec of a service uses it, so that C(docker service rollback) works.
          - With V(false), old objects are removed as soon as the services run with the new one. Use V(false) if the old content has leaked.
        type: bool
        default: true
        version_added: 1.4.0
      force:
        description:
          - Create a new object in each run, even without a change.
        type: bool
        default: false
      template_driver:
        description:
          - The template driver that replaces the placeholders in the content for each task. A change creates a new object.
        type: str
        choices: [golang]
      labels:
        description:
          - The labels of the config. They replace all existing ones, except for labels of stacks and of this collection.
        type: dict
"""

EXAMPLES = r"""
- name: Create a config from a template on the controller
  meshwork.swarm.configs:
    configs:
      - name: web_conf
        content: "{{ lookup('ansible.builtin.template', 'web.conf.j2') }}"

- name: Create a config with placeholders that Docker replaces for each task
  meshwork.swarm.configs:
    configs:
      - name: node_conf
        template_driver: golang
        content: "{{ '{{' }} .Node.Hostname {{ '}}' }}"

- name: Remove a config
  meshwork.swarm.configs:
    configs:
      - name: old_rules
        state: absent
"""

RETURN = r"""
configs:
  description:
    - The configs of the list with their options, without the contents. In check mode, as they would be after the run.
  returned: always
  type: list
  elements: dict
  contains:
    name:
      description: The name of the config, as services use it.
      type: str
    object:
      description: The name of its newest object in Docker, for example for the compose file of a stack.
      type: str
    old_objects:
      description: The names of older objects that still exist.
      type: list
      elements: str
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation.apply import ContentsWork, contents_options
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.model import CONFIG


class ConfigsWork(ContentsWork):
    """The configs in the options of the module."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, CONFIG)


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=contents_options(CONFIG), supports_check_mode=True), ConfigsWork)


if __name__ == "__main__":
    main()

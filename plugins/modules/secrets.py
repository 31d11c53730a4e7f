#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `secrets`. Its code is in module_utils/_services/secrets, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: secrets
short_description: Manage the secrets of a Docker Swarm
version_added: 1.0.0
description:
  - Creates, updates and removes all secrets of the list in one run, on a manager of the swarm.
  - If the content of a secret changes, the module updates all services that use it.
  - Docker never returns the content of a secret. To detect changes, each secret has a label with a digest of its content. See
    O(secrets[].digest).
  - For a secret without this label, such as one of C(docker secret create), the swarm compares the content. For this, the module sends an
    update that the swarm always refuses, and reads the result from the error. It also does so in check mode. The secret is replaced only if
    its content differs.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.content
options:
  secrets:
    description:
      - The secrets to manage. Options that are not set stay unchanged.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description:
          - The name of the secret, as services use it.
        type: str
        required: true
      state:
        description:
          - Whether the secret should exist. The module does not remove a secret that a service uses.
        type: str
        choices: [present, absent]
        default: present
      content:
        description:
          - The content as text, 1 to 511999 bytes in UTF-8.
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
      _vault_base64:
        description: Private. The encrypted file from which the module M(meshwork.swarm.stacks) has read the content.
        type: str
        version_added: 1.6.0
      digest:
        description:
          - Store a digest of the content in the label C(io.meshwork.swarm.digest) to detect changes. The digest uses scrypt, with a new
            salt for each object. Anyone who can list secrets on a manager can use the digest to test guesses of the content. Each attempt
            needs 16 MiB of memory and about 0.05 seconds. This is safe for a generated password, but not for a PIN.
          - With V(false), there is no digest, and an existing one is removed. A new object is then created only if O(secrets[].version)
            changes, or with O(secrets[].force).
        type: bool
        default: true
      driver:
        description:
          - The secret driver that provides the content to the tasks. A change creates a new object.
        type: dict
        suboptions:
          name:
            description: The name of the driver, a plugin on the managers.
            type: str
          options:
            description: The options of the driver. They replace all existing ones.
            type: dict
      template_driver:
        description:
          - The template driver that replaces the placeholders in the content for each task. A change creates a new object.
        type: str
        choices: [golang]
      labels:
        description:
          - The labels of the secret. They replace all existing ones, except for labels of stacks and of this collection.
        type: dict
"""

EXAMPLES = r"""
- name: Create a secret from a vaulted variable, and one from a file on the manager
  meshwork.swarm.secrets:
    secrets:
      - name: db_password
        content: "{{ vault_db_password }}"
      - name: tls_key
        src: /etc/ssl/private/shop.key
        labels:
          expires: "2027-01"

- name: Create a secret without a digest, and change its version for a new content
  meshwork.swarm.secrets:
    secrets:
      - name: door_pin
        content: "{{ vault_door_pin }}"
        digest: false
        version: "4"

- name: Remove a secret
  meshwork.swarm.secrets:
    secrets:
      - name: old_token
        state: absent
"""

RETURN = r"""
secrets:
  description:
    - The secrets of the list with their options, without the contents. In check mode, as they would be after the run.
  returned: always
  type: list
  elements: dict
  contains:
    name:
      description: The name of the secret, as services use it.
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
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.model import SECRET


class SecretsWork(ContentsWork):
    """The secrets in the options of the module."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, SECRET)


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=contents_options(SECRET), supports_check_mode=True), SecretsWork)


if __name__ == "__main__":
    main()

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wiring of the filter verify_facts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: verify_facts
short_description: "Internal: Select the facts that the module probe needs"
version_added: 1.0.0
author:
  - The meshwork.swarm contributors (@meshwork)
description:
  - M(meshwork.swarm._probe) runs on every host, and Ansible writes its options to the journal of each host. This filter removes all values
    that the module does not use, such as the environment variables and commands of services.
options:
  _input:
    description: The return value of M(meshwork.swarm.cluster_info) on a manager.
    type: dict
    required: true
"""

RETURN = r"""
_value:
  description: The facts for the option O(meshwork.swarm.probe#module:facts).
  type: dict
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import only_used


def verify_facts(facts: Mapping[str, Any]) -> dict[str, Any]:
    """Return the facts that the module probe needs."""
    if not isinstance(facts, Mapping):
        raise AnsibleFilterError(f"verify_facts: the input is a {type(facts).__name__}. Use the return value of cluster_info.")
    return only_used(facts)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"verify_facts": verify_facts}

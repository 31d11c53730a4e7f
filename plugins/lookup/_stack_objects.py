# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Compose files define, for the tests of the Molecule scenario. Users have copies of it, so its name and its keys must stay."""

DOCUMENTATION = r"""
name: _stack_objects
short_description: "Internal: the networks and services in the Compose files of the inventory"
description:
  - Only for the Molecule scenario of this collection. It reads the stacks in the variables of the current host, and asks no swarm.
author:
  - The meshwork.swarm contributors (@meshwork)
"""

EXAMPLES = r"""
- name: Show the networks and services of the stacks
  ansible.builtin.debug:
    msg: "{{ query('meshwork.swarm._stack_objects') }}"
"""

RETURN = r"""
_raw:
  description: The C(name), C(networks) and C(services) of each stack, with a few options of their modules that have no secret.
  type: list
  elements: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleTemplatePluginError
from ansible.plugins.lookup import LookupBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import Stack
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import censored_message, learn_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks

NETWORK: Json = {"name": "", "driver": "overlay", "subnets": [], "encrypted": False, "attachable": False}
SERVICE: Json = {"name": "", "mode": "replicated", "replicas": None, "publish": [], "endpoint_mode": "vip"}
"""The returned options, each with its value if the files do not set it."""


class LookupModule(LookupBase):
    """Loads the Compose files as a deploy does."""

    def run(self, terms: Sequence[str], variables: Mapping[str, Any], **kwargs: Any) -> list[Json]:
        """Return the stacks. The template fails for one that cannot be read, whose tests would otherwise be missing."""
        own = Variables(variables, self._templar.template)
        request = load_stacks({"stacks": own.stacks_list}, own.template)
        problems = [*own.problems_of("stacks_list"), *map(str, request.problems)]
        if problems:
            learn_variables(variables)
            raise AnsibleTemplatePluginError(censored_message("\n".join(problems)))
        return [_objects(stack) for stack in request.stacks]


def _objects(stack: Stack) -> Json:
    networks = [_selected(network, NETWORK) for network in stack.networks]
    services = []
    for service in stack.services:
        services.append({**_selected(service, SERVICE), "networks": [network["name"] for network in service["networks"]]})
    return {"name": stack.name, "networks": networks, "services": services}


def _selected(options: Json, defaults: Mapping[str, Any]) -> Json:
    return {name: options.get(name, default) for name, default in defaults.items()}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of the inventory, and where their values are defined."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from typing import Any, Callable

from ansible.errors import AnsibleError
from ansible_collections.meshwork.swarm.plugins.module_utils._attachments import apply as attachments
from ansible_collections.meshwork.swarm.plugins.module_utils._core.errors import sentence
from ansible_collections.meshwork.swarm.plugins.module_utils._core.table import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply as firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._gwbridge.plan import TABLE as GWBRIDGE
from ansible_collections.meshwork.swarm.plugins.module_utils._ingress import apply as ingress
from ansible_collections.meshwork.swarm.plugins.module_utils._secrets.model import CONFIG, SECRET
from ansible_collections.meshwork.swarm.plugins.module_utils._services import apply as services
from ansible_collections.meshwork.swarm.plugins.module_utils._swarm.model import SWARM
from ansible_collections.meshwork.swarm.plugins.plugin_utils.stacks import stack_options

from ..module_utils._recreation import apply as networks
from ..module_utils._rotation.apply import contents_options
from ._site.inventory import Mistake, Place, Spec, check_value, unknown_variables, without

try:
    from ansible._internal._datatag._tags import Origin
except ImportError:
    HAS_ORIGIN = False
    """Without it, messages do not name the file of a value."""
else:
    HAS_ORIGIN = True

TEXT: Spec = {"type": "str"}
VARIABLES: Mapping[str, Spec] = {
    "swarm_address": TEXT,
    "swarm_listen_addr": TEXT,
    "swarm_data_path_addr": TEXT,
    "swarm_availability": {"type": "str", "choices": ["active", "pause", "drain"]},
    "swarm_labels": {"type": "dict"},
    "swarm_settings": {"type": "dict", "options": argument_spec(SWARM)},
    "swarm_signing_ca_key": TEXT,
    "swarm_unlock_key": TEXT,
    "swarm_ingress": {"type": "dict", "options": {**argument_spec(ingress.TABLE), "name": TEXT, "attachable": {"type": "bool"}}},
    "swarm_networks": networks.options()["networks"],
    "swarm_local_networks": networks.options()["networks"],
    "swarm_host_local_networks": networks.options()["networks"],
    "swarm_gwbridge": {"type": "dict", "options": argument_spec(GWBRIDGE)},
    "swarm_secrets": contents_options(SECRET)["secrets"],
    "swarm_configs": contents_options(CONFIG)["configs"],
    "swarm_registries": services.options()["registries"],
    "swarm_images": {
        "type": "dict",
        "options": {"copy": {"type": "list", "elements": "str"}, "copy_from": TEXT, "digests": {"type": "bool"}, "prune": {"type": "bool"}},
    },
    "swarm_services": services.options()["services"],
    "swarm_stacks": {"type": "list", "elements": "dict", "options": stack_options()},
    "swarm_attachments": attachments.options()["attachments"],
    "swarm_published": firewall.options()["published"],
    "swarm_progress": {"type": "bool"},
}
"""All variables of the inventory. The JSON Schema in docs/ is generated from them."""
ON_MANAGER = ("swarm_secrets", "swarm_configs", "swarm_registries", "swarm_services", "swarm_stacks")
"""Variables that only the manager uses which changes the swarm. With thousands of services, their check takes a second for each host."""
LISTS = {
    "local_networks": ("swarm_local_networks", "swarm_host_local_networks"),
    "absent_secrets": ("swarm_secrets",),
    "absent_configs": ("swarm_configs",),
    "firewall": ("swarm_published",),
}
"""The variables with the entries of a plan, if there is not one with the name of the plan."""
ENTRY = re.compile(r"\w+\[(\d+)\](?: \(([^)]+)\))?")
"""The beginning of a message about an entry of a list: "networks[1] (back): ..."."""


def check_variables(variables: Mapping[str, Any], template: Callable[[Any], Any], manager: bool) -> tuple[dict[str, Any], list[Mistake]]:
    """The mistakes in the variables of a host, and the variables without them, so that everything else can still be planned.

    `template` evaluates templates. `manager` is true on the manager that changes the swarm.
    """
    groups = variables.get("groups") or {}
    mistakes = list(unknown_variables((name for name in variables if name not in groups), list(VARIABLES)))
    valid = dict(variables)
    for name, spec in VARIABLES.items():
        if name not in variables or (name in ON_MANAGER and not manager):
            continue
        try:
            value = template(variables[name])
            found = list(check_value(spec, value, (name,)))
        except AnsibleError as error:
            value, found = None, [Mistake((name,), f"Ansible cannot evaluate this variable. {sentence(str(error))}")]
        if found:
            mistakes += found
            places = {mistake.place for mistake in found}
            del valid[name]
            valid.update({} if (name,) in places else {name: without(value, places, (name,))})
    return valid, mistakes


def located(mistake: Mistake, variables: Mapping[str, Any]) -> str:
    """The message of a mistake, with the file and the line of the value."""
    return _file(variables, mistake.place) + str(mistake)


def locate(problem: str, plan: str, variables: Mapping[str, Any]) -> str:
    """A message about an entry of a list, with the file and the line of this entry. `plan` is the name of the plan that has the problem.

    The plan can have fewer entries than the variable. So the name of the entry counts, and its number only if it has none.
    """
    found = ENTRY.match(problem)
    lists = {name: variables.get(name) for name in LISTS.get(plan, (f"swarm_{plan}",))}
    entries = [((name, index), entry) for name, value in lists.items() if isinstance(value, list) for index, entry in enumerate(value)]
    if not found or not entries:
        return problem
    names = [entry.get("name") if isinstance(entry, Mapping) else None for _place, entry in entries]
    number = names.index(found[2]) if found[2] in names else min(int(found[1]), len(entries) - 1)
    return _file(variables, entries[number][0]) + problem


def _file(variables: Mapping[str, Any], place: Place) -> str:
    """The file and line where a value, or what contains it, is defined: "group_vars/all.yml:7: "."""
    value, origin = variables, None
    for part in place:
        try:
            value = value[part]
        except (KeyError, IndexError, TypeError):
            break
        origin = (Origin.get_tag(value) if HAS_ORIGIN else None) or origin
    if origin is None or not origin.path:
        return ""
    return f"{os.path.relpath(origin.path)}:{origin.line_num}: " if origin.line_num else f"{os.path.relpath(origin.path)}: "

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which hosts need their facts. The playbooks gather them only if a variable of the collection uses one."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError

from .._inventory.facts import FactUse, find_fact_use, has_facts
from .groups import Groups
from .local_hosts import local_python
from .site import OF_MANAGER
from .variables import Variables

OF_DEPLOY = ("file", "stack_options")


def fact_use(own: Variables, is_manager: bool) -> FactUse:
    """Return how the variables of a host use facts. Only managers read those of the whole swarm."""
    sources = [own.source(name) for name in own.defined() if is_manager or name not in OF_MANAGER]
    values = [own.raw[source] for source in sources if source]
    if not is_manager:
        return find_fact_use(values, own.raw, own.template)
    values += [own.raw[name] for name in OF_DEPLOY if name in own.raw and "stack" in own.raw]
    return find_fact_use(values, own.raw, own.template, stack_files(own))


def hosts_without_facts(own: Variables, groups: Groups, only_managers: bool, are_unread: bool = False) -> list[str]:
    """Return the hosts whose facts the run needs and lacks. `own` has the variables of a task.

    A host of the play gathers its own facts when it is read. Those that remain are outside of the play, or only others use their facts.
    If the hosts `are_unread`, the variables of each one count.
    """
    hostvars, host = own.raw["hostvars"], own.raw["inventory_hostname"]
    outside = [name for name in groups.hosts if name not in own.raw["ansible_play_hosts_all"]]
    # the playbook edge runs on hosts that are no nodes
    not_nodes = [name for name in own.raw["ansible_play_hosts"] if name not in groups.hosts]
    candidates = groups.managers if only_managers else (*groups.hosts, *not_nodes)
    uses = [fact_use(own, only_managers or host in groups.managers)]
    others = candidates if only_managers else (*outside, *not_nodes)
    for name in candidates if are_unread else others:
        # the managers have the same variables for the whole swarm
        is_manager = are_unread and name in groups.managers[:1]
        uses.append(fact_use(Variables(hostvars.raw_get(name), own.template), is_manager))
    if not any(use.used for use in uses):
        return []
    if any(use.of_other_hosts for use in uses):
        candidates = (*groups.hosts, *not_nodes)
    # a host that has failed in this play would only fail again
    available = {*outside, *own.raw["ansible_play_hosts"]}
    lacking = [name for name in candidates if name in available and not has_facts(hostvars.raw_get(name))]
    here = local_python(own)
    if not here:
        return lacking
    # with ansible-pull, the connection to another host ends on this one
    return [name for name in lacking if name == host or local_python(Variables(hostvars.raw_get(name), own.template)) != here]


def stack_files(own: Variables) -> list[str]:
    """Return the Compose files of all stacks. The other options stay as they are, since their templates can be slow.

    This works before the variables are parsed.
    """
    entries = evaluated(own, own.raw.get(own.source("stacks_list")))
    entries = [*entries] if isinstance(entries, list) else []
    if "stack" in own.raw:
        entries += [{"files": own.raw.get("file")}, own.raw.get("stack_options")]
    files: list[str] = []
    for entry in entries:
        options = evaluated(own, entry)
        given = evaluated(own, options.get("files")) if isinstance(options, Mapping) else None
        paths = given.split(",") if isinstance(given, str) else given
        if isinstance(paths, Sequence):
            files += [str(evaluated(own, path)) for path in paths]
    return files


def evaluated(own: Variables, value: Any) -> Any:
    """Return the result of a template, and any other value as it is. The plan reports a template that fails."""
    if isinstance(value, str):
        with suppress(AnsibleError):
            return own.template(value)
    return value

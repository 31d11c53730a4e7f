# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the swarm would refuse in a plan of services, or accept although no task could run."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ..._base.core.errors import at
from ..._base.core.item import STACK_LABEL, Item, owned
from ..._base.core.plan import Problem, Step
from ..._base.core.similar import similar_name
from ..._base.core.stack import stack_of
from ..._base.core.table import Difference
from ..._base.core.wording import list_names, value_text
from ..._networks.definitions.traits import Traits
from ..spec.check import conflicts
from ..spec.model import MONITOR, SECOND
from ..spec.ports import ranges, with_chosen
from ..spec.references import config_names, secret_names
from ..spec.suspended_ports import has_suspended_ports, mesh_ports
from .descriptions import tasks_text

SHOWN_NAMES = 10


def missing_objects(item: Item, existing: Mapping[str, Collection[str]] | None, planned: Mapping[str, frozenset[str]]) -> list[Problem]:
    """Networks, secrets and configs of the entry that the swarm lacks. `existing` has the names of each kind, if they are known."""
    references = {
        "network": [entry["name"] for entry in item.values.get("networks") or ()],
        "secret": sorted(secret_names(item.values)),
        "config": sorted(config_names(item.values)),
    }
    if "none" in references["network"]:
        return [Problem(item.where, "a service cannot use the network none", "use host, bridge or a network of the swarm")]
    if existing is None:
        return []
    return [
        _missing_object(item, kind, name, existing[kind])
        for kind, names in references.items()
        for name in names
        if name not in existing[kind] and name not in planned.get(f"{kind}s", ())
    ]


def _missing_object(item: Item, kind: str, name: str, existing: Collection[str]) -> Problem:
    similar = similar_name(name, existing)
    fix = "create it first"
    if similar:
        fix = f"use {similar}, or create {name} first"
    elif existing:
        fix = f"create it first, or use an existing {kind}: {list_names(sorted(existing), SHOWN_NAMES)}"
    return Problem(item.where, f"{kind} {name!r} does not exist in the swarm", fix, f"planned.{kind}s")


def missing_image(item: Item) -> list[Problem]:
    if item.values.get("image"):
        return []
    return [Problem(item.where, "the service does not exist yet, and the entry has no image", "set `image`")]


def immutable_options(item: Item, changes: Sequence[Difference], tasks: int) -> list[Problem]:
    impact = f". This stops its {tasks_text(tasks)} first" if tasks else ""
    fix = "set `recreate: true` to remove the service and create it again"
    if STACK_LABEL in (item.values.get("labels") or {}):
        fix = f"remove the service (`docker service rm {item.name}` on a manager), and run again"
    return [
        Problem(
            item.where,
            f"{change.option} is {value_text(change.found)} and cannot be changed to {value_text(change.requested)} on an existing service",
            fix + impact,
        )
        for change in changes
        if not change.mutable
    ]


def suspended_ports(item: Item) -> Problem:
    """Refuse the update of a service with suspended ports. An update would publish the ports before their network exists again."""
    reason = "its published ports are off, because a change of the ingress network was interrupted"
    return Problem(item.where, reason, "run the playbook `site` with `--tags ingress` to publish them again")


def missing_ingress(steps: Sequence[Step], services: Sequence[Item], networks: Mapping[str, Traits]) -> list[Problem]:
    """Return a problem for each step that Docker refuses without an ingress network. `site` creates one for suspended ports."""
    if any(network.ingress for network in networks.values()) or any(has_suspended_ports(item.document["Spec"]) for item in services):
        return []
    reason = "it publishes a port in the routing mesh, but the swarm has no ingress network"
    fix = "set `swarm_ingress`, such as `{subnet: 10.20.0.0/24}`, and run `site` (module ingress_network). Or use `mode: host`"
    return [Problem(step.item, reason, fix) for step in steps if mesh_ports(step.call.body.get("EndpointSpec"))]


def option_conflicts(present: Sequence[Item], after: Mapping[str, Item], before: Mapping[str, Item]) -> list[Problem]:
    """Return requested options that conflict with options which the service keeps. Conflicts that the service already has are ignored."""
    problems = []
    for item in present:
        known = conflicts(before[item.name].values) if item.name in before else ()
        for conflict in conflicts({**after[item.name].values, **item.values}):
            if conflict not in known:
                reason = f"{value_text(conflict.found)} conflicts with the other options of the service"
                problems.append(Problem(at(item.where, conflict.option), reason, f"use {conflict.expected}"))
    return problems


def ports_of_several_services(services: Mapping[str, Item], present: Sequence[Item]) -> list[Problem]:
    """Return ports that two services publish, at least one of them in ingress mode. The swarm refuses them."""
    publishers: dict[tuple[int, str], list[tuple[str, str]]] = {}
    for item in services.values():
        for port in with_chosen(item.values.get("publish") or (), item.document):
            if port.published:
                publishers.setdefault((port.published, port.protocol), []).append((item.name, port.mode))
    shared: dict[tuple[tuple[str, ...], str], list[int]] = {}
    for (number, protocol), entries in publishers.items():
        names = tuple(sorted({name for name, _mode in entries}))
        if len(names) > 1 and any(mode == "ingress" for _name, mode in entries):
            shared.setdefault((names, protocol), []).append(number)
    problems = []
    for (names, protocol), numbers in shared.items():
        noun = "port" if len(numbers) == 1 else "ports"
        reason = f"services {' and '.join(names)} publish the same {noun}"
        fix = _fix_for_shared_port([services[name] for name in names], present)
        problems.append(Problem(f"{noun} {ranges(numbers)}/{protocol}", reason, fix))
    return problems


def _fix_for_shared_port(publishers: Sequence[Item], present: Sequence[Item]) -> str:
    """Return the fix for services with the same port. One without an entry can have been renamed."""
    listed = {entry.name for entry in present}
    deployed_stacks = {(entry.values.get("labels") or {}).get(STACK_LABEL) for entry in present}
    for service in publishers:
        if service.name in listed:
            continue
        stack = stack_of(service.document)
        if stack in deployed_stacks:
            return (
                f"service {service.name} is no longer in the files of stack {stack}. "
                f"Remove it with `docker service rm {service.name}`, or use different ports"
            )
        if not stack and owned(service.document["Spec"].get("Labels") or {}):
            return f"use different ports. If {service.name} is an old name, remove it with `state: absent`"
    return "use different ports"


def monitor_problems(item: Item, wait_timeout: float | None, timeout_name: str) -> list[Problem]:
    """Refuse an entry whose monitor time is longer than the wait for its new tasks. `wait_timeout` is None if the run does not wait."""
    monitor = int(item.values.get("update_config.monitor") or 0)
    if wait_timeout is None or monitor < wait_timeout * SECOND:
        return []
    timeout = "swarm_wait_timeout, or the option wait_timeout of the module" if timeout_name == "wait_timeout" else timeout_name
    reason = f"Docker monitors new tasks for {MONITOR.show(monitor)} (update_config.monitor), but the run waits only {wait_timeout:g} s"
    return [Problem(item.where, reason, f"raise {timeout}")]

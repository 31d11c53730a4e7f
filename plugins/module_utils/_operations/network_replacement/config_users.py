# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stops and starts the services whose config-only network the hosts replace.

A node refuses to remove a config-only network while a task there uses it. A second network cannot have the same gateway, so the
services cannot move to a parallel one. They stop as for a cutover, after which any later deploy starts them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step, Verdict
from ..._base.core.table import Document
from ..._cluster.nodes.model import held_by_paused, node_name, paused
from ..._networks.definitions.model import SHORT_ID
from ..._networks.definitions.traits import networks_of
from ..._services.endpoints.stopped import IS_STOPPED, replicas_of, stopped, without_stops
from ..._services.jobs.running import ACTIVE_STATES
from ..._services.spec.model import is_job
from ..._services.spec.writes import write_service
from .model import Removals

DOWNTIME = "downtime: its tasks do not run until the hosts have the new network"


@dataclass(frozen=True)
class Config:
    """A config-only network with `replace`. `nodes` has the IDs of the nodes that replace it."""

    name: str
    replace: str
    nodes: Sequence[str] = ()


@dataclass(frozen=True)
class ConfigUsers:
    """The services on networks of the swarm with `config_from`, their tasks, and the standalone containers (`attachments`)."""

    configs: Mapping[str, str] = field(default_factory=dict)
    """The config-only network of each network, by its ID."""
    services: Sequence[Document] = ()
    tasks: Sequence[Document] = ()
    attachments: Sequence[Document] = ()
    nodes: Sequence[Item] = ()

    def tasks_of(self, service: Document) -> list[Document]:
        return [task for task in self.tasks if task.get("ServiceID") == service["ID"]]

    def uses(self, spec: Document, config: Config) -> bool:
        """Return whether a service or a task is on a network from a config-only network."""
        return any(self.configs.get(attachment["Target"]) == config.name for attachment in networks_of(spec))

    def holders(self, config: Config) -> list[Document]:
        """Return the services that keep a config-only network in use. A node can keep it for a task that has failed or completed, too."""
        tasks = [task for task in self.tasks if task.get("NodeID") in config.nodes and task["Status"]["State"] != "shutdown"]
        if config.replace != "rolling":
            tasks = [task for task in tasks if task["Status"]["State"] in ACTIVE_STATES]
        ids = {task["ServiceID"] for task in tasks}
        return [service for service in self.services if service["ID"] in ids and self.uses(service["Spec"], config)]


def name_of(service: Document) -> str:
    return str(service["Spec"]["Name"])


def _is_stopped(service: Document) -> bool:
    return IS_STOPPED in without_stops(service)


def plan_stop(configs: Sequence[Config], removals: Removals, current: ConfigUsers) -> Plan[ConfigUsers]:
    """Stop the services that are in the way. Those that the run removes need no consent."""
    problems = [problem for config in configs for problem in _problems(config, removals, current)]
    steps: dict[str, Step] = {}
    for config in configs:
        for service in current.holders(config):
            name, spec = name_of(service), service["Spec"]
            item, reason = f"service {name}", f"before config-only network {config.name} is replaced"
            if is_job(service):
                steps[name] = Step("remove", item, f"remove job {name} {reason}", Call("DELETE", f"/services/{service['ID']}"), name=name)
            elif not _is_stopped(service) and replicas_of(spec) != 0:
                call = write_service(service, stopped(spec), Verdict.UNKNOWN)
                steps[name] = Step("update", item, f"stop {item} {reason}", call, DOWNTIME, name=name)
    return Plan(current, current, () if problems else tuple(steps.values()), tuple(problems))


def _problems(config: Config, removals: Removals, current: ConfigUsers) -> list[Problem]:
    where, nodes = f"network {config.name}", {node.id: node for node in current.nodes}
    problems = []
    for task in current.attachments:
        if task.get("NodeID") in config.nodes and current.uses(task["Spec"], config):
            container = task["Spec"]["NetworkAttachmentSpec"]["ContainerID"][:SHORT_ID]
            reason = f"it is in use by container {container} on {node_name(nodes[task['NodeID']])}"
            problems.append(Problem(where, reason, f"Stop the container for this run: `docker stop {container}`"))
    for service in current.holders(config):
        if removals.includes(service):
            continue
        name = name_of(service)
        hosts = [
            nodes[task["NodeID"]]
            for task in current.tasks_of(service)
            if task["Status"]["State"] in ACTIVE_STATES and task["NodeID"] in nodes
        ]
        if is_job(service):
            problems.append(Problem(where, f"the tasks of job {name} keep it in use", "Set `state: absent` for the job in this run"))
        elif config.replace != "rolling":
            problems.append(Problem(where, f"it is in use by service {name}", "Set `replace: rolling` to stop its tasks for the change"))
        elif any(map(paused, hosts)):
            problems.append(held_by_paused(where, [(node_name(node), name) for node in hosts if paused(node)]))
    return problems


def plan_start(configs: Sequence[Config], removals: Removals, current: ConfigUsers, checking: bool) -> Plan[ConfigUsers]:
    """Start the stopped services, also those of an interrupted run. If `checking`, the plan before has not stopped any."""
    rolling = [config for config in configs if config.replace == "rolling"]
    planned = [service for config in rolling for service in current.holders(config) if checking and not is_job(service)]
    steps = []
    for service in current.services:
        is_due = service in planned or (_is_stopped(service) and any(current.uses(service["Spec"], config) for config in rolling))
        if is_due and not removals.includes(service):
            item, call = f"service {name_of(service)}", write_service(service, without_stops(service)["Spec"], Verdict.KNOWN_SPEC)
            steps.append(Step("update", item, f"start {item} again", call, name=name_of(service)))
    return Plan(current, current, tuple(steps))

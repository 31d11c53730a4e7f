# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the ports that do not answer, and the causes that a manager can see."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._networks.connectivity.untested_ports import LABEL, tested_ports
from ..http_checks.answers import Answer, port_subject
from ..http_checks.read import read_swarm
from ..http_checks.read_causes import read_causes
from ..http_checks.silent_ports import SilentPort, judge_port, port_of_task
from ..http_checks.targets import MAX_PORTS, Swarm, running_tasks
from ..spec.dead_ports import dead_ports
from ..spec.local_data import label_entries, written_data


def find_silent_ports(engine: Engine, swarm: Swarm, answers: Sequence[Answer], seconds: float, start_seconds: float) -> list[SilentPort]:
    """Return the ports among the answers that fail. One with a container and without a cause is left to the node of this container."""
    services = {service["Spec"]["Name"]: service for service in swarm.services}
    by_port: dict[str, list[Answer]] = {}
    for answer in answers:
        if answer.service in services and not answer.is_check:
            by_port.setdefault(answer.name, []).append(answer)
    silent = [port for own in by_port.values() for port in judge_port(swarm, services[own[0].service], own)]
    networks = [*engine.get("/networks"), *_predefined_networks(swarm)] if silent else []
    known, local = [], []
    for port in silent:
        ruled = _with_spec(port, services[port.service]["Spec"], networks)
        if ruled.container and ruled.node_id == swarm.manager_id:
            local.append(ruled)
        else:
            known.append(ruled)
    return [*known, *(replace(port, container="") for port in read_causes(engine, local, seconds, start_seconds))]


def ports_to_explain(engine: Engine, service: Document) -> list[SilentPort]:
    """Return the tested ports of a service with one of its tasks, if possible on this manager."""
    swarm = read_swarm(engine, [service])
    task = max(running_tasks(swarm, service), key=lambda task: task["NodeID"] == swarm.manager_id, default={})
    subjects = [port_subject(service["Spec"]["Name"], port) for port in tested_ports(service)[:MAX_PORTS]]
    return [port for subject in subjects if (port := port_of_task(subject, service, task)).container]


def _predefined_networks(swarm: Swarm) -> list[Document]:
    """Return the networks host and bridge with the IDs that the specs have for them. Only the tasks show these."""
    attachments = [attachment for tasks in swarm.tasks.values() for task in tasks for attachment in task.get("NetworksAttachments") or ()]
    names = {attachment["Network"]["ID"]: attachment["Network"]["Spec"]["Name"] for attachment in attachments}
    return [{"Id": identity, "Name": name, "Driver": name} for identity, name in names.items() if name in ("host", "bridge")]


def _with_spec(port: SilentPort, spec: Document, networks: Sequence[Document]) -> SilentPort:
    """Return the port with what its advice depends on, and with its cause if it can never work."""
    port = replace(port, untested=",".join(label_entries(spec, LABEL)), data=[str(data) for data in written_data(spec)])
    for dead in dead_ports(spec, networks):
        if (dead.port.protocol, dead.port.target, dead.port.published or 0) == ("tcp", port.target_port, port.published_port):
            return replace(port, container="", cause=dead.reason, fix=dead.fix, may_be_starting=False)
    return port

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports of a release that do not answer, with their causes.

The comparison judges what has answered before. These ports are new, or were dead already.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._networks.connectivity.programs import Sockets, why_closed
from ..._networks.connectivity.untested_ports import tcp_endpoints
from .answers import BLOCKED, FAILED, PASSED, UNSENT, Answer
from .targets import Swarm, failing_task

ANSWER_SECONDS = 10.0
"""How long the ports of a release get to answer, all together."""


@dataclass(frozen=True)
class SilentPort:
    """A port that has not answered on all nodes. Only the node of the `container` can read what its program listens on."""

    name: str
    service: str
    target_port: int
    is_host_mode: bool = False
    state: str = UNSENT
    """FAILED if a request has reached a node, BLOCKED if none has, and UNSENT if the manager may not ask."""
    symptom: str = ""
    answers_elsewhere: bool = False
    node_id: str = ""
    container: str = ""
    mesh_addresses: Sequence[str] = ()
    cause: str = ""
    fix: str = ""

    @property
    def is_dead(self) -> bool:
        """Whether it is certain that clients fail. A firewall can block only the manager."""
        return self.state == FAILED or bool(self.cause)

    @property
    def line(self) -> str:
        """The port for the user; "" if nothing is known against it."""
        if self.cause:
            return f"{self.name} does not answer: {self.cause}. {self.fix}."
        if self.state == FAILED:
            fix = "If its program is still starting, test it later with the playbook verify. Otherwise, run doctor"
            return f"{self.name} does not answer {self.symptom}. {fix}."
        if self.state == BLOCKED:
            return f"{self.name} does not answer the manager {self.symptom}. Unless a firewall is meant to block it, run doctor."
        return ""

    def with_sockets(self, sockets: Sockets | None) -> SilentPort:
        """Return the port with the cause that the sockets of its container show. They are None if they are not known."""
        if sockets is None:
            return self
        closed = why_closed(f"{self.target_port}/tcp", sockets, self.mesh_addresses, self.is_host_mode)
        return replace(self, cause=closed.cause, fix=closed.fix) if closed else self


def read_silent_ports(documents: Iterable[Document]) -> list[SilentPort]:
    """Read the ports in the result of a module."""
    return [SilentPort(**document) for document in documents]


def port_of_task(subject: Answer, service: Document, task: Document) -> SilentPort:
    """Return a port of a service with the task whose sockets can explain it."""
    addresses = []
    for attachment in task.get("NetworksAttachments") or ():
        if dig(attachment, ("Network", "Spec", "Ingress")):
            addresses += [address.partition("/")[0] for address in attachment.get("Addresses") or ()]
    numbers = (subject.published_port, subject.target_port)
    modes = {port.get("PublishMode") for port in tcp_endpoints(service) if (port.get("PublishedPort") or 0, port["TargetPort"]) == numbers}
    return SilentPort(
        subject.name,
        subject.service,
        subject.target_port,
        is_host_mode="host" in modes,
        node_id=task.get("NodeID", ""),
        container=dig(task, ("Status", "ContainerStatus", "ContainerID")) or "",
        mesh_addresses=addresses,
    )


def silent_port(swarm: Swarm, service: Document, answers: Sequence[Answer]) -> SilentPort | None:
    """Judge the answers of one port on all nodes. None if it answers, or is not meant to."""
    states = {answer.state for answer in answers}
    state = next((state for state in (FAILED, BLOCKED, PASSED, UNSENT) if state in states), PASSED)
    if state == PASSED:
        return None
    failing = [answer for answer in answers if answer.state == state]
    nodes = sorted({answer.node for answer in failing} - {""})
    symptom = f"on {list_names(nodes)} ({failing[0].detail})" if nodes else f"({failing[0].detail})"
    port = port_of_task(failing[0], service, failing_task(swarm, service, failing))
    return replace(port, state=state, symptom=symptom, answers_elsewhere=PASSED in states)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports of a release that do not answer, with their causes.

The comparison judges what has answered before. These ports are new, or have a new target port.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._networks.connectivity.programs import NO_PORT, Sockets, why_closed
from ..._networks.connectivity.results import REFUSED
from ..._networks.connectivity.untested_ports import LABEL, tcp_endpoints
from .answers import BLOCKED, FAILED, PASSED, UNSENT, Answer
from .targets import MAX_REPEATS, Swarm, failing_task, running_tasks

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
    may_be_starting: bool = True
    is_refused: bool = False
    """Whether each node has refused the connection."""
    listens: bool = False
    """Whether the program has a socket on the target port that clients can reach."""
    task: str = ""
    """If only some connections fail, the port is there once for each task, and this is its name."""
    published_port: int = 0
    untested: str = ""
    """The value that the label for untested ports has now."""
    owner: str = ""
    """Such as "service web"."""
    other_port_answers: bool = False
    data: Sequence[str] = ()
    """The mounts to which the service writes."""
    is_rolled_back: bool = False

    @property
    def is_dead(self) -> bool:
        """Whether clients surely fail. A firewall can block only the manager, and of several tasks, only the sockets name one."""
        return bool(self.cause) or (self.state == FAILED and not self.task)

    @property
    def listens_nowhere(self) -> bool:
        """Whether the program has no socket at all, as during a migration or the first start of a database."""
        return self.cause == NO_PORT.cause

    @property
    def can_be_unused(self) -> bool:
        """Whether the program can be healthy: it serves another port, or rejects only the test."""
        return self.is_dead and (self.other_port_answers or (self.listens and self.is_refused))

    @property
    def line(self) -> str:
        """The port for the user; "" if nothing is known against it."""
        name = self.name if self.published_port else f"target {self.name}"
        if self.is_rolled_back and self.may_be_starting and self.fix in ("", NO_PORT.fix) and self.is_dead:
            problem = f": {self.cause}" if self.cause else f" {self.symptom}"
            return f"{name} does not answer{problem}. The rollback stops the program, even if it is only starting."
        if self.cause:
            place = f" in task {self.task}" if self.task else ""
            return f"{name} does not answer{place}: {self.cause}. {self.fix}."
        if self.state == FAILED:
            fix = "If its program is still starting, wait, and test it with the playbook verify. Otherwise, run doctor"
            return f"{name} does not answer {self.symptom}. {fix}."
        if self.state == BLOCKED:
            return f"{name} does not answer the manager {self.symptom}. Unless a firewall is meant to block it, run doctor."
        return ""

    def with_sockets(self, sockets: Sockets | None) -> SilentPort:
        """Return the port with the cause that the sockets of its container show. They are None if they are not known."""
        if sockets is None:
            return self
        closed = why_closed(f"{self.target_port}/tcp", sockets, self.mesh_addresses, self.is_host_mode, self.is_refused)
        if closed is None:
            return replace(self, listens=True, may_be_starting=False)
        return replace(self, cause=closed.cause, fix=closed.fix, may_be_starting=closed.may_be_starting)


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
        published_port=subject.published_port,
        owner=f"service {subject.service}",
    )


def judge_port(swarm: Swarm, service: Document, answers: Sequence[Answer]) -> list[SilentPort]:
    """Judge the answers of one port on all nodes. Nothing if it answers, or is not meant to."""
    states = {answer.state for answer in answers}
    partial = [answer for answer in answers if answer.is_partial]
    if partial and FAILED not in states:
        tasks = {_task_name(swarm, service, task): task for task in running_tasks(swarm, service)[:MAX_REPEATS]}
        ports = [replace(port_of_task(partial[0], service, task), task=name) for name, task in tasks.items()]
        return [replace(port, state=FAILED, symptom=f"each connection {_symptom(partial)}", answers_elsewhere=True) for port in ports]
    state = next((state for state in (FAILED, BLOCKED, PASSED, UNSENT) if state in states), PASSED)
    if state == PASSED:
        return []
    failing = [answer for answer in answers if answer.state == state]
    is_refused = PASSED not in states and all(answer.detail == REFUSED for answer in failing)
    silent = port_of_task(failing[0], service, failing_task(swarm, service, failing))
    return [replace(silent, state=state, symptom=_symptom(failing), answers_elsewhere=PASSED in states, is_refused=is_refused)]


def _symptom(failing: Sequence[Answer]) -> str:
    nodes = sorted({answer.node for answer in failing} - {""})
    return f"on {list_names(nodes)} ({failing[0].detail})" if nodes else f"({failing[0].detail})"


def _task_name(swarm: Swarm, service: Document, task: Document) -> str:
    slot = f".{task['Slot']}" if task.get("Slot") else ""
    return f"{service['Spec']['Name']}{slot} on {swarm.nodes[task['NodeID']].name}"


def with_rollback(ports: Iterable[SilentPort], services: Collection[str]) -> list[SilentPort]:
    """Return the ports of a run that rolls back these services."""
    return [replace(port, is_rolled_back=port.service in services) for port in ports]


def silent_lines(ports: Sequence[SilentPort]) -> list[str]:
    """Return one line for each port that is worth one."""
    explained = {port.name for port in ports if port.cause}
    shown = [port for port in ports if port.line and (port.cause or port.name not in explained)]
    return sorted({" ".join([port.line, *_notes(port, shown)]) for port in shown})


def _notes(port: SilentPort, ports: Sequence[SilentPort]) -> Iterator[str]:
    """Yield what follows the fix of a port. One value of the label covers all such `ports` of its owner."""
    if port.can_be_unused:
        numbers = sorted({each.published_port or each.target_port for each in ports if each.owner == port.owner and each.can_be_unused})
        value = ",".join(filter(None, [port.untested, *map(str, numbers)]))
        yield f'If the port is not meant to answer the test, give {port.owner} the label {LABEL}: "{value}".'
    elif port.data and port.is_dead and not port.listens and port.is_rolled_back:
        yield f"Check {list_names(port.data)}, which can hold an incomplete migration."
    # some databases listen on 127.0.0.1 during their initialization
    elif port.data and port.is_dead and not port.listens:
        yield f"A change restarts the program, so let it complete its first start, or {list_names(port.data)} can stay incomplete."

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The answers of ports and checks, and the rules that say when they have passed, and which of them are worse than before.

An answer also shows how long the certificate that its check has seen is still valid.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby

from ..._base.core.table import Document, Json

PASSED = "passed"
FAILED = "failed"
BLOCKED = "blocked"
"""The connection has not reached another node. A firewall between the nodes can be the reason."""
DOWN = "down"
"""The node is down."""
STOPPED = "stopped"
"""The service does not exist, is not meant to run, or offers no way to the port."""
UNSENT = "unsent"
"""The request cannot be sent from here."""

CONTROLLER = "the controller"
SHOWN_NODES = 5
SHOWN_LINES = 10
PASSES_AFTER_OUTAGE = 3
DAY = 86400
FEW_DAYS = 14
"""Clients of Let's Encrypt renew a certificate when a third of its lifetime is left, so no working renewal reaches this."""
SHORT_SHARE = 0.2
"""The same for certificates that last only some days or weeks."""


@dataclass(frozen=True)
class Answer:
    """What a port or a check has answered on one node. It contains no header and no body."""

    name: str
    service: str = ""
    node: str = ""
    """The name of the node. It is empty if the answer is about the whole service."""
    state: str = UNSENT
    detail: str = ""
    seconds: float = 0.0
    node_id: str = ""
    sender: str = ""
    """The ID of the node that has sent the request."""
    is_check: bool = True
    published_port: int = 0
    target_port: int = 0
    """Only the test of a port has these two."""
    valid_for: float | None = None
    """With HTTPS, the seconds until the certificate of the server expires."""
    lifetime: float = 0.0
    is_partial: bool = False
    """Whether only some of several requests have passed. The `detail` is that of a failed one."""

    @property
    def has_failures(self) -> bool:
        """Whether a request was sent in vain."""
        return self.state in (FAILED, BLOCKED) or self.is_partial


def port_subject(service: str, port: Document) -> Answer:
    """Return the answer of a port that is not tested yet."""
    published, target = port.get("PublishedPort") or 0, port["TargetPort"]
    name = f"port {published or target}/tcp of service {service}"
    return Answer(name, service, is_check=False, published_port=published, target_port=target)


def read_answers(documents: Iterable[Document]) -> list[Answer]:
    """Read the answers in the result of a module."""
    return [Answer(**document) for document in documents]


def show_answers(answers: Iterable[Answer]) -> list[Json]:
    """Return the answers as JSON."""
    return [dict(vars(answer)) for answer in answers]


class Baseline:
    """The answers before a change."""

    def __init__(self, answers: Iterable[Answer]) -> None:
        self._on_node: dict[tuple[str, str], Answer] = {}
        self._states: dict[str, set[str]] = {}
        self.answered: set[str] = set()
        """The services of which a port or a check has passed."""
        self._published: set[tuple[int, str]] = set()
        self._targets: set[tuple[int, str]] = set()
        self._partial: set[str] = set()
        self._target_of: dict[str, int] = {}
        for answer in answers:
            self._target_of[answer.name] = answer.target_port
            if answer.is_partial:
                self._partial.add(answer.service or answer.name)
            if answer.state == PASSED:
                self.answered.add(answer.service)
            if answer.state == PASSED and answer.published_port:
                self._published.update({(answer.published_port, answer.node), (answer.published_port, "")})
                self._targets.add((answer.target_port, answer.service))
            self._states.setdefault(answer.name, set()).add(answer.state)
            for place in ((answer.name, answer.node_id), (answer.name, answer.node)):
                # of several tasks on a node, one that fails counts
                if place not in self._on_node or answer.state != PASSED:
                    self._on_node[place] = answer

    def _earlier(self, answer: Answer) -> Answer | None:
        """Return the earlier answer on the same node. One that has joined again has only kept its name."""
        return self._on_node.get((answer.name, answer.node_id)) or self._on_node.get((answer.name, answer.node))

    def takes_over(self, answer: Answer) -> bool:
        """Return whether a new port continues one that has passed: with another service behind it, or under another number."""
        if answer.name in self._states:
            return False
        return (answer.published_port, answer.node) in self._published or (answer.target_port, answer.service) in self._targets

    def has_new_target(self, answer: Answer) -> bool:
        """Return whether a port leads to another target port than before. It is then tested as a new one."""
        return self._target_of.get(answer.name, answer.target_port) != answer.target_port

    def must_pass(self, answer: Answer) -> bool:
        """Return whether the port or check of an answer must pass on its node after the change."""
        if self.has_new_target(answer):
            return False
        states = self._states.get(answer.name, set())
        if states <= {STOPPED}:
            # a new check says what the user expects, but a program need not listen on a new port
            return answer.is_check or self.takes_over(answer)
        earlier = self._earlier(answer)
        if earlier is None:
            # a task has moved, or a node has joined
            return PASSED in states
        return earlier.state == PASSED

    def was_partial(self, answer: Answer) -> bool:
        """Return whether a request could fail before the change, too, because it met a bad task among good ones."""
        return (answer.service or answer.name) in self._partial

    def is_unreachable(self, answer: Answer) -> bool:
        """Return whether the request did not reach this node before, although it reached others. It would only cost another timeout."""
        earlier = self._earlier(answer)
        if earlier is None or earlier.state != BLOCKED or earlier.sender != answer.sender:
            return False
        return not self._states[answer.name].isdisjoint((PASSED, FAILED))

    def is_unproved(self, answer: Answer) -> bool:
        """Return whether a port is new, and a request can show why it does not answer.

        One that was dead before can be unused, and a firewall can be meant to block the manager.
        """
        if answer.is_check or self.must_pass(answer):
            return False
        if self.has_new_target(answer):
            return True
        earlier = self._earlier(answer)
        is_known = not self._states.get(answer.name, set()).isdisjoint((PASSED, FAILED))
        return not is_known and (earlier is None or earlier.state not in (BLOCKED, UNSENT))

    def is_worse(self, answer: Answer) -> bool:
        """Return whether an answer after the change fails the run."""
        if not self.must_pass(answer):
            return False
        earlier = self._earlier(answer)
        if answer.state == DOWN:
            return earlier is not None
        if answer.state == BLOCKED:
            # only an answer to another node shows that no firewall has blocked it all along
            return earlier is not None and earlier.sender != earlier.node_id
        return answer.state == FAILED


def describe(answers: Iterable[Answer]) -> list[str]:
    """Describe the answers that did not pass. Nodes with the same answer share one line."""
    grouped: dict[tuple[str, str, str], set[str]] = {}
    for answer in answers:
        verb = "is not tested" if answer.state in (UNSENT, STOPPED) else "fails"
        if answer.is_partial:
            verb = "fails for some connections"
        grouped.setdefault((answer.name, verb, answer.detail), set()).add(answer.node)
    lines = []
    for (name, verb, detail), node_names in sorted(grouped.items()):
        nodes = _shortened(sorted(node_names - {""}), SHOWN_NODES)
        place = f" on {', '.join(nodes)}" if nodes else ""
        lines.append(f"{name} {verb}{place} ({detail})")
    return _shortened(lines, SHOWN_LINES)


def _shortened(texts: list[str], limit: int) -> list[str]:
    if len(texts) <= limit:
        return texts
    return [*texts[:limit], f"and {len(texts) - limit} more"]


def still_failing(answers: Iterable[Answer]) -> list[str]:
    """Describe the answers after a change that fail, but are not worse than before."""
    failing = [answer for answer in answers if answer.state == FAILED]
    return [f"{line}. It did not pass before this run either." for line in describe(failing)]


def has_passed(rounds: Sequence[bool]) -> bool:
    """Return whether a check has passed, from the result of each round so far.

    One pass is enough if the check never failed. Each series of failures demands more passes in a row, so that a check that fails
    now and then does not pass by chance during a long wait.
    """
    outages = sum(1 for passed, _series in groupby(rounds) if not passed)
    needed = max(1, PASSES_AFTER_OUTAGE * outages)
    return len(rounds) >= needed and all(rounds[-needed:])


def first_to_expire(answers: Iterable[Answer]) -> dict[str, Answer]:
    """Return the answer with the shortest certificate for each check that has seen one, by its name."""
    with_certificate = [answer for answer in answers if answer.valid_for is not None]
    longest_first = sorted(with_certificate, key=lambda answer: -(answer.valid_for or 0))
    return {answer.name: answer for answer in longest_first}


def expires_soon(answer: Answer) -> bool:
    """Return whether the certificate of an answer should have been renewed by now."""
    return answer.valid_for is not None and answer.valid_for < min(FEW_DAYS * DAY, answer.lifetime * SHORT_SHARE)


def time_left(answer: Answer) -> str:
    """Describe the validity of a certificate, such as "has 12 days left"."""
    seconds = answer.valid_for or 0
    days = int(abs(seconds) // DAY)
    span = {0: "less than a day", 1: "1 day"}.get(days, f"{days} days")
    return f"has {span} left" if seconds > 0 else f"expired {span} ago"

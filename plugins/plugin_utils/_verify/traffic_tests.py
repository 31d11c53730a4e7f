# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A traffic test is traffic that must not arrive, with positive controls: other traffic that shows that both of its ends work."""

import ipaddress
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from ...module_utils._networks.connectivity.attempts import Attempt, Outcome
from ...module_utils._networks.connectivity.model import Result

type Outcomes = Mapping[str, Mapping[str, Mapping[str, Any]]]
"""What each host has returned, by the key of the attempt."""


class Control(NamedTuple):
    """An attempt on a host that must arrive. `text` says what it shows."""

    host: str
    attempt: Attempt
    text: str


@dataclass(frozen=True)
class TrafficTest:
    """None of the `attempts` on the `host` may arrive, unless they are required: then all must.

    `problem` and `fix` are the message of a failure. If the host sends from an address in `allowed`, the test does not apply.
    If Docker itself is `known` to let the traffic through, this text replaces the failure.
    """

    test: str
    subject: str
    host: str
    origin: str
    to: str
    attempts: tuple[Attempt, ...]
    controls: tuple[Control, ...]
    problem: str
    fix: str
    allowed: tuple[str, ...] = ()
    known: str = ""


def attempts_by_host(traffic_tests: Iterable[TrafficTest]) -> dict[str, list[Attempt]]:
    """Return what each host must send, each attempt once."""
    found: dict[str, dict[Attempt, None]] = {}
    for planned in traffic_tests:
        found.setdefault(planned.host, {}).update(dict.fromkeys(planned.attempts))
        for control in planned.controls:
            found.setdefault(control.host, {})[control.attempt] = None
    return {host: list(attempts) for host, attempts in found.items()}


def judge(planned: TrafficTest, outcomes: Outcomes) -> dict[str, Any]:
    """Return the result of a test. Traffic that arrives is a failure with or without controls. Without them, silence is not tested."""

    def outcome(host: str, attempt: Attempt) -> Outcome:
        found = outcomes.get(host, {}).get(attempt.key)
        return Outcome(**found) if found else Outcome(None, f"{host} has not sent it")

    def result(ok: bool, detail: str, skipped: bool = False, control: str = "") -> dict[str, Any]:
        return {**Result(planned.test, planned.subject, planned.origin, planned.to, ok, detail, skipped).shown(), "control": control}

    sent = [(attempt, outcome(planned.host, attempt)) for attempt in planned.attempts]
    controls = [(control, outcome(control.host, control.attempt)) for control in planned.controls]
    sources = [seen.source for _attempt, seen in sent] + [seen.source for control, seen in controls if control.host == planned.host]
    allowed = next((source for source in sources if source and _is_in(source, planned.allowed)), "")
    if allowed:
        return result(True, f"the inventory allows {planned.origin} ({allowed})", skipped=True)
    wrong = [(attempt, seen) for attempt, seen in sent if seen.reached is not None and seen.reached != attempt.required]
    if wrong and planned.known:
        return result(True, planned.known, skipped=True)
    if wrong:
        return result(False, f"{planned.problem} ({_listed(wrong)}). {planned.fix}")
    unknown = [(attempt, seen) for attempt, seen in sent if seen.reached is None]
    silent = [(control.attempt, seen) for control, seen in controls if not seen.reached]
    if unknown or silent:
        reason = _listed(unknown[:1]) if unknown else f"the positive control has failed ({_listed(silent[:1])})"
        return result(True, f"from {planned.origin} to {planned.to}: {reason}", skipped=True)
    return result(True, _listed(sent), control="; ".join(control.text for control in planned.controls))


def _listed(found: Iterable[tuple[Attempt, Outcome]]) -> str:
    return "; ".join(f"{attempt}: {outcome.detail}" for attempt, outcome in found)


def _is_in(address: str, subnets: Iterable[str]) -> bool:
    return any(ipaddress.ip_address(address.partition("%")[0]) in ipaddress.ip_network(subnet, strict=False) for subnet in subnets)

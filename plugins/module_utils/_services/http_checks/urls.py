# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides which URLs a run asks, and which services answer for them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from .answers import CONTROLLER, STOPPED, Answer
from .check_results import CheckRequest, CheckResults
from .model import Check
from .rounds import PASSES_AFTER_OUTAGE
from .targets import Target


def url_targets(checks: Mapping[str, Check], request: CheckRequest, now: CheckResults) -> list[Target]:
    """Return the requests for URLs. One that names its stack or service follows the rules for a check of that service."""
    foreign = request.of_other_runs(now)
    targets = []
    for name, check in checks.items():
        answer = Answer(name, node=CONTROLLER)
        # a proxy can have several servers, and the test after a run can demand so many passes
        target = Target(answer, check.host, check.port, repeats=PASSES_AFTER_OUTAGE)
        if not check.owner or now.stacks is None:
            targets.append(target)
            continue
        owners = check.owners(now.stacks)
        if owners & foreign or (request.only_services is not None and owners.isdisjoint(request.only_services)):
            continue
        if owners.difference(now.stopped):
            targets.append(target)
        else:
            detail = f"{check.owner} has 0 replicas" if owners else f"the swarm has no {check.owner}"
            targets.append(Target(replace(answer, state=STOPPED, detail=detail)))
    return targets


def with_owners(answers: Iterable[Answer], urls: Mapping[str, Check], stacks: Mapping[str, str]) -> list[Answer]:
    """Return the answers of checks, each with its service. That of a URL is there once for each service that it names."""
    owned = []
    for answer in answers:
        if answer.name in urls:
            owned += [replace(answer, service=service) for service in sorted(urls[answer.name].owners(stacks))]
        elif answer.is_check:
            owned.append(answer)
    return owned

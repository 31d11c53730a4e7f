# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the ports of a release that the baseline does not cover, and decides whether a dead one fails the run."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.http_checks.answers import FAILED
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults
from ....module_utils._services.http_checks.silent_ports import ANSWER_SECONDS, SilentPort, silent_lines
from ....module_utils._services.rollout.failures import seconds_to_fail
from ..._model.run import Run
from .answers import defined_services, requires_answer


def with_released_ports(run: Run, request: CheckRequest) -> CheckRequest:
    """Return the request of the comparison at the end of a release."""
    return replace(request, answer_seconds=ANSWER_SECONDS, requires_answer=requires_answer(run))


def with_started_ports(request: CheckRequest) -> CheckRequest:
    """Return the request of a run that deploys nothing. It names the dead ports of the services that it has started, and never fails."""
    return replace(request, answer_seconds=ANSWER_SECONDS, only_started=True)


def failing_ports(request: CheckRequest, ports: Iterable[SilentPort]) -> list[SilentPort]:
    """Return the ports that fail the run."""
    return [port for port in ports if request.requires_answer and port.is_dead]


def check_other_clients(request: CheckRequest, overruled: Collection[str]) -> None:
    """Raise SwarmError if another client has changed a service whose required port had not answered yet."""
    if request.requires_answer and overruled:
        names = list_names(sorted(overruled))
        raise SwarmError(f"Another client has changed or removed {names} while the run waited for a port. That change stays. Run again.")


def seconds_to_answer(run: Run, request: CheckRequest, ports: Iterable[SilentPort]) -> float:
    """Return how long these ports get before they fail the run: as long as the checks of their services."""
    timeouts = {service["name"]: service.get("failure_timeout") for service in defined_services(run)}
    return max(seconds_to_fail(timeouts.get(port.service)) or request.seconds for port in ports)


def broken_services(before: CheckResults, ports: Iterable[SilentPort]) -> set[str]:
    """Return the services to which `on_failure` applies. The earlier release is no help if the port was dead there, too."""
    was_dead = {answer.name for answer in before.answers if answer.state == FAILED and answer.service not in before.unverified}
    return {port.service for port in ports if not port.answers_elsewhere and port.name not in was_dead}


def failure_message(ports: Sequence[SilentPort]) -> str:
    """Return the message of a run that fails because of these ports."""
    advice = ["swarm_require_answer fails the run for this."]
    starting = [port for port in ports if port.may_be_starting]
    if any(not port.is_rolled_back for port in starting):
        advice.append("If a program is still starting, wait, and run again without a change.")
    if starting:
        advice.append("For a longer wait, raise failure_timeout in the entry of its service or stack.")
    if any(not port.has_health_check and not port.other_port_answers for port in starting):
        advice.append("Runs also wait for a health check with a long start_period, but adding one restarts the tasks.")
    return "\n".join([*silent_lines(ports), " ".join(advice)])

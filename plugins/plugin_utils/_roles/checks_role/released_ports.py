# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the ports of a release that the baseline does not cover, and decides whether a dead one fails the run."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.http_checks.answers import FAILED, UNSENT
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults
from ....module_utils._services.http_checks.silent_ports import ANSWER_SECONDS, SilentPort, silent_lines
from ....module_utils._services.progress.failures import seconds_to_fail
from ..._model.run import Run
from .answers import defined_services, requires_answer, settings, worse_answers


def with_released_ports(run: Run, request: CheckRequest) -> CheckRequest:
    """Return the request of the comparison at the end of a release."""
    return replace(request, answer_seconds=ANSWER_SECONDS, requires_answer=requires_answer(run))


def with_started_ports(request: CheckRequest) -> CheckRequest:
    """Return the request of a run that deploys nothing. It names the dead ports of the services that it has started, and never fails."""
    return replace(request, answer_seconds=ANSWER_SECONDS, only_started=True)


def check_other_clients(request: CheckRequest, overruled: Collection[str]) -> None:
    """Raise SwarmError if another client has changed a service whose required port had not answered yet."""
    if request.requires_answer and overruled:
        names = list_names(sorted(overruled))
        raise SwarmError(f"Another client has changed or removed {names} while the run waited for a port. That change stays. Run again.")


def longer_wait(run: Run, request: CheckRequest, dead: Sequence[SilentPort], elapsed: float | None) -> tuple[CheckRequest, str]:
    """Return the request that gives the `dead` ports the rest of their time, and the line that announces it; "" if no time is left.

    A port gets as long as the checks of its service. If the comparison has `elapsed` seconds, a program that listens nowhere gets longer.
    """
    timeouts = {service["name"]: service.get("failure_timeout") for service in defined_services(run)}
    limit = max(seconds_to_fail(timeouts.get(port.service)) or request.seconds for port in dead)
    rest = max(limit - request.answer_seconds, 0)
    starting = [port for port in dead if port.listens_nowhere]
    to_start = 0.0
    if starting and elapsed is not None:
        to_start = max(_seconds_to_start(run, starting) - max(elapsed, limit), 0)
    # the manager has already waited for the ports that it can reach
    is_awaited = request.remote_check and all(port.state != UNSENT for port in dead)
    seconds = to_start + (0 if is_awaited else rest)
    line = f"No answer from {list_names([port.name for port in dead])}. Waiting for up to {seconds:.0f} s more." if seconds else ""
    return replace(request, answer_seconds=rest or request.answer_seconds, start_seconds=to_start), line


def _seconds_to_start(run: Run, ports: Iterable[SilentPort]) -> float:
    """Return how long a program gets that listens on no port yet: the whole timeout of its role."""
    lone = {service["name"] for service in settings(run).services_list}
    roles = {"services" if port.service in lone else "stacks" for port in ports}
    return max(float(settings(run).value(f"{role}_wait_timeout")) for role in roles)


def still_silent(before: CheckResults, ports: Sequence[SilentPort], now: CheckResults) -> Sequence[SilentPort]:
    """Return the ports without those that answer `now`. The manager asks no new port while another one is worse than before."""
    if worse_answers(before, now.answers):
        return ports
    silent = {port.name for port in now.all_silent_ports}
    return [port for port in ports if port.name in silent or not port.listens]


def broken_services(before: CheckResults, ports: Iterable[SilentPort]) -> set[str]:
    """Return the services to which `on_failure` applies.

    The earlier release is no help if the port was dead there, too. A program that listens nowhere can be in its first start.
    """
    was_dead = {answer.name for answer in before.answers if answer.state == FAILED and answer.service not in before.unverified}
    return {port.service for port in ports if not (port.answers_elsewhere or port.name in was_dead or port.listens_nowhere)}


def failure_message(ports: Sequence[SilentPort]) -> str:
    """Return the message of a run that fails because of these ports."""
    advice = []
    starting = [port for port in ports if port.may_be_starting]
    if any(not port.is_rolled_back for port in starting):
        advice.append("If a program is still starting, wait, and run again without a change.")
    if any(port.listens_nowhere for port in starting):
        advice.append("For a longer wait, raise swarm_wait_timeout.")
    elif starting:
        advice.append("For a longer wait, raise failure_timeout in the entry of its service or stack.")
    return "\n".join([*silent_lines(ports), " ".join(advice)]).strip()

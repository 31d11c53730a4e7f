# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends one round of requests: to the services through a module, and to the URLs from the controller."""

from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from functools import partial
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._services.http_checks.answers import Answer, Baseline
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults, url_targets, with_owners
from ....module_utils._services.http_checks.model import secrets_of
from ....module_utils._services.http_checks.send import Sender, await_answers
from ....module_utils._site.model import CHECKS, UNLOCK
from ..._model.run import Run
from ..._roles.checks_role import answers as rules
from ..._roles.checks_role.early_checks import kept_baseline
from ..._roles.checks_role.failed_checks import unchecked_services
from ..._runtime.ansible_internals import without_log
from ..._runtime.lock_keeper import LockState
from ..._runtime.this_run import describe_run, forget_locks, this_run
from ..module_runs import send
from .comparison import Comparison

CONNECTION_OPTIONS = ("docker_host", "timeout")
"""`module_defaults` can set them."""


@dataclass(frozen=True)
class Requests:
    """The requests of one task."""

    action: ActionBase
    variables: dict[str, Any]
    comparison: Comparison

    @property
    def run(self) -> Run:
        """What the task knows."""
        return self.comparison.run

    def ask_services(self, request: CheckRequest, is_last: bool = False) -> CheckResults:
        """Run the module. If the request `is_last` in a deploy and finds nothing worse, the same run releases the locks."""
        described = describe_run(self.variables)
        request = self.with_lock(request)
        if request.before and (early := kept_baseline(request)):
            return early
        options = {**connection_options(self.action), "request": asdict(request)}
        runs = [(CHECKS, options)]
        is_deploy = "deploy" in described and self.run.host == self.run.live_manager
        if is_deploy and is_last and self.comparison.is_release and not unchecked_services(self.run):
            runs.append((UNLOCK, {"_run": described}))
        # the checks have headers
        with without_log(self.action):
            result, *released = send(self.action, self.variables, runs)
        if any(outcome.get("unlocked") for outcome in released):
            forget_locks(self.run.host)
        if result.get("failed"):
            raise SwarmError(f"{self.run.host}: the ports and checks cannot be tested: {result.get('msg')}")
        return CheckResults.read(result["check_results"])

    def with_lock(self, request: CheckRequest) -> CheckRequest:
        """Return a request that compares with the lock that a rollback may take while it waits."""
        return replace(request, lock_of=describe_run(self.variables)["id"]) if request.before and self._may_lose_lock else request

    @property
    def _may_lose_lock(self) -> bool:
        """Whether a rollback may take the lock from this task. An operation must reach its end."""
        _since, lock = LockState().read()
        return bool(lock and self.run.plan and self.run.live_manager)

    def offer_lock(self, only_waits: bool) -> None:
        """Let a rollback take the lock while the controller waits, or end that. Raises SwarmError if one has."""
        if self._may_lose_lock:
            run = describe_run(self.variables)["id"]
            self.ask_services(CheckRequest(ports=False, only_services=[], lock_of=run, keeps_waiting=only_waits))

    def ask_urls(self, request: CheckRequest, now: CheckResults, seconds: float) -> list[Answer]:
        """Send the checks that have a URL, for up to `seconds`."""
        checks = rules.url_checks(self.run)
        if unchecked_services(self.run):
            # the service that has failed can be behind any other URL
            checks = {name: check for name, check in checks.items() if check.owner}
        before = Baseline(request.before.answers if request.before else ())
        sender = Sender(checks, is_repeated=partial(request.is_repeated, before))
        return await_answers(sender, lambda: url_targets(checks, request, now), before, seconds, request.repeat_seconds)

    def shows_logs(self) -> bool:
        """Return whether the user wants to see the logs behind a failed check."""
        requested = rules.settings(self.run).value("swarm_task_logs")
        return not self.action._task.no_log and bool(Display().verbosity if requested is None else requested)

    def look_again(self, request: CheckRequest, failed: list[Answer], earlier: CheckResults) -> CheckResults:
        """Return the services as they are now, on request with the logs behind the failed checks; `earlier` if no manager answers."""
        again = CheckRequest(request.checks, ports=False, only_services=[])
        if self.shows_logs():
            urls = rules.url_checks(self.run)
            stacks = dict(earlier.stacks or {})
            if self.comparison.is_release:
                stacks.update(rules.defined_stacks(self.run))
            again = replace(again, logs_for=with_owners(failed, urls, stacks), secrets=secrets_of(urls))
        with suppress(SwarmError):
            return self.ask_services(again)
        return earlier

    def run_services(self, options: Json) -> Json:
        """Run the module `services`, for a rollback."""
        arguments = {**options, **connection_options(self.action), **this_run(self.action, self.variables)}
        result: Json = self.action._execute_module("meshwork.swarm.services", arguments, task_vars=self.variables)
        return result


def connection_options(action: ActionBase) -> Json:
    """Return how the task reaches the Engine."""
    return {name: action._task.args[name] for name in CONNECTION_OPTIONS if name in action._task.args}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes and compares the answers of ports and checks, for the role checks.

The module asks the services, and this plugin asks the URLs. The registered result `__checks_notes` has one baseline for each scope,
since an operation inside of `site` compares with its own. The first baseline also locks the swarm, so that no other run makes it untrue.
"""

import json
import time
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import LOST
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import (
    BLOCKED,
    FAILED,
    Answer,
    Baseline,
    describe,
    read_answers,
    show_answers,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.check_results import (
    CheckRequest,
    CheckResults,
    RemoteCheck,
    url_targets,
    with_owners,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import secrets_of
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.send import Sender, await_answers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.silent_ports import (
    SilentPort,
    read_silent_ports,
    silent_lines,
    with_rollback,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.releases.release import Release
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.node_names import hosts_of_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import PHASES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.verification import resumed_note, unverified_services
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import CHECKS_SENT, SITE_PLAN
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.objects import CHECKS_COMPARED, CHECKS_NOTES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role import answers as rules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role import released_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.demands import demanding_note
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.early_checks import is_settled, kept_baseline
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.failed_checks import (
    compared_services,
    end_with_failed_checks,
    release_of,
    release_of_role,
    released_services,
    services_to_verify,
    stopped_by_rollback,
    unchecked_services,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.move_volume_role.tasks import with_stored_baseline
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import without_log
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.interpreter import execute_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.lock_keeper import LockState
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import (
    SILENT_PORTS,
    UNCHECKED,
    UNREAD_HEALTH,
    readable,
    take,
    warn_once,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import (
    begin_operation,
    describe_run,
    end_with_ansible,
    this_run,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.check_waits import await_aloud
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import DEPLOY, outcomes_of, together
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal

NOTE = "note"
COMPARE = "compare"
READ = "read"
WHOLE_RUN = "run"
CHECKS = "_answers"
CONNECTION_OPTIONS = ("docker_host", "timeout")
"""`module_defaults` can set them."""


class ActionModule(ActionBase):
    """Runs one `step`: on the manager, as a remote check (`errand`) on another node, or to `collect` the remote checks."""

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the baselines, and the remote checks that are left. Fail if something is worse than in the baseline."""
        super().run(tmp, task_vars)
        end_with_ansible()
        self._variables = task_vars or {}
        self._run = current_run(self, self._variables)
        self._step = self._task.args.get("step", READ)
        if self._step == UNCHECKED:
            return self._after_failure()
        if self._step == UNREAD_HEALTH:
            return self._show_health(self._task.args["task"])
        self._scope = READ if self._step == READ else self._task.args["scope"]
        self._notes = dict(self._run.result(CHECKS_NOTES).get("notes", {}))
        if self._is_role and not rules.role_services(self._run):
            return {"changed": False, "errands": [], "notes": {}}
        self._judges_release = (self._run.in_site or self._is_role) and self._scope == WHOLE_RUN
        problems = rules.settings(self._run).problems_of(*rules.VARIABLES)
        if problems:
            return refusal(self, problems)
        try:
            result = self._run_step()
        except SwarmError as error:
            return refusal(self, [str(error)])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        if result.get("failed"):
            return result
        return {"changed": False, "errands": [], "notes": self._notes, **result, "_ansible_verbose_override": True}

    @property
    def _is_role(self) -> bool:
        return rules.is_role_release(self._run)

    def _after_failure(self) -> Json:
        """Return what a failed release left to check, and the unhealthy tasks on other hosts of the inventory."""
        tasks = [json.loads(text) for text in take(UNREAD_HEALTH)]
        hosts = hosts_of_nodes(self._run) if tasks else {}
        unhealthy = []
        for task in tasks:
            if task["node_id"] in hosts:
                unhealthy.append({**task, "host": hosts[task["node_id"]], "caller": self._run.caller})
        return {"changed": False, "services": take(UNCHECKED), "has_checks": rules.has_checks(self._run), "unhealthy": unhealthy}

    def _show_health(self, task: Json) -> Json:
        """Print the last output of the health check of a task on this host, or why its ports are closed."""
        request = {"causes_of": task["ports"]} if "ports" in task else {"health_of": task["container"]}
        options = {**self._connection_options(), "request": request}
        result = execute_module(self, "meshwork.swarm._answers", options, self._variables)
        self._remove_tmp_path(self._connection._shell.tmpdir)
        if result.get("health"):
            Display().display(f"Service {task['service']} on {task['host']}: {result['health']}", color=constants.COLOR_ERROR)
        return {"changed": False}

    def _run_step(self) -> Json:
        options = self._task.args
        if self._step == NOTE and not options.get("errand") and self._changes_swarm():
            begin_operation(self, self._variables)
        if self._step != READ and not rules.compares(self._run):
            return {}
        if self._step == COMPARE and self._scope not in self._notes:
            return {}
        if self._step == COMPARE and self._judges_release and not self._is_role and is_settled(self._run, self._baseline()):
            return {}
        request = self._request()
        if options.get("errand"):
            remote_check = RemoteCheck.read(options["errand"])
            results = self._await_services(replace(request, remote_check=remote_check), began=options["errand"].get("began"))
            return {"check_results": results.shown()}
        if options.get("collect"):
            return self._collect(request)
        return self._check_all(request)

    def _changes_swarm(self) -> bool:
        """Return whether the run changes more than single hosts."""
        if not self._run.live_manager:
            return False
        if self._is_role or not self._judges_release:
            return True
        roles = {file["role"] for file in self._run.result(SITE_PLAN)["_includes"] if file["tasks"] != "await"}
        return any(phase.manager and phase.role in roles for phase in PHASES)

    def _request(self) -> CheckRequest:
        if self._step != COMPARE:
            return rules.first_request(self._run, ports=self._step == NOTE)
        baseline = self._baseline()
        request = rules.comparing_request(self._run, self._demanding(baseline), bool(self._task.args.get("removes_nodes")))
        if self._judges_release:
            request = released_ports.with_released_ports(self._run, request)
        elif self._scope == WHOLE_RUN and baseline.stopped:
            request = released_ports.with_started_ports(request)
        if self._is_role:
            release = release_of_role(self._run)
            return replace(request, only_services=[*release.updated, *release.created, *release.resumed])
        if request.only_services is not None:
            return request
        return replace(request, only_services=compared_services(self._run, baseline), ports=not unchecked_services(self._run))

    def _baseline(self) -> CheckResults:
        """Return what answered before this run, and before the unverified releases that it takes over."""
        baseline = with_stored_baseline(self._run, CheckResults.read(self._notes[self._scope]))
        return resumed_note(self._run, baseline) if self._judges_release else baseline

    def _demanding(self, baseline: CheckResults) -> CheckResults:
        has_release = self._judges_release and self._step == COMPARE
        return demanding_note(self._run, baseline, release_of(self._run) if has_release else Release())

    def _check_all(self, request: CheckRequest) -> Json:
        """Ask from the manager and from the controller."""
        began = time.monotonic()
        deadline = began + request.seconds
        # if the URLs answer at once, the same run of the module can record the verification
        urls = self._ask_urls(request, rules.expected_services(self._run, request.before), 0) if request.before else []
        urls_work = request.before is not None and not rules.worse_answers(request.before, urls)
        verifies = self._services_to_verify() if urls_work else []
        try:
            results = CheckResults()
            if self._run.live_manager:
                results = self._await_services(replace(request, verifies=verifies), self._early_results(request), urls_work, began)
        except SwarmError as error:
            if self._step == COMPARE:
                raise
            # this run can be the repair
            Display().warning(f"{error} The run continues without them.")
            self._notes.pop(self._scope, None)
            return {"found": [], "failing": [str(error)]}
        if not urls_work:
            urls = await_aloud(partial(self._ask_urls, request, results), request.before, deadline - time.monotonic(), has_failed=True)
        answers = [*results.answers, *urls]
        silent_ports = list(results.silent_ports)
        remote_checks = []
        # the other nodes wait for a slow program until the same deadline, unless the run fails anyway
        waiting = {"began": began} if request.before and not rules.worse_answers(request.before, results.answers) else {}
        for remote_check in results.remote_checks:
            host = rules.remote_check_host(self._run, remote_check)
            if host:
                remote_checks.append({"host": host, "caller": self._run.caller, **waiting, **asdict(remote_check)})
            else:
                answers += rules.unsent(remote_check, f"the inventory has no host for the node {remote_check.hostname}")
                silent_ports += remote_check.silent_ports
        warn_once(results.warnings)
        if request.before is None:
            return {"errands": remote_checks, **self._keep(request, replace(results, answers=(), remote_checks=(), warnings=()), answers)}
        if remote_checks:
            # one verdict for all: a URL fails together with the service behind it, which can need a rollback
            return {"errands": remote_checks, "answers": show_answers(answers), "silent_ports": list(map(asdict, silent_ports))}
        return self._judge(request, answers, silent_ports, verified=urls_work and results.verified)

    def _early_results(self, request: CheckRequest) -> CheckResults | None:
        """Return what the manager has answered together with the plan."""
        if self._is_role or not self._judges_release:
            return None
        return kept_baseline(request) if self._step == NOTE else None

    def _collect(self, request: CheckRequest) -> Json:
        """Add the answers of the remote checks to the baseline, or judge them."""
        answers: list[Answer] = []
        silent_ports: list[SilentPort] = []
        for result in self._run.result(CHECKS_SENT)["results"]:
            errand = result["__checks_errand"]
            if "check_results" in result:
                results = CheckResults.read(result["check_results"])
                answers += results.answers
                silent_ports += results.silent_ports
            else:
                remote_check = RemoteCheck.read(errand)
                answers += rules.unsent(remote_check, f"Ansible cannot run a module on {errand['host']}")
                silent_ports += remote_check.silent_ports
        if request.before is None:
            return self._keep(request, CheckResults.read(self._notes[self._scope]), answers)
        answers += read_answers(self._run.result(CHECKS_COMPARED)["answers"])
        silent_ports += read_silent_ports(self._run.result(CHECKS_COMPARED)["silent_ports"])
        return self._judge(request, answers, silent_ports, verified=False)

    def _keep(self, request: CheckRequest, earlier: CheckResults, answers: list[Answer]) -> Json:
        baseline = replace(earlier, answers=[*earlier.answers, *answers])
        self._notes[self._scope] = baseline.shown()
        if self._step == READ:
            failed = [answer for answer in answers if answer.state == FAILED]
            if failed and self._shows_logs():
                _show_logs(self._look_again(request, failed, baseline))
            results = rules.check_results(baseline.answers)
            failing = describe(answer for answer in results if answer.state in (FAILED, BLOCKED))
            return {"found": show_answers(results), "failing": failing}
        tolerated = set(self._demanding(self._baseline()).answers)
        warn_once(rules.warnings_before([answer for answer in answers if answer in tolerated], request.deployed))
        return {}

    def _judge(self, request: CheckRequest, answers: list[Answer], silent_ports: Sequence[SilentPort], verified: bool) -> Json:
        """Return the failure of the task if an answer is worse than in the baseline. Otherwise, the release is verified."""
        before = request.before or CheckResults()
        warn_once(rules.warnings_after(before, answers))
        failed = rules.worse_answers(before, answers)
        urls = rules.url_checks(self._run)
        now = before
        if any(answer.name in urls or self._shows_logs() for answer in failed):
            # another deploy can have begun during the wait
            now = self._look_again(request, failed, before)
            relevant = {target.answer.name for target in url_targets(urls, request, now)}
            failed = [answer for answer in failed if answer.name in relevant or answer.name not in urls]
        if failed:
            return self._fail(request, failed, replace(now, answers=answers, silent_ports=silent_ports))
        if any(port.listens for port in request.failing_ports(silent_ports)):
            # the program can have begun to listen after the last request
            silent_ports = released_ports.still_silent(before, silent_ports, self._await_services(request))
        dead = request.failing_ports(silent_ports)
        if dead:
            broken = released_ports.broken_services(self._baseline(), dead)
            return self._end_release(released_ports.failure_message(with_rollback(dead, stopped_by_rollback(self._run, broken))), broken)
        if not verified and self._services_to_verify():
            self._ask_services(CheckRequest(ports=False, only_services=[], verifies=self._services_to_verify()), is_last=True)
        return {SILENT_PORTS: silent_lines(silent_ports)}

    def _fail(self, request: CheckRequest, failed: list[Answer], now: CheckResults) -> Json:
        """Return the failure of the task, after the rollback of the services whose checks or ports this release has broken."""
        _show_logs(now)
        baseline = self._baseline()
        worse = rules.worse_answers(baseline, failed)
        if not self._judges_release:
            return {**refusal(self, [rules.failure_message(failed, baseline, request.seconds)]), "failed_before": not worse}
        urls = rules.url_checks(self._run)
        failing = {answer.service for answer in with_owners(worse, urls, rules.defined_stacks(self._run))}
        failing |= rules.without_answer(worse, now.answers)
        stopped = stopped_by_rollback(self._run, failing)
        message = rules.failure_message(failed, baseline, request.seconds, can_wait=not stopped)
        if any(answer.name in urls and not urls[answer.name].owner for answer in worse):
            message += " " + rules.unowned_url_advice(request.changed_by_others(now))
        self._note_broken(worse)
        causes = silent_lines([port for port in with_rollback(now.silent_ports, stopped) if port.cause])
        return self._end_release("\n".join([message, *causes]), failing)

    def _end_release(self, message: str, failing: Collection[str]) -> Json:
        ended = end_with_failed_checks(self._run, message, failing, self._run_services)
        return {**refusal(self, [ended["msg"]]), "changed": bool(ended.get("changed"))}

    def _note_broken(self, worse: list[Answer]) -> None:
        """Add the broken ports and checks of other services to the record of a release. Otherwise, a retry would accept them."""
        released = released_services(self._run)
        broken = sorted({answer.name for answer in worse if answer.service and answer.service not in released})
        _since, lock = LockState().read()
        if released and broken and lock != LOST:
            with suppress(SwarmError):
                self._ask_services(CheckRequest(ports=False, only_services=[], blamed=released, broken=broken))

    def _services_to_verify(self) -> list[str]:
        # without the lock, a record can be that of another run's release
        _since, lock = LockState().read()
        if not self._judges_release or lock == LOST:
            return []
        return services_to_verify(self._run, unverified_services(self._run))

    def _shows_logs(self) -> bool:
        requested = rules.settings(self._run).value("swarm_task_logs")
        return not self._task.no_log and bool(Display().verbosity if requested is None else requested)

    def _look_again(self, request: CheckRequest, failed: list[Answer], earlier: CheckResults) -> CheckResults:
        """Return the services as they are now, on request with the logs behind the failed checks; `earlier` if no manager answers."""
        again = CheckRequest(request.checks, ports=False, only_services=[])
        if self._shows_logs():
            urls = rules.url_checks(self._run)
            stacks = dict(earlier.stacks or {})
            if self._judges_release:
                stacks.update(rules.defined_stacks(self._run))
            again = replace(again, logs_for=with_owners(failed, urls, stacks), secrets=secrets_of(urls))
        with suppress(SwarmError):
            return self._ask_services(again)
        return earlier

    def _connection_options(self) -> Json:
        return {name: self._task.args[name] for name in CONNECTION_OPTIONS if name in self._task.args}

    def _run_services(self, options: Json) -> Json:
        arguments = {**options, **self._connection_options(), **this_run(self, self._variables)}
        result: Json = self._execute_module("meshwork.swarm.services", arguments, task_vars=self._variables)
        return result

    def _await_services(
        self, request: CheckRequest, early: CheckResults | None = None, is_last: bool = False, began: float | None = None
    ) -> CheckResults:
        """Run the module until nothing is worse or the time is over. It cannot print while it waits, so it runs several times.

        The `early` results count as its first run. The time of a program that listens nowhere counts from when the comparison `began`.
        """
        rounds: list[CheckResults] = []

        def ask(seconds: float) -> Sequence[Answer]:
            if rounds:
                # after a failure, one run of the module does not verify a release
                rounds.append(replace(self._ask_services(replace(request, seconds=seconds, verifies=[])), verified=False))
            else:
                rounds.append(early or self._ask_services(replace(request, seconds=seconds), is_last))
            return rounds[-1].answers

        answers = await_aloud(ask, request.before, request.seconds)
        overruled = set(rounds[-1].overruled)
        dead = request.failing_ports(rounds[-1].all_silent_ports)
        if dead and request.before and not rules.worse_answers(request.before, answers):
            elapsed = None if began is None else time.monotonic() - began
            longer, line = released_ports.longer_wait(self._run, request, dead, elapsed)
            if line:
                Display().display(line)
                rounds.append(self._ask_services(longer))
                overruled |= rounds[-1].changed_since(rounds[-2]).intersection(port.service for port in dead)
        released_ports.check_other_clients(request, {*overruled, *rounds[-1].overruled})
        return rounds[-1]

    def _ask_services(self, request: CheckRequest, is_last: bool = False) -> CheckResults:
        """Run the module. If the request `is_last` in a deploy and finds nothing worse, the same run releases the locks."""
        options = {**self._connection_options(), "request": asdict(request)}
        run = describe_run(self._variables)
        # the checks have headers
        with without_log(self):
            if "deploy" in run and self._run.host == self._run.live_manager:
                # Ansible has packed this module already
                unlocks = is_last and self._judges_release and not unchecked_services(self._run)
                outer = execute_module(self, DEPLOY, {**together([(CHECKS, options)], unlocks), "_run": run}, self._variables)
                (result,) = outcomes_of(outer, self._run.host)
            else:
                result = execute_module(self, "meshwork.swarm._answers", options, self._variables)
        if result.get("failed"):
            raise SwarmError(f"{self._run.host}: the ports and checks cannot be tested: {result.get('msg')}")
        return CheckResults.read(result["check_results"])

    def _ask_urls(self, request: CheckRequest, now: CheckResults, seconds: float) -> list[Answer]:
        checks = rules.url_checks(self._run)
        if unchecked_services(self._run):
            # the service that has failed can be behind any other URL
            checks = {name: check for name, check in checks.items() if check.owner}
        before = Baseline(request.before.answers if request.before else ())
        sender = Sender(checks, is_repeated=partial(request.is_repeated, before))
        return await_answers(sender, lambda: url_targets(checks, request, now), before, seconds)


def _show_logs(results: CheckResults) -> None:
    for service, lines in results.logs.items():
        if lines:
            quoted = [f"  | {line}" for line in lines]
            Display().display("\n".join([f"{service}: a check fails. The log of a task ends with:", *quoted]))

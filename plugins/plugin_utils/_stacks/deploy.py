# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the modules that deploy stacks, and ends a deploy that has failed."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from functools import partial
from typing import Any

from ...module_utils._base.core.table import Json
from ...module_utils._services.releases.release import Release
from .._compose.convert import Stack
from .._runtime.results import merge_results
from .failed_release import end_failed_release, read_release
from .waves import changed_services, continues, independent, rolls_back_all


class StackDeploy:
    """What the modules of one task have done so far. `errors` has the messages of those that have failed."""

    def __init__(self, stacks: Sequence[Stack], services_plan: Mapping[str, Any], run_module: Callable[[str, Json], Json]) -> None:
        self.result: Json = {"changed": False, "steps": [], "diff": [], "warnings": []}
        self.errors: list[str] = []
        self._stacks = stacks
        self._run_module = run_module
        self._release = Release()
        self._periodic = services_plan.get("periodic", ())
        self._unfinished = changed_services(services_plan)
        self._continuing: list[Stack] = []

    def add(self, outcome: Json) -> None:
        """Add the result of one module."""
        release = read_release(outcome)
        self._release.add(release)
        self.result = {**merge_results(self.result, outcome), "_release": asdict(self._release)}
        if outcome.get("failed"):
            self.errors.append(str(outcome.get("msg") or "The release has failed"))
        # if a run fails before its wait, no service of it is known to work
        if not outcome.get("failed") or release.failed:
            self._unfinished -= changed_services(outcome).difference(release.failed)
        else:
            self._continuing = []

    def complete(self, stacks: Sequence[Stack], waves: Sequence[Json]) -> None:
        """After a failure, bring the new secrets of these stacks to the services that do not depend on a failed one."""
        if not self._release.failed:
            return
        self._continuing = self._of_continuing(stacks)
        for options in waves:
            names = {name for stack in self._continuing for name in independent(stack, self._release.failed)}
            services = [service for service in options["services"] if service["name"] in names]
            if services and not self.result.get("unreachable"):
                # the last wave must neither mark a failed service as verified, nor end the record before its dependents
                blocked = self._unfinished.difference(names, self._release.failed)
                unfinished = [stack.name for stack in stacks if any(entry["name"] in blocked for entry in stack.services)]
                continued = [*options.get("_continued", ()), *unfinished]
                self.add(self._run_module("services", {**options, "services": services, "_proved": [], "_continued": continued}))
                self._continuing = self._of_continuing(self._continuing)

    def _of_continuing(self, stacks: Sequence[Stack]) -> list[Stack]:
        return [stack for stack in stacks if continues(stack, self._release.failed, self._periodic)]

    def end(self) -> Json:
        """Apply `rollback_all`, and return the failure with all that the run has done and has not reached."""
        release = self._release
        members = {stack.name: [service["name"] for service in stack.services] for stack in self._stacks}
        returning = [stack.name for stack in self._stacks if rolls_back_all(stack.services) and stack not in self._continuing]
        failure = {**self.result, "failed": True, "msg": "\n".join(self.errors)}
        # without a failing service, the message does not advise the earlier release, which has the old secret
        failing = () if self._continuing else None
        groups = {stack: members[stack] for stack in returning if self._unfinished.intersection(members[stack])}
        result = end_failed_release(failure, groups, partial(self._run_module, "services"), list(members.values()), failing)
        reached = {*release.updated, *release.created, *release.jobs, *release.removed, *release.failed}
        unreached = sorted(name for names in members.values() for name in names if name in self._unfinished - reached)
        lines = [result["msg"]]
        if unreached:
            lines.append(f"The run has not reached these services: {', '.join(unreached)}.")
        if self._continuing:
            lines.append("The run has kept the new secrets, because the old ones can be invalid. Correct the cause, and run it again.")
        return {**result, "msg": "\n".join(lines)}

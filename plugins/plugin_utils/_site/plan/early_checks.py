# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks that need no module run of their own: the baseline goes with the plan, and the comparison with the last change.

The tasks of the role checks judge the results as if they had asked for them. They ask themselves if there are none.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace

from ....module_utils._base.core.table import Document
from ....module_utils._services.http_checks.answers import PASSED
from ....module_utils._services.http_checks.check_results import CheckResults, Request
from ....module_utils._site.model import Baseline, BaselineRequest
from ..._runtime.output import remember, take
from ..deploy.shared_run import SHARED
from ..model.run import Run
from ..options.services import answers as rules
from ..options.services.failed_checks import SERVICES, STACKS, release_of_files
from .verification import resumed_note, unverified_services

BASELINE, COMPARISON = "baseline", "comparison"
RELEASE_FILES = (SERVICES, STACKS, {**SERVICES, "tasks": "await"}, {**STACKS, "tasks": "await"})
"""Each of these files of tasks has one task that runs modules."""
COMPARE_FILE = {"role": "checks", "tasks": "compare"}


@dataclass(frozen=True)
class Ending:
    """What the manager does right after the last module of a task: it sends a `request`, and a deploy `unlocks`."""

    request: Request | None = None
    unlocks: bool = False


def baseline_option(run: Run) -> BaselineRequest | None:
    """Return the option `baseline` of the module `_deploy`; None if the run takes none."""
    if not rules.compares(run) or rules.settings(run).problems_of(*rules.VARIABLES):
        return None
    return {"request": asdict(rules.whole_request(run, ports=True)), "without_steps": rules.deploys_checks(run)}


def ending_of(run: Run) -> Ending:
    """Return what can follow the modules of a task in one of the RELEASE_FILES."""
    files = list(run.result("site_plan")["_includes"])
    position = files.index(run.result("site_phase"))
    if run.host != run.live_manager or _has_work(run, files[position + 1 :]):
        return Ending()
    unlocks = bool(run.selection)
    note = run.result("__checks_notes").get("notes", {}).get("run")
    if COMPARE_FILE not in files or not rules.compares(run) or not note:
        return Ending(unlocks=unlocks)
    # the controller asks the URLs before a release counts as verified
    if rules.url_checks(run):
        return Ending()
    baseline = resumed_note(run, CheckResults.read(note))
    earlier = release_of_files(run, files[:position])
    request = rules.comparing_request(run, baseline, removes_nodes=False)
    # without services before the run, only its own ones are compared
    if not baseline.fingerprints and request.only_services is None:
        request = replace(request, only_services=earlier.created)
    return Ending(replace(request, verifies=[*unverified_services(run), *earlier.unverified]), unlocks)


def _has_work(run: Run, files: Sequence[Document]) -> bool:
    """Return whether these files of tasks have module runs of their own, apart from the comparison."""
    without_runs = [COMPARE_FILE, *run.result("site_plan")[SHARED]]
    return any(file not in without_runs and file["tasks"] != "applied" for file in files)


def is_settled(run: Run, baseline: CheckResults) -> bool:
    """Return whether a comparison cannot tell anything new: all checks have just passed, and the run has only sent them."""
    for file in run.result("site_plan")["_includes"]:
        if file["role"] != "checks" and file["tasks"] != "applied":
            return False
    return bool(baseline.answers) and all(answer.state == PASSED for answer in baseline.answers)


def keep_baseline(baseline: Baseline | None) -> None:
    """Keep the result `baseline` of the plan for its task, in place of that of an earlier play."""
    take(BASELINE)
    if baseline:
        remember(BASELINE, [json.dumps(baseline)])


def kept_baseline(request: Request) -> CheckResults | None:
    """Return the results that came with the plan, if they answer this request."""
    asked = json.loads(json.dumps(asdict(replace(request, checks=()))))
    for baseline in map(json.loads, take(BASELINE)):
        if baseline["request"] == asked:
            return CheckResults.read(baseline["check_results"])
    return None


def keep_comparison(results: Document) -> None:
    """Keep the answers to the request of an `Ending` for the task that follows."""
    remember(COMPARISON, [json.dumps(results)])


def kept_comparison() -> CheckResults | None:
    """Return the results that came with the last change."""
    kept = take(COMPARISON)
    return CheckResults.read(json.loads(kept[-1])) if kept else None

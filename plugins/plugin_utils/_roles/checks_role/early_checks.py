# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The baseline of a deploy needs no module run of its own: it goes with the plan. The first answers of a swarm go with its services.

The task of the role checks judges the results as if it had asked for them. It asks itself if there are none.
"""

import json
from dataclasses import asdict, replace

from ....module_utils._services.http_checks.answers import PASSED
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults
from ....module_utils._site.model import Baseline, BaselineRequest
from ..._model.run import Run
from ..._results.common import SITE_PLAN
from ..._runtime.output import remember, take
from . import answers as rules

BASELINE = "baseline"


def baseline_option(run: Run) -> BaselineRequest | None:
    """Return the option `baseline` of the plan; None if the run takes none."""
    if not rules.compares(run) or rules.settings(run).problems_of(*rules.VARIABLES):
        return None
    return {"request": asdict(rules.whole_request(run, ports=True)), "without_steps": rules.sends_checks(run)}


def is_settled(run: Run, baseline: CheckResults) -> bool:
    """Return whether a comparison cannot tell anything new: all checks have just passed, and the run has only sent them."""
    for file in run.result(SITE_PLAN)["_includes"]:
        if file["role"] != "checks" and file["tasks"] != "applied":
            return False
    return bool(baseline.answers) and all(answer.state == PASSED for answer in baseline.answers)


def keep_baseline(baseline: Baseline | None) -> None:
    """Keep the result `baseline` of a module for its task, in place of that of an earlier play."""
    take(BASELINE)
    if baseline:
        remember(BASELINE, [json.dumps(baseline)])


def kept_baseline(request: CheckRequest) -> CheckResults | None:
    """Return the results that came with an earlier module run, if they answer this request."""
    asked = json.loads(json.dumps(asdict(replace(request, checks=()))))
    for baseline in map(json.loads, take(BASELINE)):
        if baseline["request"] == asked:
            return CheckResults.read(baseline["check_results"])
    return None

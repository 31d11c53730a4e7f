# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first services of a swarm need no further module run for their ports and checks: the run that creates them also asks.

The task of the role checks uses these results only if it would send the same request.
"""

from dataclasses import asdict, replace
from itertools import pairwise
from typing import Any

from ....module_utils._base.core.table import Json
from ....module_utils._site.model import FIRST_ANSWERS
from ..._results.common import SITE_PHASE, SITE_PLAN
from ..._results.objects import CHECKS_NOTES, SERVICES_RESULT
from ..._roles.checks_role import answers as rules
from ..._roles.checks_role.failed_checks import SERVICES
from ..._stacks.request import ModuleRun
from ..task import current_run
from .comparison import WHOLE_RUN, Comparison, Mode
from .sending import Requests
from .waiting import FIRST_SECONDS


def first_answers(action: Any, variables: Json) -> list[ModuleRun]:
    """Return the request of the comparison if that comes next, and if nothing has run before that could be worse now."""
    if "services" not in SITE_PHASE.of(variables).get("phases", ()):
        return []
    # the removal of unused secrets changes no answer
    files = [file for file in SITE_PLAN.of(variables)["_includes"] if file["tasks"] != "old_contents"]
    note = CHECKS_NOTES.of(variables).get("notes", {}).get(WHOLE_RUN)
    if (SERVICES, rules.COMPARE) not in pairwise(files) or not note or note["fingerprints"]:
        return []
    run = current_run(action, {**variables, SERVICES_RESULT.name: {}})
    # a URL must answer before a release is verified, and a deploy releases its locks with its comparison
    if not rules.is_whole_site(run) or rules.url_checks(run):
        return []
    comparison = Comparison(run, WHOLE_RUN, Mode.SITE_RELEASE)
    request = Requests(action, variables, comparison).with_lock(comparison.request(removes_nodes=False))
    return [(FIRST_ANSWERS, {"request": asdict(replace(request, seconds=min(FIRST_SECONDS, request.seconds)))})]

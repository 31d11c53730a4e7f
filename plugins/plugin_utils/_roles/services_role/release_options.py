# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options that decide how the modules `services` and `stacks` wait for a release, and who proves it."""

from __future__ import annotations

from ....module_utils._base.core.table import Json
from ....module_utils._services.http_checks.answers import read_answers, show_answers
from ....module_utils._services.rollout.unverified import summarize
from ..._model.run import Run
from ..._results.objects import CHECKS_NOTES
from ..._runtime.this_run import COMMON_TIMEOUT
from ..checks_role.answers import compares, requires_answer, role_services


def release_options(run: Run) -> Json:
    """Return the options for a release. If the comparison follows, they have what has answered before the run."""
    options: Json = {name: True for name in ("supersede_updates", "allow_interruption") if run.own.value(f"services_{name}")}
    if run.planning:
        return options
    note = run.result(CHECKS_NOTES).get("notes", {}).get("run")
    if note and (run.in_site or role_services(run)) and compares(run):
        options["_noted"] = show_answers(summarize(read_answers(note["answers"])))
        if requires_answer(run):
            options["_requires_answer"] = True
    return options


def timeout_option(run: Run, role: str) -> Json:
    """Return the name of the timeout for messages, if the user has set the variable of the role. It overrides the common one."""
    # restart and rollback change the services of a stack with the timeout of stacks
    variable = "stacks_wait_timeout" if run.selection.get("kind") == "stack" else f"{role}_wait_timeout"
    # the default of each role is a template with the common variable
    is_own = run.own.source(variable) == variable and COMMON_TIMEOUT not in str(run.own.raw[variable])
    return {"_timeout_name": variable} if is_own else {}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the role mend. The state is one key of their result, because Ansible takes `results` for those of a loop."""

from ...module_utils._base.core.table import Json
from ...module_utils._base.core.wording import list_names
from .._model.run import Run
from .._model.tasks import Outcome, decision, last_lines
from .._results.diagnosis import DOCTOR_DIAGNOSIS, MEND_PROBE
from .findings.model import NOT_CHECKED
from .mend import check_repairs, mend_state, plan_repairs


@decision(in_any_play=True)
def collect_findings(run: Run) -> Json:
    """Return the state from the findings alone, and the plan of their repairs."""
    findings = run.result(DOCTOR_DIAGNOSIS)["findings"]
    return {"state": mend_state(findings), "plan": plan_repairs(findings)}


@decision(in_any_play=True)
def combine_mend_results(run: Run) -> Json:
    """Return the state with the tests and the repairs of all hosts."""
    hosts = {name: run.site[name].raw for name in run.variable("ansible_play_hosts")}
    return {"state": mend_state(run.result(DOCTOR_DIAGNOSIS)["findings"], hosts)}


@decision(in_any_play=True)
def judge_repairs(run: Run) -> Json:
    """Return which repairs have helped, which to revert, and where a restart of Docker can help."""
    return check_repairs(run.variable("mend_before"), run.variable("mend_state"), run.variable("mend_plan")["repairs"])


@last_lines()
def mend_outcome(run: Run) -> Outcome:
    """Return the result. The role has failed if a problem remains. A test that did not run has not passed."""
    notes = [note for note in run.result(DOCTOR_DIAGNOSIS).get("notes", ()) if note["kind"] == NOT_CHECKED]
    omitted = [f"{note['host']}: {note['subject']}: {note['text']}" for note in notes]
    if untested := [name for name in run.variable("ansible_play_hosts") if run.site[name].result(MEND_PROBE).get("failed")]:
        omitted.append(f"{list_names(untested)}: the tests with traffic could not run. The playbook verify shows why.")
    return Outcome(["The doctor finds no problem, but not everything was checked." if omitted else "No problem remains."], omitted)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role reset."""

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import Outcome, decision, last_lines, next_command

RESET = "remove the swarm"


@decision()
def confirm_reset(run: Run) -> Json:
    """Raise SwarmError unless the user confirmed the reset."""
    if run.own.value("reset_confirmation") != RESET:
        raise SwarmError(
            f"Nothing was changed. To remove the swarm with all services, networks, secrets and configs, type: {RESET} "
            f"(or set -e '{{reset_confirmation: {RESET}}}')."
        )
    return {}


@decision()
def list_services_to_remove(run: Run) -> Json:
    """Return an entry that removes each service. A service of a stack is only removed if its entry names the stack."""
    services = run.info_of(run.live_manager)["services"]
    return {"services": [{"name": service["name"], "stack": service.get("stack", ""), "state": "absent"} for service in services]}


@last_lines()
def reset_outcome(run: Run) -> Outcome:
    """Name the hosts that have left the swarm."""
    done = f"These hosts are in no swarm: {', '.join(run.active)}."
    return Outcome([done], ["Docker, its images and its volumes stay."], [next_command("Create a new swarm", "site")])

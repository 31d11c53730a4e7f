# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the playbook rotate."""

from ansible.module_utils.common.validation import check_type_list

from ...module_utils._base.core.errors import SwarmError
from .._model.run import Run, playbook_variable
from .._model.tasks import Outcome, decision, last_lines, next_command
from .._results.operations import ROTATE_PLAN, Rotation


@last_lines()
def rotate_outcome(run: Run) -> Outcome:
    """Name what was rotated, and what to save again."""
    secrets, following = run.result(ROTATE_PLAN)["rotate"], []
    if "unlock_key" in secrets:
        following.append(f"Save the new unlock key: run `docker swarm unlock-key` on {run.live_manager}.")
    following.append(next_command("Earlier archives have the old values. Make a new one", "backup"))
    return Outcome([f"Rotated {', '.join(secrets)}."], (), following)


@decision()
def plan_rotation(run: Run) -> Rotation:
    """Return the secrets to rotate."""
    secrets = playbook_variable(run, "rotate_secrets", check_type_list)
    if not secrets:
        raise SwarmError(
            "rotate_secrets is empty. Set one or more of worker_token, manager_token, unlock_key and ca, for example "
            """-e '{"rotate_secrets": ["worker_token"]}'. Nothing was changed."""
        )
    if "ca" in secrets and any("signing_ca_cert" in run.site[host].cluster_settings for host in (run.host, *run.site.groups.managers)):
        raise SwarmError(
            "rotate_secrets: ca cannot be rotated, because swarm_settings.signing_ca_cert sets the root certificate, and the next run of "
            "site would restore it. Set a new certificate there and its key in swarm_signing_ca_key, then run site. Nothing was changed."
        )
    return {"rotate": secrets}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the unlock key outlasts a restart of a manager."""

from collections.abc import Iterable

from ....module_utils._base.core.wording import list_names
from ..._model.run import Run


def unsaved_key_problems(run: Run, stopping: Iterable[str]) -> list[str]:
    """Return a problem if only the memory of this run would have the key while Docker restarts on one of these hosts.

    Only a swarm with a leader shows the key, and one or two managers have none while one of them is locked.
    """
    info = run.info_of(run.live_manager) if run.live_manager else {}
    if not info.get("host", {}).get("_autolock") or sum(node["role"] == "manager" for node in info.get("nodes", ())) > 2:
        return []
    managers = [name for name in stopping if run.info_of(name)["membership"]["role"] == "manager"]
    hosts = [name for name in managers if not run.site[name].cluster_unlock_key]
    reason = "autolock locks a manager when its Docker restarts, and no other one can show the key meanwhile"
    fix = "Save the output of `docker swarm unlock-key -q` as swarm_unlock_key"
    return [f"{list_names(hosts)}: {reason}. An interrupted run would lose the swarm. {fix}."] if hosts else []

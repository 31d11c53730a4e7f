# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan that a deploy asks for together with the first read of its manager.

The controller assumes a live manager that needs no other host, and leaves blanks for what only the manager knows.
"""

from __future__ import annotations

import os

from ....module_utils._base.core.table import Json
from ....module_utils._site.blanks import Blanks
from ....module_utils._site.needs import Needs
from ..._preflight.hosts import route_mtu
from ..._stacks.kept_env import inherits
from ..model.run import HOSTS_RESULT, Run
from ..options.services.last_deploy import RELEASES
from .one_manager import deploy_needs, inventory_reasons
from .selection import Running

LIVE = {"state": "active", "role": "manager", "live_manager": True, "node_id": "", "node_addr": ""}


def assumed_results(host: str, selection: Json) -> Json:
    """Return the variables that the run would have after it has read only this host."""
    networks = [{"name": name} for name in selection.get("network", ())]
    report: Json = {"membership": LIVE, "networks": networks, "_listeners": {}}
    if "action" in selection:
        ordinary = {"is_job": False, "is_database": False, "is_stopped": False, "labels": {}}
        report[RELEASES] = {"services": [{**ordinary, "name": name, "stack": name} for name in selection["names"]]}
    return {
        "live_manager_info": report,
        "live_manager_host": host,
        HOSTS_RESULT: {"hosts": {"manager": host}},
        "ansible_play_batch": [host],
        "ansible_play_hosts": [host],
    }


def blanks_of(run: Run) -> Blanks | None:
    """Return what the manager needs to complete the options; None if the controller must see its report first."""
    own = run.own
    mtu = route_mtu(own.raw)
    if isinstance(own, Running):
        selection = {key: run.selection[key] for key in ("action", "kind", "names", "options")}
        return Blanks(run.host, mtu, Needs(), selection, own.dumped)
    if any(inventory_reasons(run, run.host)):
        return None
    # only the controller can put the values of the last deploy into a Compose file
    if any(inherits(stack, os.environ) for stack in own.stacks_list):
        return None
    return Blanks(run.host, mtu, deploy_needs(run, run.host))

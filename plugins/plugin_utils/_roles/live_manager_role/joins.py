# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What runs together with the creation of the swarm and with a join, so that few hosts need another module run."""

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.hosts import CLUSTER_RESULT
from ..cluster_role.tasks import joining_hosts, joins
from ..ingress_role.tasks import configure_ingress
from .tasks import read_membership


def _creates_swarm(run: Run) -> bool:
    return run.info["membership"]["state"] == "inactive" and not run.check_mode


@module_task(problems=lambda run: configure_ingress.problems(run) if _creates_swarm(run) else (), on_manager=True)
def first_ingress(run: Run) -> Json | None:
    """Return the ingress network of a new swarm. A node that joins while it is recreated may not get it until Docker restarts there."""
    return configure_ingress(run) if _creates_swarm(run) else None


@module_task(only_reads=True)
def read_join_tokens(run: Run) -> Json | None:
    """Return the options of cluster_info on the manager, if a host joins."""
    return {"gather": ["join_tokens"]} if joining_hosts(run) else None


@module_task(only_reads=True)
def read_after_join(run: Run) -> Json | None:
    """Return the options for the report of a worker that has just joined."""
    if joins(run, run.host) != "worker" or run.check_mode:
        return None
    has_ingress = not run.live_manager or run.info_of(run.live_manager)["host"]["routing_mesh"] is not None
    return {**read_membership(run), "_awaits_mesh": has_ingress}


@module_task(only_reads=True)
def read_new_nodes(run: Run) -> Json | None:
    """Return the options for a host whose report is out of date after the joins. Only managers list the other workers."""
    cluster = run.result(CLUSTER_RESULT)
    role = cluster["_joining"].get(run.host)
    if role == "worker":
        # a busy node can still be setting it up
        is_current = run.info["host"]["routing_mesh"] is not False
    else:
        only_workers_are_new = not (cluster.get("changed") or cluster["_old_nodes"] or "manager" in cluster["_joining"].values())
        is_current = only_workers_are_new and run.info["membership"]["role"] == "worker"
    return None if is_current or run.check_mode else read_membership(run)

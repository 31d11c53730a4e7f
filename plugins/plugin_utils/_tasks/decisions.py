# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions that roles ask for with `meshwork.swarm._decide`, by name. The task fails if the result has `problems`."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from ...module_utils._base.core.table import Json
from .._doctor import mend_role
from .._edge import decisions as edge
from .._operations import (
    archives,
    backup_volume,
    batches,
    commands,
    data,
    exec_command,
    maintenance,
    readdress,
    recovery,
    removal,
    restarts,
    turns,
)
from .._site.deploy import one_manager
from .._site.model.run import Run
from .._site.options.hosts import cluster, engine, floating, hosts, paths
from .._site.options.networks import limit_verdict, network_test, networks
from .._site.options.services import role_timers, services
from .._site.plan import compare
from .._verify import role as verify
from . import role_work

IN_ANY_PLAY: Mapping[str, Callable[[Run], Json]] = {
    # each decision first checks that the inventory is complete
    "whole_inventory": lambda _run: {},
    "backup_folder": archives.check_folder,
    "backup_path": archives.backup_path,
    "restore_path": archives.restore_path,
    "drain_deprecation": maintenance.deprecate_drain,
    "maintenance_before_drain": maintenance.check_before_drain,
    "maintenance_leave": maintenance.leave,
    "maintenance_after_drain": maintenance.check_after_drain,
    "maintenance_resume": maintenance.resume,
    "edge_plan": edge.plan,
    "edge_refusal": edge.explain_refusal,
    "edge_idle": edge.list_idle,
    "mend_before_tests": mend_role.before_tests,
    "mend_after_tests": mend_role.after_tests,
    "verify_summary": verify.summarize,
}
"""These read only the variables and results of their role. So they work with `serial`, with any strategy, and with any inventory."""
DECISIONS: Mapping[str, Callable[[Run], Json]] = {
    **IN_ANY_PLAY,
    "view": compare.compare_reports,
    "role": compare.compare_for_role,
    "needed_hosts": one_manager.needed_hosts,
    "engine_work": role_work.engine_work,
    "engine_waiting": engine.waiting,
    "engine_restarts": restarts.engine,
    "gwbridge_members": hosts.gwbridge_members,
    "gwbridge_replacements": restarts.gwbridge,
    "firewall_restart": restarts.firewall,
    "limits": limit_verdict.verdict,
    "backup_manager": restarts.backup_manager,
    "backup_restart": restarts.backup,
    "storage": turns.storage,
    "timer_managers": role_timers.choose_managers,
    "images_source": services.images_source,
    "missing_images": services.missing_images,
    "paths": paths.requests,
    "closed_paths": paths.verdict,
    "cluster_prepare": cluster.prepare,
    "cluster_states": cluster.states,
    "cluster_repairs": cluster.repairs,
    "mesh_restarts": cluster.mesh_restarts,
    "floating_holders": floating.check_holders,
    "nodes_manager": cluster.nodes_manager,
    "successor": lambda run: {"manager": hosts.other_manager(run, run.result("nodes_choice")["manager"])},
    "demoted_restarts": cluster.demoted_restarts,
    "local_networks_used": lambda run: {"used": networks.uses_local_networks(run)},
    "local_networks": lambda run: networks.judge_local_networks(run, "networks_info"),
    "network_test_addresses": network_test.addresses,
    "network_test_verdict": network_test.verdict,
    "preflight_messages": hosts.preflight_messages,
    "removal_node": removal.named_node,
    "removal": removal.plan_removal,
    "recover_confirmation": recovery.confirm,
    "recover": recovery.plan_recovery,
    "recover_lost_nodes": recovery.lost_nodes,
    "readdress": readdress.decide_moves,
    "move_volume": data.move_volume,
    "restore_volume": data.restore_volume,
    "drill": data.drill,
    "undo_restore": data.undo_restore,
    "data_step": data.data_step,
    "restored_services": data.restored_services,
    "list_snapshots": data.list_snapshots,
    "backup_volume": backup_volume.choose_backups,
    "backup_volume_result": backup_volume.judge_backups,
    "reboot": lambda run: batches.plan_batches(run, "reboot"),
    "upgrade": lambda run: batches.plan_batches(run, "upgrade"),
    "reset_confirmation": commands.confirm_reset,
    "reset_services": commands.all_services_absent,
    "exec": exec_command.choose_task,
    "rotate": commands.rotate,
    "scale": commands.scale,
    "scaled_volumes": services.scaled_volumes,
    "verify_plan": verify.plan,
    "verify_report": verify.combine,
}
BEFORE_PLAN = ("view", "role", "needed_hosts", "paths", "images_source", "verify_plan", "verify_report")
"""These continue with the valid variables. The plan reports the others later, all at once, or the task that needs them."""

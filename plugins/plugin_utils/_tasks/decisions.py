# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions that roles ask for with `meshwork.swarm._decide`, by name. The task fails if the result has `problems`."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from ...module_utils._base.core.table import Json
from .._doctor.mend_tasks import after_tests, before_tests
from .._edge.tasks import explain_refusal, list_idle, plan
from .._model.run import Run
from .._playbooks import backup_volume
from .._playbooks.exec import choose_task
from .._roles import restarts
from .._roles.backup_role import archives
from .._roles.cluster_role import paths
from .._roles.cluster_role.tasks import demoted_restarts, mesh_restarts, nodes_manager, prepare, repairs, states
from .._roles.engine_role.restarts import waiting
from .._roles.firewall_role import limit_verdict
from .._roles.firewall_role.tasks import gwbridge_members, other_manager, preflight_messages
from .._roles.floating_role.tasks import check_holders
from .._roles.live_manager_role.tasks import compare_for_role, compare_reports
from .._roles.maintenance_role import turns
from .._roles.maintenance_role.tasks import check_after_drain, check_before_drain, deprecate_drain, leave, resume
from .._roles.networks_role import network_test
from .._roles.networks_role.tasks import judge_local_networks, uses_local_networks
from .._roles.readdress_role.tasks import decide_moves
from .._roles.recover_role.tasks import confirm, lost_nodes, plan_recovery
from .._roles.removal_role.tasks import named_node, plan_removal
from .._roles.reset_role.tasks import all_services_absent, confirm_reset, rotate, scale
from .._roles.restore_volume_role.tasks import (
    data_step,
    drill,
    list_snapshots,
    move_volume,
    restore_volume,
    restored_services,
    undo_restore,
)
from .._roles.services_role import role_timers
from .._roles.services_role.options import images_source, missing_images, scaled_volumes
from .._roles.stacks_role import one_manager
from .._roles.upgrade_role.tasks import plan_batches
from .._verify.tasks import combine, summarize
from .._verify.tasks import plan as verify_plan
from . import role_work

IN_ANY_PLAY: Mapping[str, Callable[[Run], Json]] = {
    # each decision first checks that the inventory is complete
    "whole_inventory": lambda _run: {},
    "backup_folder": archives.check_folder,
    "backup_path": archives.backup_path,
    "restore_path": archives.restore_path,
    "drain_deprecation": deprecate_drain,
    "maintenance_before_drain": check_before_drain,
    "maintenance_leave": leave,
    "maintenance_after_drain": check_after_drain,
    "maintenance_resume": resume,
    "edge_plan": plan,
    "edge_refusal": explain_refusal,
    "edge_idle": list_idle,
    "mend_before_tests": before_tests,
    "mend_after_tests": after_tests,
    "verify_summary": summarize,
}
"""These read only the variables and results of their role. So they work with `serial`, with any strategy, and with any inventory."""
DECISIONS: Mapping[str, Callable[[Run], Json]] = {
    **IN_ANY_PLAY,
    "view": compare_reports,
    "role": compare_for_role,
    "needed_hosts": one_manager.needed_hosts,
    "engine_work": role_work.engine_work,
    "engine_waiting": waiting,
    "engine_restarts": restarts.engine,
    "gwbridge_members": gwbridge_members,
    "gwbridge_replacements": restarts.gwbridge,
    "firewall_restart": restarts.firewall,
    "limits": limit_verdict.verdict,
    "backup_manager": restarts.backup_manager,
    "backup_restart": restarts.backup,
    "storage": turns.storage,
    "timer_managers": role_timers.choose_managers,
    "images_source": images_source,
    "missing_images": missing_images,
    "paths": paths.requests,
    "closed_paths": paths.verdict,
    "cluster_prepare": prepare,
    "cluster_states": states,
    "cluster_repairs": repairs,
    "mesh_restarts": mesh_restarts,
    "floating_holders": check_holders,
    "nodes_manager": nodes_manager,
    "successor": lambda run: {"manager": other_manager(run, run.result("nodes_choice")["manager"])},
    "demoted_restarts": demoted_restarts,
    "local_networks_used": lambda run: {"used": uses_local_networks(run)},
    "local_networks": lambda run: judge_local_networks(run, "networks_info"),
    "network_test_addresses": network_test.addresses,
    "network_test_verdict": network_test.verdict,
    "preflight_messages": preflight_messages,
    "removal_node": named_node,
    "removal": plan_removal,
    "recover_confirmation": confirm,
    "recover": plan_recovery,
    "recover_lost_nodes": lost_nodes,
    "readdress": decide_moves,
    "move_volume": move_volume,
    "restore_volume": restore_volume,
    "drill": drill,
    "undo_restore": undo_restore,
    "data_step": data_step,
    "restored_services": restored_services,
    "list_snapshots": list_snapshots,
    "backup_volume": backup_volume.choose_backups,
    "backup_volume_result": backup_volume.judge_backups,
    "reboot": lambda run: plan_batches(run, "reboot"),
    "upgrade": lambda run: plan_batches(run, "upgrade"),
    "reset_confirmation": confirm_reset,
    "reset_services": all_services_absent,
    "exec": choose_task,
    "rotate": rotate,
    "scale": scale,
    "scaled_volumes": scaled_volumes,
    "verify_plan": verify_plan,
    "verify_report": combine,
}
BEFORE_PLAN = ("view", "role", "needed_hosts", "paths", "images_source", "verify_plan", "verify_report")
"""These continue with the valid variables. The plan reports the others later, all at once, or the task that needs them."""

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role preflight."""

from __future__ import annotations

import time

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..cluster_role.ipsec_addresses import encryption_problems
from ..firewall_role.limits import RUN_THE_ROLE
from ..networks_role.requested import requested_ingress, swarm_networks
from ..nodes_role.availability import drained_hosts
from .checks import site_messages
from .encryption import member_options, unrelated_checks, untested_hosts
from .hosts import check_hosts


@module_task(problems=lambda run: run.hosts.address_problems, only_reads=True)
def exchange_test_packets(run: Run) -> Json:
    """Return the options with which a host exchanges test packets with all others."""
    seconds = run.own.preflight_seconds or 30 + 2 * len(run.active)
    options = {"own": run.host, "encrypted": run.hosts.encrypted, "seconds": seconds, "reference_clock": time.time()}
    return {**_preflight(run), **options, **member_options(run)}


@module_task()
def judge_preflight(run: Run) -> Json:
    """Return the options for the checks of all hosts together. `--limit` can exclude the managers."""
    acting = run.site[run.hosts.manager or run.host]
    ignored = [*run.own.preflight_ignore, *unrelated_checks(run)]
    if run.limited:
        ignored.append("ManagerCount")
    return {
        **_preflight(run),
        **preflight_networks(run),
        "default_addr_pool": acting.cluster_settings.get("default_addr_pool") or [],
        "ignore": ignored,
    }


@decision()
def collect_preflight_messages(run: Run) -> Json:
    """Return the problems and warnings of the test before a change. Raises SwarmError."""
    runs_firewall = run.planning and not run.selection and run.selects("firewall")
    opened = [name for name in run.active if runs_firewall and run.site[name].value("firewall_state") != "absent"]
    variables = {name: run.site[name].raw for name in run.active}
    results = check_hosts(judge_preflight(run), variables, run.hosts.addresses, opened, drained_hosts(run))
    problems, warnings = site_messages(results)
    is_closed = any(result.name == "PortReachable" and result.state == "error" for result in results)
    if is_closed and run.hosts.newly_encrypted and not runs_firewall:
        problems = [*problems, f"This run does not open ESP in the firewalls of the hosts. To do so, first run {RUN_THE_ROLE}."]
    return {"problems": [*problems, *encryption_problems(run)], "warnings": [*warnings, *untested_hosts(run)]}


def _preflight(run: Run) -> Json:
    return {"peers": run.hosts.preflight_peers, "data_path_port": run.own.preflight_data_path_port or run.hosts.data_path_port}


def preflight_networks(run: Run) -> Json:
    """Return the networks that the preflight compares with the hosts. An ingress network that exists keeps its MTU."""
    acting = run.site[run.hosts.manager or run.host]
    mtu = run.info_of(run.live_manager).get("overlays", {}).get("_ingress_mtu") if run.live_manager else None
    existing = [] if requested_ingress(acting) else [{"name": "ingress", "mtu": mtu}]
    return {"networks": [*existing, *swarm_networks(acting)], "encrypted": run.hosts.encrypted}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the tasks of the role ingress: those on a manager, and those of the bypass on each node."""

from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.address_plan import parse_host_addresses
from ....module_utils._networks.definitions.free_subnets import first_ingress_subnet
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.objects import INGRESS_RESULT
from ..corrections import with_corrections
from ..networks_role.addresses import earlier_phases, host_addresses
from ..networks_role.requested import encryption_problems, requested_ingress
from ..registry_logins import registry_logins


@module_task(problems=lambda run: encryption_problems(run, requested_ingress(run.own)), on_manager=True, variables=("ingress_network",))
def configure_ingress(run: Run) -> Json | None:
    """Return the ingress network, and the nodes on which this run can start a bypass."""
    options = ingress_options(run)
    if options is None:
        return None
    if run.live_manager and not options["resume_only"]:
        options.update(registry_logins(run))
    nodes = list(filter(None, (_node_id(run, host) for host in run.active)))
    return with_corrections(run, {**options, "_bypass": {"enabled": run.own.value("ingress_bypass"), "nodes": nodes}})


@module_task()
def start_bypass(run: Run) -> Json | None:
    """Return the options that start the bypass, if the manager chose this node."""
    return _bypass(run, "present") if _node_id(run, run.host) in run.result(INGRESS_RESULT)["_bypass"]["start"] else None


@module_task()
def remove_bypass(run: Run) -> Json | None:
    """Return the options that remove the bypass. Any node can have one from an interrupted run."""
    return _bypass(run, "absent") if _node_id(run, run.host) else None


def _bypass(run: Run, state: str) -> Json:
    return {"state": state, "routes": run.result(INGRESS_RESULT)["_bypass"]["routes"], **run.own.options("ingress", "wait_timeout")}


def _node_id(run: Run, host: str) -> str:
    return str(run.info_of(host).get("membership", {}).get("node_id") or "")


def ingress_options(run: Run) -> Json | None:
    """Return the options of the ingress network.

    Without a requested network, only an interrupted replacement is completed. That of a new swarm is made to fit its hosts.
    """
    own, hosts = run.own, host_addresses(run)
    requested = dict(own.ingress_network)
    if not run.live_manager:
        addresses = parse_host_addresses({**hosts, "_site": earlier_phases(run)})
        free = "" if requested.get("subnets") else first_ingress_subnet(addresses)
        requested.update(addresses.chosen_mtu(requested))
        if free:
            requested["subnets"] = [{"subnet": free}]
        hosts["_site"]["ingress_subnet"] = free
    if not (requested or run.live_manager):
        return None
    return {**requested, "resume_only": not requested, **own.options("ingress", "replace", "wait_timeout"), **hosts}


@module_task()
def clear_udp_flows(run: Run) -> Json | None:
    """Return the options of the module that clears stale conntrack entries for the new UDP ports of the routing mesh."""
    return {"ports": run.hosts.new_udp_ports} if run.hosts.new_udp_ports and not run.check_mode else None

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host with Docker's firewall backend nftables must know about the swarm and the inventory."""

from ....module_utils._base.core.constraint import HOSTNAME, ID, NODE_LABELS, ROLE
from ....module_utils._base.core.table import Document, Json
from ..._members.placement import may_run
from ..._model.run import Run
from ..._model.variables import Variables
from ..entries import present
from ..networks_role.requested import requested_local


def ports_elsewhere(run: Run, host: str) -> list[str]:
    """Return the equal ports of the services that their constraints keep off a host, before and after the run."""
    swarm: Document = run.info_of(run.hosts.manager or run.host)
    ports, membership = swarm.get("_same_ports"), run.info_of(host).get("membership")
    if not (ports and membership):
        return []
    own, hostname = run.site[host], membership.get("hostname", "")
    current = [node for node in swarm.get("nodes", ()) if node["id"] == membership["node_id"]]
    labels = {**(current[0]["labels"] if current else {}), **own.nodes_labels}
    role = own.nodes_role or ("manager" if host in run.site.groups.managers else "worker")
    nodes = [*current, {"id": membership["node_id"], "hostname": hostname, "role": role, "labels": labels}]
    # a host without Docker has not reported its hostname
    keys = (ID, ROLE, NODE_LABELS, HOSTNAME) if hostname else (ID, ROLE, NODE_LABELS)
    return [port for port, constraints in ports.items() if not any(may_run(constraints, node, keys) for node in nodes)]


def nftables_needs(run: Run) -> Json:
    """Return the fields of Needs. The role networks reports the mistakes in its variables."""
    quiet = Variables(run.own.raw, run.own.template)
    of_swarm = present(quiet.networks_list)
    bridges = [network for network in present(requested_local(quiet)) if network.get("driver", "bridge") == "bridge"]
    bridges += [network for network in of_swarm if network.get("driver") == "bridge"]
    return {
        "elsewhere": ports_elsewhere(run, run.host),
        "ipv6": any(network.get("enable_ipv6") for network in bridges),
        "dsr": any("dsr" in (network.get("driver_opts") or {}) for network in of_swarm),
    }

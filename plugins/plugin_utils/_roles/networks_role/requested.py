# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The networks that the inventory and its Compose files define."""

from collections.abc import Sequence

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import subnet
from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.rules.peers import with_separate_data_path
from ....module_utils._networks.definitions.model import is_encrypted
from ..._model.run import Run
from ..._model.variables import Variables
from ..entries import names, present


def requested_ingress(own: Variables) -> list[Json]:
    """Return the ingress network of the inventory, if it has one."""
    return [{"name": "ingress", **own.ingress_network}] if own.ingress_network else []


def stack_networks(own: Variables) -> list[Json]:
    """Return the networks in the Compose files."""
    return [dict(network) for stack in own.stacks for network in stack.networks]


def swarm_networks(own: Variables) -> list[Json]:
    """Return all networks of the swarm that the inventory defines: the ingress network, its own list, and those of stacks."""
    return present([*requested_ingress(own), *own.networks_list, *stack_networks(own)])


def requested_local(own: Variables) -> list[Json]:
    """Return the networks of one host: those of its groups, and its own."""
    networks = list(own.networks_local)
    if "networks_local" not in own.raw:
        networks += own.swarm_host_local_networks or ()
    return networks


def encryption_problems(run: Run, networks: Sequence[Json]) -> list[str]:
    """Return a problem if Docker would send the traffic of one of these networks in cleartext, although it is encrypted."""
    encrypted = names(filter(is_encrypted, present(networks)))
    if not encrypted or run.own.networks_skip_encryption_check:
        return []
    try:
        hosts = with_separate_data_path(run.documents(run.known_hosts))
    except SwarmError as error:
        return [*run.hosts.address_problems] or [str(error)]
    message = (
        f"{', '.join(encrypted)}: Docker does not encrypt these networks, because the hosts {list_names(hosts)} have a separate address "
        "for container traffic. It sends the traffic unencrypted, and drops it on the other side (moby/moby#41421). Use the same address "
        "for swarm_address and swarm_data_path_addr (playbook readdress), or remove `encrypted`. If your version of Docker Engine encrypts "
        "such networks, set `networks_skip_encryption_check: true`."
    )
    return [message] if hosts else []


def all_services(own: Variables) -> list[Json]:
    """Return the services of the list and of the stacks."""
    return present([*own.services_list, *own.stack_services])


def missing_networks(run: Run, services: Sequence[Json]) -> list[str]:
    """Return a problem if these services need a network of the inventory that the tags keep `site` from creating."""
    if not run.pending("services", "stacks") or run.pending("networks") or not run.own.is_whole or "networks" not in run.info:
        return []
    used = {network.get("name") for service in present(services) for network in service.get("networks") or ()}
    missing = sorted(used.intersection(names(present(run.own.networks_list))).difference(names(run.info["networks"])))
    fix = "Remove networks from --skip-tags" if "networks" in run.skipped_tags else "Add networks to --tags"
    return [f"network {name}: services need it, but it does not exist yet. {fix}." for name in missing]


def defined_network(network: Json) -> Json:
    """Return what the plan of a container must know about a network of the swarm that the run creates or recreates."""
    subnets = [pool["subnet"] for pool in network.get("subnets") or () if is_subnet(pool.get("subnet"))]
    return {"subnets": subnets, "driver": network.get("driver", "overlay"), "recreated": network.get("replace", "never") != "never"}


def overlay_subnets(networks: Sequence[Json]) -> dict[str, str]:
    """Return the subnets of the overlay networks among these, each with the name of its network."""
    overlays = [network for network in networks if (network.get("driver") or "overlay") == "overlay"]
    return {subnet(own): network["name"] for network in overlays for own in defined_network(network)["subnets"]}


def is_subnet(text: str) -> bool:
    """Return whether a text is a valid subnet. The plan of the networks reports the others."""
    try:
        return bool(subnet(text))
    except ValueError:
        return False

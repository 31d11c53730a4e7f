# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory of a world. One global service has all networks and ports, since each task costs time."""

from changes.rows import CLIENT, INGRESS, NETWORKS, QUICKLY, Json, on, port, service

from .world import ENCRYPTED_NETWORKS, HOST_PORT, LIMITS, MANAGER, OPEN_PORT, WORKER, World

# four nodes share the cores of one machine
SETTINGS = {"swarm_wait_timeout": 400, "firewall_confirm_within": 300, "swarm_settings": {"dispatcher_heartbeat_period": "10s"}}
PLAIN_NETWORK = NETWORKS[0]


def variables(world: World) -> Json:
    encrypted = enumerate(ENCRYPTED_NETWORKS[: world.networks], 2)
    networks = [PLAIN_NETWORK, *({"name": name, "subnet": f"10.20.{number}.0/24", "encrypted": True} for number, name in encrypted)]
    ports = [port(number, "host" if number == HOST_PORT else "ingress") for number in (OPEN_PORT, *LIMITS)]
    client = service(CLIENT, *ports, mode="global", networks=[on(network["name"]) for network in networks], update_config=QUICKLY)
    entries = {
        **SETTINGS,
        "swarm_ingress": {**INGRESS, "encrypted": world.encrypted_ingress},
        "swarm_networks": networks,
        "swarm_services": [client],
        "swarm_published": [{"port": number, "sources": ["peers"]} for number in LIMITS[: world.limits]],
    }
    if world.card:
        entries["swarm_address"] = world.card
    return entries


def inventory(world: World, connection: Json) -> Json:
    """`connection` has the variables with which Ansible reaches the lab."""
    groups: Json = {MANAGER: {}, WORKER: {}}
    for node in world.those(lambda host: host.listed):
        host = world.hosts[node]
        groups[host.role][node] = {"ansible_host": min(world.addresses(node))}
        if world.card and not host.up:
            # only the host knows the address of its interface
            groups[host.role][node]["swarm_address"] = world.addresses(node)[0]
        if host.availability:
            groups[host.role][node]["swarm_availability"] = host.availability
    children = {f"swarm_{role}s": {"hosts": hosts} for role, hosts in groups.items()}
    return {"swarm": {"children": children, "vars": {**connection, **variables(world)}}}

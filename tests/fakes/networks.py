# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Creates, allocates and refuses networks like the Engine. A function that names no version has the messages of Engine 20.10."""

import ipaddress
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .refusal import Refusal

Json = dict[str, Any]
VNI_OPTION = "com.docker.network.driver.overlay.vxlanid_list"


def scope_of(body: Mapping[str, Any]) -> str:
    """The scope of a new network."""
    return str(body.get("Scope") or ("swarm" if body.get("Driver") == "overlay" and not body.get("ConfigOnly") else "local"))


def refuse(body: Mapping[str, Any], existing: Sequence[Mapping[str, Any]]) -> None:
    """The checks that the Engine makes first, for networks of every scope (moby libnetwork validateConfiguration)."""
    if any(each["Name"] == body["Name"] for each in existing):
        raise Refusal(409, f"network with name {body['Name']} already exists")
    if body.get("Driver") == "overlay" and body.get("Scope") == "local":
        raise Refusal(403, "cannot downgrade network scope for overlay networks")
    if body.get("Driver") not in (None, "overlay", "bridge", "macvlan", "ipvlan", "host", "null"):
        raise Refusal(404, f'plugin "{body["Driver"]}" not found')
    if body.get("ConfigOnly"):
        if any(body.get(key) for key in ("Ingress", "Internal", "Attachable", "Scope")):
            details = "Network operator fields like [ ingress | internal | attachable | scope ] are not supported."
            raise Refusal(403, f"configuration network can only contain network specific fields. {details}")
        if body.get("ConfigFrom"):
            raise Refusal(403, "a configuration network cannot depend on another configuration network")
    ipam = body.get("IPAM") or {}
    if body.get("ConfigFrom") and any((ipam.get("Config"), ipam.get("Options"), *(body.get(key) for key in ("Labels", "Options")))):
        raise Refusal(403, "user specified configurations are not supported if the network depends on a configuration network")


def refuse_addresses(body: Mapping[str, Any]) -> None:
    """Since Engine 25, the addresses of a network of any scope are checked before it is created. Only the first mistake is simulated."""
    for entry in (body.get("IPAM") or {}).get("Config") or ():
        subnet = subnet_of(entry["Subnet"])
        if subnet.version == 6 and not body.get("EnableIPv6"):
            continue
        for noun, given in (("subnet", entry["Subnet"]), ("ip-range", entry.get("IPRange"))):
            if given and ipaddress.ip_interface(given).ip != subnet_of(given).network_address:
                raise _invalid(f"{noun} {given}: it should be {subnet_of(given)}")
        if outside(entry.get("Gateway"), entry["Subnet"]):
            raise _invalid(f"gateway {entry['Gateway']}: parent subnet {subnet} doesn't contain this address")


def _invalid(mistake: str) -> Refusal:
    return Refusal(400, f"invalid network config:\ninvalid {mistake}")


def new_network(body: Mapping[str, Any], identity: str, created: str) -> Json:
    """An entry of GET /networks before the allocation."""
    ipam = body.get("IPAM") or {}
    return {
        "Name": body["Name"],
        "Id": identity,
        "Created": created,
        "Scope": scope_of(body),
        "Driver": "null" if body.get("ConfigOnly") else body.get("Driver") or "bridge",
        "EnableIPv4": body.get("EnableIPv4") is not False,
        "EnableIPv6": bool(body.get("EnableIPv6")),
        "IPAM": {
            "Driver": ipam.get("Driver") or "default",
            "Options": dict(ipam["Options"]) if ipam.get("Options") else None,
            "Config": [dict(each) for each in ipam.get("Config") or ()],
        },
        "Internal": bool(body.get("Internal")),
        "Attachable": bool(body.get("Attachable")),
        "Ingress": bool(body.get("Ingress")),
        "ConfigFrom": {"Network": (body.get("ConfigFrom") or {}).get("Network") or ""},
        "ConfigOnly": bool(body.get("ConfigOnly")),
        "Containers": None,
        "Options": dict(body.get("Options") or {}),
        "Labels": dict(body.get("Labels") or {}),
    }


def listed(network: Json, major: int) -> Json:
    """A network as the API shows it. EnableIPv4 is new in Engine 28, and 29 leaves out the subnets of a config-only network."""
    if major < 28:
        return {key: value for key, value in network.items() if key != "EnableIPv4"}
    if major >= 29 and network["ConfigOnly"]:
        return {**network, "IPAM": {**network["IPAM"], "Config": None}}
    return network


def can_allocate(network: Json, major: int) -> bool:
    """Since Engine 27, the leader fails on an IPv6 subnet."""
    return major < 27 or all(subnet_of(entry["Subnet"]).version == 4 for entry in network["IPAM"]["Config"])


def allocate_local(network: Json, existing: Iterable[Mapping[str, Any]]) -> None:
    """Allocate the addresses of a local network, from its config-only network or from the pool of the Engine."""
    others = list(existing)
    if network["ConfigOnly"]:
        return
    if network["Driver"] in ("host", "null"):
        raise Refusal(403, f'only one instance of "{network["Driver"]}" network is allowed')
    name = network["ConfigFrom"]["Network"]
    if name:
        source = next((each for each in others if each["Name"] == name and each["ConfigOnly"]), None)
        if source is None:
            raise Refusal(404, f'configuration network "{name}" does not exist')
        network.update({key: source[key] for key in ("IPAM", "Options", "Labels", "EnableIPv4", "EnableIPv6")})
    configs = network["IPAM"]["Config"]
    held = [subnet_of(entry["Subnet"]) for other in others if not other["ConfigOnly"] for entry in other["IPAM"]["Config"] or ()]
    if network["EnableIPv4"] and not any(subnet_of(entry["Subnet"]).version == 4 for entry in configs):
        pool = ipaddress.ip_network("172.16.0.0/12")
        free = next(each for each in pool.subnets(new_prefix=16) if not any(each.overlaps(one) for one in held))
        configs.insert(0, {"Subnet": str(free), "Gateway": str(free[1])})
    if any(
        subnet_of(entry["Subnet"]).overlaps(one) for entry in configs for one in held if one.version == subnet_of(entry["Subnet"]).version
    ):
        raise Refusal(403, "Pool overlaps with other one on this address space")


def refuse_local_removal(
    network: Mapping[str, Any], existing: Iterable[Mapping[str, Any]], containers: Iterable[Mapping[str, Any]]
) -> None:
    """Refuse to remove a network in use."""
    if any(each["ConfigFrom"]["Network"] == network["Name"] for each in existing if each["Scope"] == "local"):
        raise Refusal(403, f'error while removing network: configuration network "{network["Name"]}" is in use')
    for container in containers:
        if any(each["NetworkID"] == network["Id"] for each in container["NetworkSettings"]["Networks"].values()):
            raise Refusal(403, f"error while removing network: network {network['Name']} id {network['Id']} has active endpoints")


def allocate_swarm_wide(network: Json, swarm: Mapping[str, Any], numbers: Iterator[int], others: Sequence[Mapping[str, Any]]) -> bool:
    """Allocate the subnets and VNIs of a network of the swarm. False if this is not possible: then it never gets them.

    A network with a driver for one host loses its addresses and options. All networks lose their auxiliary addresses.
    """
    if network["Driver"] != "overlay":
        network.update(IPAM={"Driver": "", "Options": None, "Config": []}, Options=None, Labels=network["Labels"] or None)
        return True
    ipam = network["IPAM"]
    if ipam["Options"]:
        ipam["Options"]["com.docker.network.ipam.serial"] = "true"
    configs = ipam["Config"]
    held = [subnet_of(entry["Subnet"]) for other in others for entry in other["IPAM"]["Config"] or ()]
    if not configs:
        pools = [ipaddress.ip_network(pool) for pool in swarm["DefaultAddrPool"] or ["10.0.0.0/8"]]
        chunks = (each for pool in pools for each in pool.subnets(new_prefix=swarm["SubnetSize"]))
        free = next((each for each in chunks if not any(each.overlaps(one) for one in held if one.version == each.version)), None)
        if free is None:
            return False
        configs.append({"Subnet": str(free)})
    elif any(_overlap(subnet_of(entry["Subnet"]), one) for entry in configs for one in held):
        return False
    for entry in configs:
        entry.pop("AuxiliaryAddresses", None)
        entry.setdefault("Gateway", str(subnet_of(entry.get("IPRange") or entry["Subnet"])[0 if entry.get("IPRange") else 1]))
    return _allocate_vnis(network, numbers, others)


def _allocate_vnis(network: Json, numbers: Iterator[int], others: Iterable[Mapping[str, Any]]) -> bool:
    requested = [vni for vni in str(network["Options"].get(VNI_OPTION) or "").split(",") if vni]
    held = {vni for other in others for vni in str((other["Options"] or {}).get(VNI_OPTION) or "").split(",")}
    count = len(network["IPAM"]["Config"])
    if any(not vni.isdigit() or int(vni) >= 2**24 or vni in held for vni in requested[:count]):
        return False
    chosen = [str(4095 + next(numbers)) for _subnet in range(count - len(requested))]
    network["Options"][VNI_OPTION] = ",".join([*requested[:count], *chosen])
    return True


def unallocated(network: Mapping[str, Any]) -> Json:
    """A network of the swarm in the list before its allocation."""
    return {**network, "Driver": "", "IPAM": {"Driver": "", "Options": None, "Config": None}, "Options": None, "Labels": None}


def subnet_of(address: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    """The subnet of an address with a prefix."""
    return ipaddress.ip_network(address, strict=False)


def _overlap(one: Any, other: Any) -> bool:
    return bool(one.version == other.version and one.overlaps(other))


def outside(gateway: str | None, subnet: str) -> bool:
    """Whether a gateway is outside of its subnet."""
    return bool(gateway) and ipaddress.ip_address(gateway) not in subnet_of(subnet)

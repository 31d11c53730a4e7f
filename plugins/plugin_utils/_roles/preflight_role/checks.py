# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks before a swarm is created or gets new hosts. Each has a name, with which users can ignore it."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from ....module_utils._base.core.clocks import clock_skews
from ....module_utils._base.core.engine_changes import EngineVersion, has_other_spi
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.preflight.peers import DENIED
from ....module_utils._hosts.settings.model import FEATURES
from ....module_utils._hosts.settings.outer_host import missing_modules
from ....module_utils._networks.definitions.address_plan import collect_host_addresses
from ....module_utils._networks.definitions.model import DEFAULT_MTU, container_mtu, is_encrypted, underlay_mtu
from ..._results.common import LIVE_MANAGER_INFO
from .model import Preflight, PreflightProblem, Result, name_hosts
from .reachability import own_addresses, port_reachable

CLOCK_WARNING, CLOCK_ERROR = 60.0, 3600.0
FREE_PERCENT = 10.0
MAX_MANAGERS = 7
type Version = tuple[int, ...]


def path_mtu(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Check whether the packets of the networks fit between the hosts. A new network without an MTU gets one that fits the routes."""
    sizes: dict[tuple[str, str], int] = {}
    networks = preflight.networks or ({"name": "ingress"},)
    largest = max(_largest_packet(network) for network in networks)
    for sender in preflight.peers:
        for receiver in preflight.peers:
            sent = preflight.facts.get(sender.name, {}).get("sent", {}).get(receiver.name, {}).get("mtu")
            arrived = preflight.facts.get(receiver.name, {}).get("arrived", {}).get(sender.data_path, {})
            size = arrived.get(f"{preflight.data_path_port}/udp")
            # The large packet is lost if something between the hosts has a smaller MTU. That is fine if no network sends such packets.
            if sent and size and (size == sent or sent <= largest):
                sizes[sender.name, receiver.name] = size if size == sent else 0
    if not sizes:
        return
    (source, destination), smallest = min(sizes.items(), key=lambda item: item[1])
    if not smallest:
        text = f"large packets from {source} to {destination} are lost, although the interface of {source} can send them"
        yield PreflightProblem(text, "Set the same MTU on the hosts and on all networks between them")
        return
    for network in networks:
        encrypted = is_encrypted(network)
        needed = underlay_mtu(int(network["mtu"]), encrypted) if network.get("mtu") else 0
        if needed > smallest:
            text = (
                f"network {network['name']} sends packets of {needed} bytes, but {source} can send only {smallest} bytes to {destination}"
            )
            yield PreflightProblem(text, f"Set `mtu: {container_mtu(smallest, encrypted)}` for this network")


def _largest_packet(network: Document) -> int:
    if not network.get("mtu"):
        return DEFAULT_MTU
    return underlay_mtu(int(network["mtu"]), is_encrypted(network))


def subnet_overlap(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the subnets of networks that hosts use."""
    hosts = [
        {"inventory_hostname": name, LIVE_MANAGER_INFO.name: {"addresses": facts["addresses"]}} for name, facts in preflight.facts.items()
    ]
    used = collect_host_addresses(hosts)["used_subnets"]
    subnets = []
    for network in preflight.networks:
        for entry in network.get("subnets") or ():
            subnet = entry["subnet"] if isinstance(entry, Mapping) else entry
            subnets.append((f"network {network['name']}", subnet))
    subnets += [("default_addr_pool", pool) for pool in preflight.pools]
    for name, subnet in subnets:
        for taken in used:
            if overlap(str(subnet), taken["subnet"]):
                text = f"{name}: {subnet} overlaps {taken['subnet']} ({taken['used_by']})"
                yield PreflightProblem(text, "Use a subnet that is free on every host", warning=name == "default_addr_pool")


def clock_skew(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the clocks that differ from the one of most hosts."""
    offsets = {name: float(facts["clock_offset"]) for name, facts in preflight.facts.items() if facts["clock_offset"] is not None}
    for name, skew in clock_skews(offsets).items():
        if abs(skew) > CLOCK_WARNING:
            text = f"the clock of {name} is {abs(skew):.0f} s {'ahead of' if skew > 0 else 'behind'} the others"
            place = "the outer host of this container" if name in _containers(preflight) else "this host"
            yield PreflightProblem(text, f"Run `timedatectl set-ntp true` on {place}", warning=abs(skew) < CLOCK_ERROR)


def _kernel(*names: str) -> Callable[[Preflight], Iterator[PreflightProblem]]:
    """Return a check of kernel features, by their names in _hosts/settings/model.py."""

    def check(preflight: Preflight) -> Iterator[PreflightProblem]:
        for feature in FEATURES:
            hosts = [host for host, facts in preflight.facts.items() if feature.name in names and feature.name in facts["features"]]
            if hosts:
                text = f"{name_hosts(hosts, len(preflight.facts))}: the kernel does not support {feature.description} ({feature.option})"
                fix = "Run the playbook site, which names the missing package"
                if set(hosts).issubset(_containers(preflight)):
                    fix = _capitalized(missing_modules([feature])[0].fix)
                yield PreflightProblem(text, fix)

    return check


def _containers(preflight: Preflight) -> list[str]:
    return [name for name, facts in preflight.facts.items() if facts.get("container") is not None]


def _capitalized(fix: str) -> str:
    return fix[0].upper() + fix[1:]


def outer_hosts(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Report what hosts that are containers need from their outer host."""
    affected: dict[Problem, list[str]] = {}
    for name in _containers(preflight):
        for fields in preflight.facts[name]["container"]:
            affected.setdefault(Problem(**fields), []).append(name)
    for problem, hosts in affected.items():
        text = f"{name_hosts(hosts, len(preflight.facts))}: {problem.item}: {problem.reason}"
        yield PreflightProblem(text, _capitalized(problem.fix), warning=True)


def engine_versions(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the Engines that are too old, or that do not work together."""
    versions = _versions(preflight)
    for name, version in versions.items():
        if version < (20, 10):
            yield PreflightProblem(f"{name} has Docker {version}", "Upgrade it to 20.10 or newer")
    changed = [name for name, version in versions.items() if has_other_spi(str(version))]
    if preflight.encrypted and 0 < len(changed) < len(versions):
        text = f"{', '.join(changed)}: encrypted networks do not work between this version of Docker and the others (moby/moby#51798)"
        yield PreflightProblem(text, "Upgrade these hosts to Docker 29.2.1 or newer")
    majors = {version.major for version in versions.values()}
    if len(majors) > 1:
        text = f"the hosts have different versions of Docker: {', '.join(sorted({str(version) for version in versions.values()}))}"
        yield PreflightProblem(text, "Upgrade the older ones", warning=True)


@dataclass(frozen=True)
class Vulnerability:
    """A known vulnerability, with the first affected and the first fixed version of each branch."""

    id: str
    affected: tuple[tuple[Version, Version], ...]
    impact: str
    only_encrypted: bool = False
    only_firewalld: bool = False


VULNERABILITIES = (
    Vulnerability(
        "CVE-2023-28840",
        (((1,), (20, 10, 24)), ((23, 0, 0), (23, 0, 3))),
        "packets of encrypted networks can be sent and accepted unencrypted",
        only_encrypted=True,
    ),
    Vulnerability(
        "CVE-2025-54388",
        (((28, 2, 0), (28, 3, 3)),),
        "a reload of firewalld opens ports that were published on 127.0.0.1",
        only_firewalld=True,
    ),
    Vulnerability(
        "CVE-2025-54410",
        (((1,), (25, 0, 13)), ((26, 0, 0), (28, 0, 0))),
        "a reload of firewalld ends the isolation of networks",
        only_firewalld=True,
    ),
)
"""Vulnerabilities of Docker's networks. The role firewall protects from CVE-2026-92542."""


def engine_vulnerable(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the Engines with a known vulnerability of their networks."""
    versions = _versions(preflight)
    for vulnerability in VULNERABILITIES:
        hosts = [name for name, version in versions.items() if any(first <= version < fixed for first, fixed in vulnerability.affected)]
        hosts = [name for name in hosts if preflight.facts[name]["firewalld"] or not vulnerability.only_firewalld]
        if hosts and (preflight.encrypted or not vulnerability.only_encrypted):
            text = f"{vulnerability.id} on {name_hosts(hosts, len(versions))}: {vulnerability.impact}"
            yield PreflightProblem(text, f"Upgrade Docker to {EngineVersion(vulnerability.affected[-1][1])} or newer", warning=True)


def _versions(preflight: Preflight) -> dict[str, EngineVersion]:
    return {name: version for name, facts in preflight.facts.items() if (version := EngineVersion.parse(facts["engine"]))}


def unique_hosts(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find copies of a machine, and hosts with the same name."""
    for key, what, fix in (
        ("machine", "machine ID", "On the copies, delete /etc/machine-id, run `systemd-machine-id-setup`, and reboot"),
        ("hostname", "hostname", "Give each host its own name: the swarm lists nodes by it"),
    ):
        owners: dict[str, list[str]] = {}
        for name, facts in preflight.facts.items():
            owners.setdefault(facts[key], []).append(name)
        for names in owners.values():
            if len(names) > 1:
                yield PreflightProblem(f"{', '.join(names)} have the same {what}", fix, warning=True)


def managers(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Check the number of managers, of which a majority must run."""
    count = sum(peer.manager for peer in preflight.peers)
    if count == 0:
        yield PreflightProblem("no host is a manager", "Add a host to the group swarm_managers")
    elif count % 2 == 0:
        yield PreflightProblem(
            f"{count} managers tolerate no more failures than {count - 1}", f"Use {count - 1} or {count + 1} managers", warning=True
        )
    elif count > MAX_MANAGERS:
        yield PreflightProblem(f"{count} managers slow down each change of the swarm", "Use 3, 5 or 7 managers", warning=True)


def disk_space(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the hosts without space for images."""
    for name, facts in preflight.facts.items():
        for disk in facts["disks"]:
            free = min(disk["free_space"], disk["free_files"])
            if free < FREE_PERCENT:
                yield PreflightProblem(f"{name}: only {free} % of {disk['path']} is free", "Free space for images and logs", warning=True)


type Check = Callable[[Preflight], Iterator[PreflightProblem]]
CHECKS: Mapping[str, tuple[Check, str]] = {
    "AddressAssigned": (own_addresses, "each host has its address"),
    "PortReachable": (port_reachable, "the hosts reach each other on all ports"),
    "PathMTU": (path_mtu, "the packets of all networks fit between the hosts"),
    "SubnetOverlap": (subnet_overlap, "no host uses a subnet of the networks"),
    "ClockSkew": (clock_skew, "the clocks agree"),
    "KernelVXLAN": (_kernel("veth", "bridge", "vxlan"), "supported on each host"),
    "KernelIPVS": (_kernel("ipvs", "mark", "ipvs_match", "redirect", "addrtype"), "supported on each host"),
    "KernelIPsec": (_kernel("esp", "policy_match", "vni_match"), "supported, or not needed"),
    "OuterHost": (outer_hosts, "the containers get what they need from their outer host"),
    "EngineVersions": (engine_versions, "the installed versions of Docker work together"),
    "EngineVulnerable": (engine_vulnerable, "no known vulnerability of the networks"),
    "HostUnique": (unique_hosts, "each host has its own name and machine ID"),
    "ManagerCount": (managers, "an odd number of managers"),
    "DiskSpace": (disk_space, f"at least {FREE_PERCENT:g} % free"),
}
"""All checks in the order of the table, with the text for a passed one."""


def _untested(preflight: Preflight) -> dict[str, str]:
    """Return what the checks have left out, by their names."""
    found = {}
    if not _versions(preflight):
        found = dict.fromkeys(("EngineVersions", "EngineVulnerable"), "Docker is not installed yet")
    if not preflight.encrypted:
        found["KernelIPsec"] = "no network is encrypted"
    if not preflight.pairs:
        return {**found, **dict.fromkeys(("PortReachable", "PathMTU", "ClockSkew", "HostUnique"), "the run has only one host")}
    data_path = f"{preflight.data_path_port}/udp"
    for sender, receiver in preflight.pairs:
        between = f"from {sender.name} to {receiver.name}"
        if data_path not in preflight.needed(sender, receiver):
            reason = "only IPv4 is tested" if ":" in sender.data_path + receiver.data_path else "both are in the swarm"
            found["PortReachable"] = found["PathMTU"] = f"the path {between}, since {reason}: run the playbook doctor"
        elif data_path not in preflight.facts[receiver.name]["arrived"].get(sender.data_path, {}):
            found["PathMTU"] = f"no packet to {data_path} has arrived {between}: run the playbook doctor"
    return found


def _reached(preflight: Preflight) -> str:
    """Return the text for a passed PortReachable, with the ports that were not tested between all hosts."""
    left_out = []
    if any(peer.member for peer in preflight.peers):
        left_out.append("7946/udp")
    data_path = f"{preflight.data_path_port}/udp"
    if any(sent.get(data_path) == DENIED for facts in preflight.facts.values() for sent in facts["sent"].values()):
        left_out.append(data_path)
    if not left_out:
        return CHECKS["PortReachable"][1]
    tested = sorted({port for pair in preflight.pairs for port in preflight.needed(*pair)}.difference(left_out))
    return f"{', '.join(tested)} arrive. Not tested on members: {', '.join(left_out)}. For these, run the playbook doctor"


def run_checks(preflight: Preflight, ignored: Sequence[str] = ()) -> tuple[Result, ...]:
    """Return the results of all checks. Those in `ignored` stop no run. Raises SwarmError if no check has one of these names."""
    unknown = sorted(set(ignored) - CHECKS.keys())
    if unknown:
        raise SwarmError(f"preflight_ignore: {', '.join(unknown)} is not the name of a check. Use {', '.join(CHECKS)}.")
    untested, texts = _untested(preflight), {"PortReachable": _reached(preflight)}
    problems = {name: tuple(check(preflight)) for name, (check, _passed) in CHECKS.items()}
    if problems["AddressAssigned"] and "AddressAssigned" not in ignored:
        # packets to a wrong address say nothing about the network
        for name in ("PortReachable", "PathMTU"):
            problems[name], untested[name] = (), "a host does not have its address"
    return tuple(
        Result(name, problems[name], texts.get(name, passed), name in ignored, untested.get(name, ""))
        for name, (_check, passed) in CHECKS.items()
        if name != "OuterHost" or _containers(preflight)
    )


STOP_THE_SITE = ("AddressAssigned", "PortReachable")
WARN_THE_SITE = ("PathMTU", "EngineVersions", "EngineVulnerable")
"""These stop no run of `site`: it can upgrade Docker, and an existing network can have an MTU that is not in the inventory.
The doctor and the playbook preflight have the advice about names and disks."""


def site_messages(results: Sequence[Result]) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings for the plan of the site. The plans of the roles report what the other checks find."""
    problems = []
    warnings = []
    for result in results:
        if result.ignored:
            continue
        texts = [f"{result.name}: {problem.text}. {problem.fix}." for problem in result.problems]
        if result.name in STOP_THE_SITE and result.state == "error":
            problems += [f"{text} To continue anyway, add {result.name} to preflight_ignore." for text in texts]
        elif result.name in (*STOP_THE_SITE, *WARN_THE_SITE):
            warnings += texts
    return problems, warnings

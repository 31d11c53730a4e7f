# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts share each floating address, the options of the module `_floating`, and whether each address is on one host."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._firewall.rules.peers import peers
from ....module_utils._hosts.floating_addresses.model import UNIT, VARIABLE, Address, parse_address
from ..._inventory.source import located, where
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import ROLES
from ..._results.common import FLOATING_NODE
from ..._results.hosts import FLOATING_STATE

EDGE = "edge"
SECONDS = 15
"""How long a host gets to pass its check after a change."""
type Reports = Mapping[str, Mapping[str, Mapping[str, Any]]]
"""By host and address, what `read_floating` returns."""


def _entries(run: Run, host: str) -> list[Json]:
    return [entry for entry in run.site[host].value(VARIABLE) or () if entry.get("address")]


def _edge(run: Run) -> Sequence[str]:
    hosts: Sequence[str] = run.own.raw.get("groups", {}).get(EDGE, ())
    return hosts


def _own_address(run: Run, host: str) -> str:
    """Return the address that the firewalls of the other hosts allow. Raises SwarmError."""
    known = [run.info_of(host).get("membership", {}).get("node_addr") or "", *peers(run.documents([host]))]
    address = next((candidate for candidate in known if candidate and ":" not in candidate), "")
    if not address:
        raise SwarmError(f"{host}: {VARIABLE} needs the IPv4 address of each host. Set swarm_address for this host.")
    return address


def share(run: Run, hosts: Sequence[str]) -> Json:
    """Return the hosts of each address (`shared`), and the `problems`. Empty if none of the `hosts` has the variable."""
    if not any(VARIABLE in run.site[name].raw for name in hosts):
        return {}
    names = list(dict.fromkeys((*run.site.groups.hosts, *_edge(run))))
    problems = [problem for name in names for problem in run.site[name].problems_of(VARIABLE)]
    found: dict[str, list[tuple[str, Address]]] = {}
    own: dict[str, str] = {}
    for name in names:
        for index, entry in enumerate(_entries(run, name)):
            try:
                found.setdefault(entry["address"], []).append((name, parse_address(entry, f"{VARIABLE}[{index}]", {})))
                if name in hosts and name not in own:
                    own[name] = _own_address(run, name)
            except SwarmError as error:
                problems.append(located(where(run.site[name].raw, VARIABLE), str(error)))
    if not problems:
        for address, entries in found.items():
            first_host, _address = entries[0]
            for text in _conflicts(run, entries, found, own):
                problems.append(located(where(run.site[first_host].raw, VARIABLE), f"{VARIABLE} ({address}): {text}"))
    if problems:
        return {"shared": {}, "problems": list(dict.fromkeys(problems))}
    return {"shared": _shared(run, hosts, found, own), "problems": []}


def _shared(run: Run, hosts: Sequence[str], found: Mapping[str, Sequence[tuple[str, Address]]], own: Mapping[str, str]) -> Json:
    """Return the floating addresses of the `hosts`, each with the own addresses of all hosts that share it."""
    shared = {}
    for address, entries in found.items():
        names = [name for name, _address in entries]
        if names[0] in hosts:
            on_edge = all(name in _edge(run) for name in names)
            shared[address] = {"hosts": {name: own[name] for name in names}, "edge": on_edge}
    return shared


def _conflicts(
    run: Run, entries: Sequence[tuple[str, Address]], found: Mapping[str, Sequence[tuple[str, Address]]], own: Mapping[str, str]
) -> Iterator[str]:
    names = [name for name, _address in entries]
    _first_host, first = entries[0]
    outside = [name for name in names if name not in run.site.groups.hosts]
    if len(set(names)) < len(names):
        yield "the list has this address twice. Remove one entry."
    elif len(names) < 2:
        yield f"only {names[0]} has it, so it cannot move. Set the variable for a group of two or more hosts."
    if outside and len(outside) < len(names):
        yield f"nodes share it with {', '.join(outside)} outside of the swarm. Set it only for the nodes, or only for the group {EDGE}."
    elif outside and first.service:
        yield f"{', '.join(outside)} are not nodes, so they never run service {first.service}. Remove `service`."
    if len({entry.router_id for _name, entry in entries}) > 1:
        yield "its router_id differs between the hosts, so several would take it. Set the same one for all."
    yield from (f"this is the address of {name}. Use a free address." for name, address in own.items() if address == first.address)
    for other, theirs in found.items():
        if other < first.address and any(name in names and entry.router_id == first.router_id for name, entry in theirs):
            yield f"{other} has the router ID {first.router_id}, too. Set another `router_id` for one of them."


def _sharing(run: Run) -> Mapping[str, Any]:
    """Return the result of `share` for this host. The comparison of all hosts has that of the nodes."""
    nodes = run.site.groups.hosts
    return run.hosts.floating if run.host in nodes else share(run, [name for name in _edge(run) if name not in nodes])


def floating_problems(run: Run) -> list[str]:
    """Return the mistakes in the variable, on any host."""
    return list(_sharing(run).get("problems", ()))


def _requested(run: Run) -> list[Json]:
    removed = run.host not in run.site.groups.hosts and run.own.text("edge_state") == "absent"
    return [] if removed else _entries(run, run.host)


@module_task(problems=floating_problems)
def configure_floating_addresses(run: Run) -> Json | None:
    """Return the options of `_floating`.

    If any host has the variable, a host without it gets no address, or it would keep one that others share.
    """
    sharing = _sharing(run)
    if not sharing or sharing["problems"]:
        return None
    entries = _requested(run)
    return {
        "addresses": entries,
        "shared": {entry["address"]: sharing["shared"][entry["address"]] for entry in entries},
        "host": run.host,
        "drained": run.own.nodes_availability == "drain",
        "program": (ROLES / "floating" / "files" / "floating.py").read_text(encoding="utf-8") if entries else "",
    }


def edge_problems(run: Run) -> list[str]:
    """Return the problems of an edge host. The rules for an edge host would replace those of a node."""
    member = run.result(FLOATING_NODE).get("membership", {}).get("node_id")
    fix = f"Run the playbook site for its swarm, which applies {VARIABLE} there."
    found = floating_problems(run)
    if member:
        found.append(f"{run.host}: this edge host is a node, but not a host of this swarm. {fix}")
    return found


@module_task(problems=edge_problems)
def allow_vrrp(run: Run) -> Json:
    """Return the options of the firewall. On a host outside of the swarm, the firewall only allows VRRP."""
    shared = _sharing(run).get("shared", {})
    others = [address for entry in _requested(run) if shared for address in shared[entry["address"]]["hosts"].values()]
    return {"role": EDGE, "peers": others, "vrrp": True} if others else {"state": "absent"}


@module_task()
def await_floating_addresses(run: Run) -> Json | None:
    """Return the options that read which addresses the host has."""
    if run.check_mode or not _sharing(run).get("shared") or not _requested(run):
        return None
    return {"seconds": SECONDS}


def misplaced(reports: Reports) -> Iterator[tuple[str, list[str], str]]:
    """Yield each address that is not on exactly one host, with its holders and with why the hosts do not take it."""
    for address in sorted({address for report in reports.values() for address in report}):
        states = {host: report[address] for host, report in reports.items() if address in report}
        holders = [host for host, status in states.items() if status["held"]]
        reasons: dict[str, list[str]] = {}
        for host, status in states.items():
            reasons.setdefault(status["reason"], []).append(host)
        if len(holders) != 1:
            yield address, holders, "; ".join(f"{', '.join(hosts)}: {reason}" for reason, hosts in reasons.items() if reason)


@decision()
def check_floating_holders(run: Run) -> Json:
    """Fail a run that leaves an address on several hosts, or on none. On nodes, HAProxy comes only with the playbook `edge`."""
    reports = {name: run.site[name].result(FLOATING_STATE).get("addresses") or {} for name in run.active}
    found: dict[str, list[str]] = {"problems": [], "warnings": []}
    for address, holders, reasons in misplaced(reports):
        hosts = next(report[address]["hosts"] for report in reports.values() if address in report)
        if holders:
            fix = "Allow IP protocol 112 (VRRP) between these hosts, in each firewall and security group."
            found["problems"].append(f"Floating address {address} is on {' and '.join(holders)} at once. {fix}")
        elif set(hosts) <= set(run.active):
            kind = "warnings" if run.hosts.floating.get("shared", {}).get(address, {}).get("edge") else "problems"
            fix = f"Correct this, and a host takes the address. See `journalctl -u {UNIT}`."
            found[kind].append(f"Floating address {address} is on no host ({reasons or 'keepalived has not taken it'}). {fix}")
    return found

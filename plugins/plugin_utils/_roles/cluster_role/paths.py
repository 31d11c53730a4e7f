# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A join, a promotion and a new encrypted network need open ports. A run that does not open them tests them before its first change."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ....module_utils._base.core.wording import list_names
from ....module_utils._diagnosis.preflight.peers import ESP, GOSSIP_TCP, MANAGEMENT
from ..._model.run import Hosts, Run
from ..._model.tasks import decision
from ..._results.common import CLUSTER_TESTED_PATHS
from ..._results.hosts import FIREWALL_RESULT
from ..nodes_role.availability import drained_hosts
from ..nodes_role.tasks import promoted_hosts
from .tasks import joining_hosts, stranded_hosts

JOIN, PROMOTION, ENCRYPTION = "join", "promotion", "encryption"
STEPS = "__cluster_paths_of"
"""The variable with which a role names its steps, and the result of the test."""


class Path(NamedTuple):
    """A `port` that the `step` of the host `subject` needs. `tester` connects to `peer`. For ESP, it reads its own rules."""

    step: str
    subject: str
    tester: str
    peer: str
    port: str

    @property
    def receiver(self) -> str:
        """Return the host whose firewall must open the port."""
        return self.tester if self.port == ESP else self.peer


def _addresses(run: Run, hosts: Hosts) -> dict[str, str]:
    """Return the addresses of the hosts that answered, and of the other nodes that are up."""
    nodes = run.info_of(hosts.manager).get("nodes", ())
    by_id = {node["id"]: node["address"] for node in nodes}
    ready = {node["address"] for node in nodes if node["state"] == "ready"}
    found = {}
    for name in run.names:
        membership, configured = run.info_of(name).get("membership"), host_part(run.configured_address(name))
        if membership and membership["node_id"] in by_id:
            found[name] = membership["node_addr"] or by_id[membership["node_id"]]
        elif not membership and configured in ready:
            found[name] = configured
    return {**found, **{peer["name"]: peer["address"] for peer in hosts.preflight_peers if not peer["member"]}}


def _join_paths(run: Run, hosts: Hosts, nodes: Collection[str]) -> Iterator[Path]:
    """Yield what each new host needs. A firewall that admits a peer to the gossip stands for its other ports, which have no answer."""
    manager = hosts.manager
    will_encrypt = hosts.encrypted and not run.own_play and run.selects("ingress", "networks", "stacks")
    for host, role in joining_hosts(run, manager).items():
        yield Path(JOIN, host, host, manager, MANAGEMENT)
        yield from (Path(JOIN, host, host, node, GOSSIP_TCP) for node in nodes if node != host)
        yield Path(JOIN, host, manager, host, GOSSIP_TCP)
        if role == "manager":
            yield Path(JOIN, host, manager, host, MANAGEMENT)
        # the capture of the preflight sees a packet before the firewall of its host does
        if will_encrypt or run.info_of(manager).get("overlays", {}).get("encrypted"):
            for node in (node for node in nodes if node != host):
                yield from (Path(JOIN, host, node, host, ESP), Path(JOIN, host, host, node, ESP))


def _opened_later(run: Run, host: str) -> bool:
    """Return whether the run opens the firewall of a host after the test: `site` after its plan, a role without --check."""
    if host not in run.active or run.site[host].value("firewall_state") == "absent":
        return False
    if run.own_play:
        return run.check_mode and bool(run.site[host].result(FIREWALL_RESULT))
    return STEPS not in run.own.raw and run.selects("firewall")


def _steps(run: Run) -> Sequence[str]:
    if STEPS in run.own.raw:
        return list(run.variable(STEPS))
    of_tags = [step for step, tag in ((JOIN, "cluster"), (PROMOTION, "nodes")) if run.selects(tag)]
    return [*of_tags, ENCRYPTION]


def needed_paths(run: Run, hosts: Hosts) -> list[Path]:
    """Return the paths to test for the steps of a role, or for the plan."""
    steps, manager = _steps(run), hosts.manager
    if not manager or hosts.address_problems or (hosts.join_problems and JOIN in steps):
        return []
    run = replace(run, active=[name for name in run.active if name in run.reports])
    nodes = _addresses(run, hosts)
    paths: list[Path] = []
    if JOIN in steps:
        paths += _join_paths(run, hosts, nodes)
        paths += [Path(PROMOTION, host, manager, host, MANAGEMENT) for host in stranded_hosts(run)]
    if PROMOTION in steps:
        paths += [Path(PROMOTION, host, manager, host, MANAGEMENT) for host in promoted_hosts(run)]
    opened = {host for host in {name for path in paths for name in (path.tester, path.receiver)} if _opened_later(run, host)}
    paths = [path for path in paths if path.tester not in opened and path.receiver not in opened]
    changes_swarm = run.changes_swarm if run.own_play else bool(run.selection) or manager in run.targeted
    if ENCRYPTION in steps and hosts.newly_encrypted and changes_swarm:
        # the hosts of the run exchange real packets
        others = [node for node in nodes if node not in run.targeted]
        paths += [Path(ENCRYPTION, run.active[0], node, peer, ESP) for node in others for peer in nodes if peer != node]
    return [path for path in paths if path.tester in nodes and path.peer in nodes]


@decision(before_plan=True)
def list_needed_paths(run: Run) -> Json:
    """Return by subject the runs of the module `_traffic`. So the tests of several new hosts run in parallel."""
    nodes = _addresses(run, run.hosts)
    by_subject: dict[str, dict[str, Json]] = {}
    for path in needed_paths(run, run.hosts):
        new = {"host": path.tester, "address": nodes[path.tester], "paths": [], "_paths": []}
        request = by_subject.setdefault(path.subject, {}).setdefault(path.tester, new)
        request["paths"].append({"peer": nodes[path.peer], "port": path.port})
        request["_paths"].append(list(path))
    return {"requests": {subject: list(by_tester.values()) for subject, by_tester in by_subject.items()}}


def _closed(run: Run) -> Iterator[Path]:
    """Yield the paths that a host has found closed. One that did not answer says nothing about them."""
    for name in run.active:
        for answer in run.site[name].result(CLUSTER_TESTED_PATHS).get("results", ()):
            request = answer["cluster_request"]
            yield from (
                Path(*path) for sent, path in zip(request["paths"], request["_paths"], strict=False) if sent in answer.get("closed", ())
            )


@decision()
def judge_paths(run: Run) -> Json:
    """Return the problems and warnings about the closed paths. Hosts with the same closed ports share a message."""
    by_subject: dict[tuple[bool, str, str], list[Path]] = {}
    closed = list(_closed(run))
    drained = _all_drained(run) if closed else set()
    for path in closed:
        # a drained node has no tasks, and so no encrypted tunnel
        is_unused = path.port == ESP and not drained.isdisjoint((path.tester, path.peer))
        by_subject.setdefault((_stops(run, path) and not is_unused, path.step, path.subject), []).append(path)
    subjects: dict[tuple[bool, str, str], list[str]] = {}
    for (stops, step, subject), paths in by_subject.items():
        subjects.setdefault((stops, step, f"{_closed_ports(paths)}. {_fix(run, paths)}"), []).append(subject)
    found: Json = {"problems": [], "warnings": []}
    for (stops, step, text), names in subjects.items():
        needs = f"{list_names(names)}: the {step}"
        if step == ENCRYPTION:
            needs = f"The encryption of {list_names(run.hosts.newly_encrypted)}"
        found["problems" if stops else "warnings"].append(f"{needs} needs {text}")
    return found


def _all_drained(run: Run) -> set[str]:
    """Return the hosts whose nodes are drained after the run. Those outside of it are known by their address."""
    nodes = run.info_of(run.hosts.manager).get("nodes", ())
    addresses = {node["address"] for node in nodes if node["availability"] == "drain"}
    outside = {name for name, address in _addresses(run, run.hosts).items() if address in addresses and name not in run.active}
    return outside | drained_hosts(run)


def _stops(run: Run, path: Path) -> bool:
    """Return false if a task of the user has only planned to open a path, or if the user accepts it."""
    is_users_firewall = bool(run.own_play) or "firewall" in run.skipped_tags
    if is_users_firewall and run.own.raw.get("ansible_check_mode"):
        return False
    return path.port == MANAGEMENT or "PortReachable" not in run.own.preflight_ignore


def _closed_ports(paths: Sequence[Path]) -> str:
    receivers: dict[str, dict[str, None]] = {}
    for path in paths:
        receivers.setdefault("ESP" if path.port == ESP else path.port, {})[path.receiver] = None
    ports = " and ".join(f"{port} on {list_names(list(names))}" for port, names in receivers.items())
    return f"{ports}, which a firewall blocks"


def _fix(run: Run, paths: Sequence[Path]) -> str:
    """Return how to run our firewall on the receivers, unless it has run there or is not wanted."""
    own_rules = "this traffic between the nodes in your own firewalls and security groups."
    receivers = dict.fromkeys(path.receiver for path in paths)
    lacking = [name for name in receivers if run.site[name].value("firewall_state") != "absent" and not _has_run_firewall(run, name)]
    if not lacking:
        return f"Allow {own_rules}"
    outside = [name for name in lacking if name not in run.targeted]
    return f"{_run_firewall(run, paths[0].step, lacking, outside)}, or allow {own_rules}"


def _has_run_firewall(run: Run, host: str) -> bool:
    is_in_plan = not run.own_play and run.selects("firewall") and host in run.active
    return is_in_plan or bool(run.site[host].result(FIREWALL_RESULT))


def _run_firewall(run: Run, step: str, hosts: Sequence[str], outside: Sequence[str]) -> str:
    if run.own_play:
        encrypted = " with `firewall_encrypted: true`" if step == ENCRYPTION else ""
        return f"Run the role firewall{encrypted} on {list_names(hosts)} before the role {run.own_play.role}"
    if run.selection:
        return "Run the playbook site with `--tags host,firewall` on all hosts first"
    additions: Mapping[str, bool] = {
        "remove firewall from --skip-tags": "firewall" in run.skipped_tags,
        "add firewall to --tags": not {"all", "tagged", "firewall"}.intersection(run.tags),
        f"add {list_names(outside)} to --limit": bool(outside),
    }
    text = " and ".join(addition for addition, is_needed in additions.items() if is_needed)
    return text[:1].upper() + text[1:]

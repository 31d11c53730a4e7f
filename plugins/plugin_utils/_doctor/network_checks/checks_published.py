# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the published ports of services: whether a program listens behind each, and whether real connections get an answer."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from ....module_utils._base.core.docker_names import INGRESS_SANDBOX
from ....module_utils._base.core.engine_changes import BINDS_MESH_PORTS
from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import GWBRIDGE, SETTLED_SECONDS, Cluster, HostState, addresses_of
from ....module_utils._diagnosis.flows.model import LIMITED, NODE, Passage
from ....module_utils._networks.connectivity.programs import Closed, Sockets, why_closed
from ....module_utils._networks.connectivity.results import REFUSED, TIMED_OUT
from ....module_utils._networks.connectivity.untested_ports import MYSQL_PORTS, in_range
from ....module_utils._services.secrets.use import IN_PROGRESS
from ....module_utils._services.spec.dead_ports import Cause, DeadPort, by_cause
from ....module_utils._services.spec.ports import Port
from ..findings.cases import BALANCER, CHECK, PORT, REQUEST, RULES, TASKS, Case
from ..findings.model import NOT_CHECKED, UNKNOWN, Command, Finding, Note, listed, run_on
from ..findings.repairs import deletion, in_namespace
from ..host_checks.checks_flows import Hit, case_of, hits_of

type Answers = Mapping[tuple[str, int], Mapping[str, Document]]
"""The results of the connections to a port of a host, by their sender."""


def check_listeners(cluster: Cluster) -> Iterator[Case]:
    """Report published ports on which dockerd could not listen in the last hour, because another program does."""
    published = {str(port["published"]): service["name"] for service in cluster.services for port in service["ports"]}
    for host in cluster.active:
        found = (host.evidence.get("journal") or {}).get("port_in_use") or {"values": (), "last": 0.0}
        uptime = ((host.evidence.get("units") or {}).get("docker") or {}).get("uptime")
        if uptime is not None and host.evidence["clock"] - found["last"] > uptime:
            # from before the last restart of Docker
            continue
        listening = host.evidence.get("listening") or ()
        # Engine 29.8 then creates neither the rules nor the IPVS service for the port
        closes_all = host.version >= BINDS_MESH_PORTS
        causes = frozenset((TASKS, RULES, BALANCER) if closes_all else (TASKS,))
        for port in found["values"]:
            if closes_all and _reaches_sandbox(host, port):
                # Docker has tried again, and now listens itself
                continue
            if port in published and (f"{port}/tcp" in listening or f"{port}/udp" in listening):
                finding = Finding(
                    id="F55",
                    host=host.name,
                    subject=f"port {port}",
                    seen=f"dockerd cannot listen on the published port of {published[port]}",
                    expected="no other program uses it",
                    cause="another program listens on this port",
                    impact=f"connections to this host can reach the other program, and not {published[port]}",
                    fix=f"Stop the program that `ss -ltunp 'sport = :{port}'` shows, or publish another port",
                )
                if closes_all:
                    impact = f"the routing mesh serves no port of {published[port]} on this host"
                    retry = f"Docker tries again with the next task, so then run the playbook restart with `-e service={published[port]}`"
                    finding = replace(finding, impact=impact, fix=f"{finding.fix}. {retry}")
                yield Case(finding, TASKS, frozenset((host.name,)), causes=causes, ports=frozenset([(host.name, f"{port}/tcp")]))


def _reaches_sandbox(host: HostState, port: str) -> bool:
    """Return whether the rules of the host lead this port into the routing mesh."""
    links = host.sandbox["links"].values() if host.sandbox else ()
    targets = {f"{address}:{port}" for link in links for address in addresses_of(link)}
    rules = [rule for name, rule in host.firewall.get("published", {}).items() if name.startswith(f"{port}/")]
    return any(rule["to"] in targets for rule in rules)


def check_dead_ports(cluster: Cluster) -> Iterator[Case]:
    """Report the ports of services that Docker has accepted, and never binds."""
    for service in cluster.services:
        for cause, ports in by_cause(_dead_ports(service)):
            dead = frozenset(("", f"{port.published}/{port.protocol}") for port, why, _fix in _dead_ports(service) if why == cause.reason)
            yield replace(dead_port_case("swarm", f"service {service['name']}", ports, cause), ports=dead)


def dead_port_case(host: str, subject: str, ports: str, cause: Cause) -> Case:
    seen, impact = f"Docker has not opened {ports}", "clients get no answer there"
    return Case(Finding("F129", host, subject, seen, "each published port is open", cause.reason, impact, cause.fix), PORT, proven=True)


def _dead_ports(service: Document) -> list[DeadPort]:
    return [DeadPort(Port(*(dead[field] for field in Port._fields)), dead["reason"], dead["fix"]) for dead in service.get("dead_ports", ())]


def _bound_ports(service: Document) -> list[Document]:
    dead = {(port.published, port.protocol) for port, _reason, _fix in _dead_ports(service)}
    return [port for port in service["ports"] if (port["published"], port["protocol"]) not in dead]


def check_programs(cluster: Cluster) -> Iterator[Case]:
    """Report published ports on which no program in a container listens."""
    for name, closed in _closed_ports(cluster).items():
        hosts = sorted({host for host, _port, _cause in closed})
        ports = listed(sorted({f"{port['target']}/{port['protocol']}" for _host, port, _cause in closed}))
        published = listed(sorted({str(port["published"]) for _host, port, _cause in closed}))
        finding = Finding(
            id="F110",
            host=hosts[0] if len(hosts) == 1 else "swarm",
            subject=f"service {name}",
            seen=f"no program in its containers on {listed(hosts)} accepts connections of other hosts on {ports}",
            expected="a program listens on each published port",
            cause=closed[0][2],
            impact=f"connections to port {published} fail",
            fix="Correct `target_port` or the protocol, or let the program listen on 0.0.0.0 with this port",
        )
        place = frozenset(hosts) if len(hosts) == 1 else frozenset()
        yield Case(finding, TASKS, place, causes=frozenset((CHECK,)), services=frozenset((name,)))


def _closed_ports(cluster: Cluster) -> dict[str, list[tuple[str, Document, str]]]:
    """Return the host, the port and the cause of each closed port, by the service."""
    # during an update, old containers can have other ports
    services = {service["name"]: service for service in cluster.services if service["ports"] and service["updating"] not in IN_PROGRESS}
    settled = {task["id"] for name in services for task in cluster.running(name) if task["age"] >= SETTLED_SECONDS}
    closed: dict[str, list[tuple[str, Document, str]]] = {}
    for host in cluster.active:
        for container in host.evidence["containers"]:
            if container["task"].rpartition(".")[2] not in settled or container["state"] != "running":
                continue
            sockets = _sockets(host, container)
            if sockets is None:
                continue
            for port in _single_ports(services[container["service"]], sockets):
                cause = _not_listening(host, container, port, sockets)
                if cause:
                    closed.setdefault(container["service"], []).append((host.name, port, cause))
    return closed


def _sockets(host: HostState, container: Document) -> Sockets | None:
    sockets: Sockets | None = container.get("listening")
    return (host.container_namespace(container) or ("", {}))[1].get("listening") if sockets is None else sockets


def _single_ports(service: Document, sockets: Mapping[str, Sequence[str]] | None = None) -> list[Document]:
    """Return the ports of a service that must always be open. Ranges and UDP count only if the `sockets` have none of its ports."""
    ports = [port for port in _bound_ports(service) if port["protocol"] != "sctp"]
    if sockets is not None and not any(f"{port['target']}/{port['protocol']}" in sockets for port in ports):
        return ports
    tcp = [port for port in ports if port["protocol"] == "tcp"]
    targets = {port["target"] for port in tcp}
    return [port for port in tcp if not in_range(port["target"], targets)]


def _not_listening(host: HostState, container: Document, port: Document, sockets: Mapping[str, Sequence[str]]) -> str:
    """Return why the connections to a published port reach no program. "" if they do."""
    ingress = {address for name, address in container["networks"].items() if (host.networks.get(name) or {}).get("ingress")}
    closed = why_closed(f"{port['target']}/{port['protocol']}", sockets, ingress, port["mode"] == "host")
    return closed.cause if closed else ""


@dataclass(frozen=True)
class Failure:
    """Connections to a published port of a host that got no answer. If it is `outside`, those of the host itself got one."""

    service: Document
    port: Document
    host: HostState
    sent: int
    outcomes: Counter[str]
    outside: bool
    works_elsewhere: bool = False

    @property
    def name(self) -> str:
        return f"{self.port['published']}/tcp"

    @property
    def is_dead(self) -> bool:
        """Return whether no connection was even accepted."""
        return sum(self.outcomes.values()) == self.sent and {"no answer", "reset"}.isdisjoint(self.outcomes)

    @property
    def is_of_node(self) -> bool:
        """Return whether the node is to blame: neither a task, which the routing mesh shares, nor a firewall in front of the host."""
        return self.port["mode"] == "ingress" and sum(self.outcomes.values()) == self.sent and self.works_elsewhere and not self.outside

    @property
    def before_snat(self) -> Sequence[str]:
        """Return the rules that keep its packets from the SNAT of the routing mesh. With routes in the tasks, they do no harm."""
        is_unanswered = self.port["mode"] == "ingress" and TIMED_OUT in self.outcomes and not self.outside
        return (self.host.sandbox or {}).get("before_snat", ()) if is_unanswered else ()

    @property
    def stopped(self) -> list[Passage]:
        """Return the connections of other nodes that end at a rule or a route."""
        return [passage for passage in self.host.passages_to(self.name, NODE) if passage.end and self.outside]

    @property
    def is_limited(self) -> bool:
        return any(obstacle.kind == LIMITED for passage in self.stopped for obstacle in passage.obstacles)

    @property
    def hits(self) -> list[Hit]:
        return [hit for passage in self.stopped for hit in hits_of(passage)]


def failed_ports(cluster: Cluster) -> list[Failure]:
    """Return the failures that show a problem."""
    return [failure for failures, excuse in _failures(cluster) if not excuse for failure in failures]


def check_requests(cluster: Cluster) -> Iterator[Case]:
    """Report published ports that do not answer. Usually an earlier finding explains them."""
    groups: dict[tuple[str, ...], list[Failure]] = {}
    for failure in failed_ports(cluster):
        groups.setdefault((*_cause(cluster, failure), failure.port["mode"]), []).append(failure)
    ingress = frozenset(network["name"] for network in cluster.networks if network["ingress"])
    for (identity, cause, fix, mode), failures in groups.items():
        hosts = sorted({failure.host.name for failure in failures})
        ports = listed(list(dict.fromkeys(f"{failure.name} of {failure.service['name']}" for failure in failures)))
        outcomes = sum((failure.outcomes for failure in failures), Counter())
        count = f"{sum(outcomes.values())} of {sum(failure.sent for failure in failures)} connections"
        seen = f"{count} to port {ports} on {listed(hosts)} failed ({', '.join(sorted(outcomes))})"
        where, impact = hosts[0] if len(hosts) == 1 else "swarm", "clients get no answer from these ports"
        finding = Finding(identity, where, "published ports", seen, "each one gets an answer", cause, impact, fix)
        commands = [Command((each.host.name,), line) for each in failures for passage in each.stopped for line in passage.commands]
        for each in failures:
            commands += run_on(each.host.name, *(in_namespace(INGRESS_SANDBOX, deletion(rule)) for rule in each.before_snat))
        finding = replace(finding, commands=tuple(dict.fromkeys(commands)))
        # the routing mesh sends connections to any other node
        place, networks = (frozenset(hosts), frozenset((GWBRIDGE,))) if mode == "host" else (frozenset(), ingress)
        services = frozenset(failure.service["name"] for failure in failures)
        case = Case(finding, REQUEST, place, networks, frozenset((CHECK,)), suspects=frozenset(hosts), services=services)
        blames_node = all(failure.is_of_node for failure in failures)
        if len(hosts) == 1 and all(failure.works_elsewhere and not failure.outside for failure in failures):
            case = replace(case, candidates=tuple(hosts))
        yield replace(case, blames_node=blames_node, ports=frozenset((failure.host.name, failure.name) for failure in failures))


def _refusal(cluster: Cluster, failure: Failure) -> Closed | None:
    """Return why the program refuses the connections through all nodes, if its sockets show that."""
    if failure.works_elsewhere or not failure.is_dead or set(failure.outcomes) != {REFUSED}:
        return None
    tasks = ((host, task) for host in cluster.active for task in host.evidence["containers"] if task["service"] == failure.service["name"])
    sockets = next(filter(None, (_sockets(host, task) for host, task in tasks)), {})
    target = f"{failure.port['target']}/tcp"
    return why_closed(target, sockets, (), is_host_mode=True, is_refused=True) if target in sockets else None


def _other_address(failure: Failure) -> str:
    """Return `ip` of daemon.json, if it keeps a port in host mode from the node's address. It applies only on the default bridge."""
    evidence = failure.host.evidence
    address = (evidence.get("settings") or {}).get("ip") or ""
    if failure.port["mode"] != "host" or not failure.is_dead or address in ("0.0.0.0", "::", evidence["membership"]["node_addr"]):
        return ""
    tasks = [task for task in evidence["containers"] if task["service"] == failure.service["name"]]
    return address if any("bridge" in task["networks"] for task in tasks) else ""


def _cause(cluster: Cluster, failure: Failure) -> tuple[str, str, str]:
    """Return the ID, the cause and the fix."""
    if address := _other_address(failure):
        cause = f"`ip` in /etc/docker/daemon.json binds this port to {address} only"
        return "F118", cause, "If other hosts need the port, set `ip: null` in engine_daemon, and run site"
    if failure.hits:
        finding = case_of(failure.host, failure.hits).finding
        return finding.id, str(failure.hits[0].obstacle), finding.fix
    if failure.before_snat:
        rules = listed([f"`{rule}`" for rule in failure.before_snat])
        cause = f"the rule {rules} comes before Docker's SNAT in {INGRESS_SANDBOX}, so the tasks' replies do not return to the balancer"
        return "F63", cause, "Delete the rule, or give the tasks the routes of the program that adds it to keep the addresses of clients"
    closed = _refusal(cluster, failure)
    if closed:
        return "F110", closed.cause, closed.fix
    unread: Mapping[str, str] = failure.host.firewall.get("unread") or {}
    local = ". The port answers connections of the host itself" if failure.outside else ""
    if unread:
        missing = "; ".join(f"{subject}: {reason}" for subject, reason in unread.items())
        return "F118", f"{UNKNOWN}{local}. The doctor has not read the {missing}", "Check these rules for one that drops forwarded packets"
    if failure.outside:
        cause = f"{UNKNOWN}{local}, and the doctor has found no firewall rule that drops those of others"
        return "F118", cause, "Open the port in each firewall and security group in front of the host"
    if failure.is_of_node:
        return "F118", f"{UNKNOWN}. Other nodes answer on these ports", "Look for the cause in the evidence"
    if set(failure.outcomes) == {"no answer"}:
        cause = f"{UNKNOWN}. The connections are accepted, but no program sends data or closes them"
        return "F118", cause, f"Read `docker service logs {failure.service['name']}`, and replace a task that hangs"
    if set(failure.outcomes) == {"reset"}:
        cause = f"{UNKNOWN}. The connections are accepted, and then reset by the program or by a rule"
        return "F118", cause, f"Read `docker service logs {failure.service['name']}`"
    return "F118", UNKNOWN, f"Read `docker service logs {failure.service['name']}`, and replace a task that does not work"


def _failures(cluster: Cluster) -> Iterator[tuple[list[Failure], str]]:
    """Yield the failures of each published port, and why they show no problem ("" if they do)."""
    answers: dict[tuple[str, int], dict[str, Document]] = {}
    for host in cluster.active:
        for found in host.evidence.get("requests") or ():
            target = cluster.by_address.get(found["address"])
            if target is not None and target.active:
                answers.setdefault((target.name, found["port"]), {})[host.name] = found
    failed = {port for (_host, port), senders in answers.items() if any(result["failed"] for result in senders.values())}
    closed = _closed_ports(cluster) if failed else {}
    for service in cluster.services:
        running = cluster.running(service["name"])
        if not running or service["name"] in closed:
            continue
        for port in _single_ports(service):
            if port["published"] not in failed:
                continue
            nodes = {task["node"] for task in running}
            hosts = [host for host in cluster.active if port["mode"] == "ingress" or host.node_id in nodes]
            failures = [failure for failure in (_failure(service, port, host, answers) for host in hosts) if failure]
            answered = sum((host.name, port["published"]) in answers for host in hosts)
            failures = [replace(failure, works_elsewhere=answered > len(failures)) for failure in failures]
            ours = [failure for failure in failures if failure.is_limited]
            others = [failure for failure in failures if not failure.is_limited]
            tested = sum(bool(answers.get((host.name, port["published"]), {}).keys() - {host.name}) for host in hosts)
            yield ours, "`swarm_published` closes it for the other nodes, so each node has tested only itself"
            yield others, _excuse(cluster, service, others, tested) if others else ""


def _failure(service: Document, port: Document, host: HostState, answers: Answers) -> Failure | None:
    results = dict(answers.get((host.name, port["published"])) or {})
    own = results.pop(host.name, None)
    if own and own["failed"] and host.lacks_address:
        # it has asked itself through its NAT, which need not send packets back to their sender
        own = None
    others = list(results.values())
    if any(not result["failed"] for result in others):
        # the port is open, so a sender without any answer is not allowed to connect
        others = [result for result in others if sum(result["failed"].values()) < result["sent"]]
    counted = list(others)
    if own:
        counted.append(own)
    outcomes: Counter[str] = sum((Counter(result["failed"]) for result in counted), Counter())
    outside = bool(own and not own["failed"]) and all(sum(result["failed"].values()) == result["sent"] for result in others)
    sent = sum(result["sent"] for result in (others if outside else counted))
    return Failure(service, port, host, sent, outcomes, outside) if outcomes else None


def _excuse(cluster: Cluster, service: Document, failures: Sequence[Failure], tested: int) -> str:
    changed = min(cluster.by_name[cluster.live].evidence["clock"] - service["updated"], cluster.tasks_of[service["name"]][0]["age"])
    if changed < SETTLED_SECONDS or service["updating"] in IN_PROGRESS:
        return "some connections failed while its tasks start or stop"
    if len(failures) == tested > 1 and all(failure.outside and not failure.host.firewall.get("unread") for failure in failures):
        rule = next((hit.obstacle.place for hit in failures[0].hits), "no rule of the hosts does that")
        return f"each node answers itself, but the port is closed between all nodes ({rule}). Test it from a client"
    return ""


def untested_ports(cluster: Cluster) -> Iterator[Note]:
    """Report the published ports of which the doctor does not know whether they answer."""
    for failures, excuse in _failures(cluster):
        if failures and excuse:
            yield Note(NOT_CHECKED, "swarm", f"port {failures[0].name} of {failures[0].service['name']}", excuse)
    for service in cluster.services:
        single = _single_ports(service)
        for port in (port for port in single if port["target"] in MYSQL_PORTS):
            text = "MySQL and MariaDB block a client after many connections without a login"
            yield Note(NOT_CHECKED, "swarm", f"port {port['published']}/tcp of {service['name']}", text)
        ports = [f"{port['published']}/{port['protocol']}" for port in _bound_ports(service) if port not in single]
        if ports:
            text = "the doctor tests only single TCP ports with real connections"
            yield Note(NOT_CHECKED, "swarm", f"port {listed(ports)} of {service['name']}", text)

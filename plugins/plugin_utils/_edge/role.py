# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the role `edge` applies on one host, and the TCP ports that other programs use there."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import fields, replace
from typing import Any

from ansible.module_utils.common.validation import check_type_bool, check_type_dict, check_type_int, check_type_list

from ...module_utils._cluster.membership.certificate import dns_names
from ...module_utils._hosts.haproxy.model import FILE, FOLDER, UNIT, completed
from .._runtime.known_secrets import censored_message
from .haproxy import Settings, configuration
from .line_breaks import line_break_problem
from .plan import Backend, addresses_by_hostname, plan_edge, shared_ports, valid_backends
from .swarm import Swarm

_LISTENER_LINE = re.compile(r'LISTEN\s+\d+\s+\d+\s+(?P<address>\S+):(?P<port>\d+)\s+\S+(?:\s+users:\(\("(?P<program>[^"]+)")?')
_EVERYWHERE = ("0.0.0.0", "::")
type Shown = Mapping[str, Any]
_TYPES: Mapping[object, Any] = {
    int: check_type_int,
    bool: check_type_bool,
    Sequence[str]: lambda texts: [str(text).strip() for text in check_type_list(texts)],
    str: lambda text: str(text or "").strip(),
}
"""Ansible checks the variables of a role, but does not convert them. With `-e`, all are strings."""


def plan_host(variables: Shown, swarm: Shown, own: Shown, host: Shown) -> dict[str, Any]:
    """Return the `problems`, or the `files` and `links` of certificates, the `configuration`, its `routes`, and the `ports` to open.

    `swarm` is cluster_info of a manager, `own` that of this host, and `host` the result of _edge_host.
    """
    mistakes = [line_break_problem(f"edge_{name}", value) for name, value in variables.items()]
    if any(mistakes):
        return {"problems": list(filter(None, mistakes))}
    if "nodes" not in swarm:
        state = f"state {swarm['membership']['state']}, role {swarm['membership']['role'] or 'none'}"
        fix = "Run the playbook `edge`, which finds one, or set edge_manager to a live manager."
        return {"problems": [f"edge_manager: {variables['manager']} is not a live manager ({state}). {fix}"]}
    is_default = variables["redirect_to_https"] is None
    if is_default:
        variables = {**variables, "redirect_to_https": bool(variables["certificates"])}
    settings = Settings(**{field.name: _TYPES[field.type](variables[field.name]) for field in fields(Settings)})
    # white space in these sections belongs to the file, and another text would reload HAProxy
    settings = replace(settings, extra_config=str(variables["extra_config"] or ""))
    public = {settings.http_port: "edge_http_port", settings.https_port if settings.certificates else 0: "edge_https_port"}
    public.pop(0, None)
    statistics = {int(port): address for address, port in re.findall("^(.*):([0-9]+)$", settings.statistics)}
    reserved = {**public, **dict.fromkeys(statistics, "edge_statistics")}
    used = used_ports(host.get("sockets", ""), UNIT, "haproxy", settings.bind_addresses, statistics)
    node_id = (own.get("membership") or {}).get("node_id") or ""
    on_node = node_id in [node["id"] for node in swarm["nodes"]]
    addresses = check_type_dict(variables["addresses"])
    occupied = host.get("open", ())
    routes = plan_edge(swarm["nodes"], swarm["services"], swarm["tasks"], addresses, reserved, on_node, node_id, used, occupied)
    certificates = host.get("certificates") or {}
    source, files, links = _certificates(settings.certificates, certificates)
    certified = {name for pem in certificates.get("public") or () for name in dns_names(pem)}
    unredirected = _without_certificate(settings, routes, certified) if is_default else []
    text = configuration(settings, routes, source, certificates.get("digest", ""), unredirected)
    text = completed(text, swarm.get("membership", {}).get("cluster_id", ""), addresses_by_hostname(swarm["nodes"], addresses))
    ports = []
    if check_type_bool(variables["open_firewall"]):
        ports = list(public) + [listener["port"] for listener in routes["listeners"]]
    current = Swarm(swarm["nodes"], swarm["services"], swarm["tasks"])
    backends = valid_backends(current, addresses, occupied)
    warnings = [*_unused_addresses(addresses, swarm["nodes"]), *shared_ports(current, backends)]
    warnings += [f"Another program answers at {place}, so HAProxy does not use it. Stop it, or publish another port." for place in occupied]
    lines = [censored_message(line) for line in sorted(map(_route_line, backends))]
    lines += [censored_message(f"  {name} is not redirected to HTTPS, because no certificate has this name") for name in unredirected]
    written = {"files": files, "links": links, "configuration": text, "routes": lines, "has_secret": censored_message(text) != text}
    swarm_id = swarm.get("membership", {}).get("cluster_id", "")
    problems = routes["problems"] or _routes_of_other_swarm(host.get("configured") or {}, swarm_id, routes)
    return {"problems": problems, "warnings": warnings, "ports": ports, **written}


def _without_certificate(settings: Settings, routes: Shown, certified: Collection[str]) -> list[str]:
    """Return the names of routes whose clients a redirect would lead to a certificate error.

    A proxy in front has its own certificates, and one without any name is no more wrong for one route than for another.
    """
    if settings.trusted_proxies or not certified:
        return []
    names = {rule["host"] for rule in routes["rules"] if rule["host"] and not rule["host"].startswith("*")}
    return sorted(name for name in names if name not in certified and f"*.{name.partition('.')[2]}" not in certified)


def _routes_of_other_swarm(configured: Shown, swarm_id: str, routes: Shown) -> list[str]:
    """Return a problem if the host would lose routes of another swarm. A swarm that has all of them takes its place."""
    if configured.get("swarm", "") in ("", swarm_id):
        return []
    lost = sorted(_entrances(configured) - _entrances(routes))
    if not lost:
        return []
    return [
        f"This host is the edge of another swarm, and would lose its routes: {', '.join(lost)}. "
        f"Use `--limit` to leave it out. To give it to this swarm, remove {FILE} there, and run again."
    ]


def _entrances(routes: Shown) -> set[str]:
    names = {rule["host"] + rule["path"] or "/" for rule in routes["rules"]}
    return names | {f"port {listener['port']}" for listener in routes["listeners"]}


def idle_endpoints(variables: Shown, swarm: Shown) -> list[str]:
    """Return the ports in host mode on the nodes that can get a task, and have none."""
    state = Swarm(swarm.get("nodes", ()), swarm.get("services", ()), swarm.get("tasks", ()))
    backends = valid_backends(state, check_type_dict(variables["addresses"]))
    complete = [backend for backend in backends if state.is_complete(backend.route.service)]
    return sorted({place for backend in complete for place in backend.idle(state)})


def _route_line(backend: Backend) -> str:
    nodes = ", ".join(node.hostname for node in backend.nodes) or "no node"
    return f"  {backend.route.title} -> {backend.route.where}, port {backend.published} on {nodes}"


def _unused_addresses(addresses: Shown, nodes: Sequence[Shown]) -> list[str]:
    """Return a warning for each key of edge_addresses that is no node. The run reads no worker, so it knows one only by its address."""
    known = {node["hostname"] for node in nodes}
    known.update(node["name"] for node in nodes if "name" in node)
    fix = "Use the hostname that `docker node ls` shows, or remove the entry"
    return [f"edge_addresses: no node is known as {name}, so its address is not used. {fix}." for name in addresses if name not in known]


def _certificates(path: str, found: Shown) -> tuple[str, dict[str, str], dict[str, str]]:
    """Return the option of `bind` that loads the certificates, and the files and links that it needs, by path.

    HAProxy looks for the key of FILE in FILE.key. Links give other files these names, and stay valid after a renewal.
    """
    pairs = {f"{FOLDER}/{re.sub('[^A-Za-z0-9._-]', '_', linked['name'])}.pem": linked for linked in found.get("linked") or ()}
    if not pairs:
        return f"crt {path}" if path else "", {}, {}
    links = {link + suffix: pair[part] for link, pair in pairs.items() for suffix, part in (("", "chain"), (".key", "key"))}
    return f"crt-list {FOLDER}/certificates.txt", {f"{FOLDER}/certificates.txt": "".join(f"{link}\n" for link in pairs)}, links


def refusal(result: Shown) -> str:
    """Return why the configuration was not written, from the result of the module `copy`."""
    if "exit_status" not in result:
        return str(result.get("msg", ""))
    output = f"{result.get('stdout', '')}\n{result.get('stderr', '')}".splitlines()
    # the path of the temporary file that was checked, and the ID of the process
    reasons = [re.sub(r"\[/[^\]]*:(\d+)\]", r"line \1", re.sub(r"^\[ALERT\][^:]*: *(config : )?", "", line)) for line in output]
    shown = [
        reason
        for line, reason in zip(output, reasons, strict=False)
        if line.strip() and not re.match(r"\[NOTICE\]|.*[Ee]rror(\(s\)|s) found in", line)
    ]
    return "\n".join(
        ["HAProxy refuses the new configuration, and keeps the current one. Correct the variables `edge_*` or the certificates:", *shown]
    )


def used_ports(sockets: str, unit: str, program: str, addresses: Collection[str], other_addresses: Mapping[int, str]) -> dict[int, str]:
    """Return the ports on which a proxy cannot listen, and the programs that use them.

    `sockets` is the output of `ss --no-header --listening --tcp --numeric --processes --cgroup`. The sockets of the proxy itself do not
    count: those of the systemd unit `unit` or, if the kernel does not report the unit of a socket, those of its `program`.
    The proxy listens on `addresses`, except for the ports with another address in `other_addresses`.
    """
    found = {}
    for line in sockets.splitlines():
        socket = _LISTENER_LINE.match(line)
        if not socket or f"/{unit}" in line or (socket["program"] == program and ".service" not in line):
            continue
        port = int(socket["port"])
        requested = [other_addresses[port]] if port in other_addresses else addresses
        if any(_overlap(socket["address"].partition("%")[0].strip("[]"), wanted) for wanted in requested):
            found[port] = socket["program"] or "another program"
    return found


def _overlap(one: str, other: str) -> bool:
    """Return whether two programs cannot listen on the same port of these addresses. "*" and "" mean both address families."""
    if one in ("*", "") or other in ("*", ""):
        return True
    return (":" in one) == (":" in other) and (one == other or one in _EVERYWHERE or other in _EVERYWHERE)

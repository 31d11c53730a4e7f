# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the answers of the routing mesh before and after a change of the ports."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ..._base.core.table import Document, dig
from ..spec.ports import Port, ranges, read_ports
from ..spec.suspended_ports import mesh_ports

OPEN, REFUSED, SILENT = "open", "refused", "silent"
Answers = Mapping[str, Mapping[int, str]]
"""The answer of each port, by the hostname of the node."""


def tcp_ports(service: Document) -> list[int]:
    """Return the TCP ports that a service has on the routing mesh, with those that the swarm has chosen."""
    return sorted(port.published for port in read_ports(mesh_ports(service.get("Endpoint"))) if port.protocol == "tcp" and port.published)


def new_ports(before: Document, after: Document) -> list[Port]:
    """Return the ports that a spec has gained, or whose target has changed. A port that joins the routing mesh is new, too."""
    old, new = (read_ports(dig(spec, ("EndpointSpec", "Ports")) or ()) for spec in (before, after))
    known = {*old, *(port._replace(mode="host") for port in old)}
    return [port for port in new if port not in known]


def wrong_answers(before: Answers, after: Answers, published: Collection[int]) -> str:
    """Return what is worse after a change of the ports, or not complete; empty if nothing is. `after` also has the ports that were removed.

    A firewall between the nodes can drop a connection, and a program need not listen on each port. So only a contradiction counts.
    """
    somewhere = {port for answers in after.values() for port, answer in answers.items() if answer == OPEN}
    wrong: dict[str, dict[str, list[int]]] = {"does not answer": {}, "still answers": {}}
    for node, answers in after.items():
        had = {port for port, answer in before.get(node, {}).items() if answer == OPEN}
        own = {port: answer for port, answer in answers.items() if port in published}
        dead = bool(had) and set(own.values()) == {REFUSED}
        lost = []
        for port, answer in own.items():
            was_open = answer != OPEN and port in had
            is_open_elsewhere = answer == REFUSED and port in somewhere
            if dead or was_open or is_open_elsewhere:
                lost.append(port)
        wrong["does not answer"][node] = lost
        wrong["still answers"][node] = [port for port in had if port not in published and answers.get(port) == OPEN]
    texts = []
    for text, by_node in wrong.items():
        nodes = [node for node, ports in by_node.items() if ports]
        if nodes:
            numbers = ranges(port for node in nodes for port in by_node[node])
            texts.append(f"port {numbers} {text} on {' '.join(nodes)}")
    return ", ".join(texts)


def unanswered(after: Answers, published: Collection[int]) -> list[int]:
    """Return the tested ports that a node refuses, and that answer on none. A firewall can be meant to drop the connection."""
    refused = {port for answers in after.values() for port, answer in answers.items() if port in published and answer == REFUSED}
    return sorted(port for port in refused if all(answers.get(port) != OPEN for answers in after.values()))

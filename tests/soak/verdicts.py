# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what psql, curl, the docker CLI and the playbooks have shown with the inventory. Each function returns the problems."""

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from .application import Definition

SWARM = """
docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'
docker service ls --format '{{.Name}} {{.Replicas}}'
docker network inspect back ingress --format \
    '{{.Name}} {{(index .IPAM.Config 0).Subnet}}{{range $name, $_ := .Options}}{{if eq $name "encrypted"}} encrypted{{end}}{{end}}'
"""
"""The command for `swarm`, on a manager."""
NO_CONNECTION = "no connection"


def rows(acknowledged: Iterable[int], stored: str) -> list[str]:
    """`stored` is the output of psql. It can have more rows, since a response can be lost after the commit."""
    lost = missing_rows(acknowledged, stored)
    return [f"{len(lost)} acknowledged rows are not in the database, from {lost[0]} to {lost[-1]}"] if lost else []


def missing_rows(acknowledged: Iterable[int], stored: str) -> list[int]:
    return sorted(set(acknowledged) - {int(line) for line in stored.split()})


def restored_rows(acknowledged: Sequence[int], missing: Sequence[int], dump_began: int) -> list[str]:
    """A restore removes the rows from its snapshot to its switch, and no others. `dump_began` is the next row at that time."""
    if not missing:
        return ["the database still has the rows that are newer than the snapshot"]
    if missing[0] < dump_began:
        return [f"row {missing[0]} was acknowledged before the dump, and is not restored"]
    kept = [row for row in acknowledged if missing[0] < row < missing[-1] and row not in missing]
    return [f"row {missing[-1]} is lost, although the restored database has the earlier row {kept[0]}"] if kept else []


def ports(definition: Definition, answers: Mapping[tuple[str, int], list[str]]) -> list[str]:
    """`answers` has the responses by node and port. Each must come from the current version, with the current secret."""
    current = f"{definition.version} {hashlib.sha256(definition.token_text.encode()).hexdigest()}"
    problems = []
    for node in definition.nodes:
        for port in (*definition.ports, *definition.closed):
            kind, expected = ("port", current) if port in definition.ports else ("old port", NO_CONNECTION)
            if set(answers[node, port]) != {expected}:
                problems.append(f"{kind} {port} of {node}: {answers[node, port]}, and not {expected!r}")
    return problems


def swarm(definition: Definition, shown: str) -> list[str]:
    """`shown` is the output of SWARM."""
    expected = {
        *(f"{node} Ready {'Drain' if node == definition.drained else 'Active'}" for node in definition.nodes),
        *("files 1/1", "shop_db 1/1", f"shop_web {definition.replicas}/{definition.replicas}"),
        f"back {definition.back_subnet}{' encrypted' if definition.encrypted else ''}",
        f"ingress {definition.ingress_subnet}",
    }
    found = set(shown.splitlines())
    return [f"docker shows {sorted(found - expected)}, and not {sorted(expected - found)}"] if found != expected else []


def plan(planned: Mapping[str, Any]) -> list[str]:
    """`planned` is the plan of `site --check`."""
    return [f"site --check would {change['description']}" for change in planned["changes"]]

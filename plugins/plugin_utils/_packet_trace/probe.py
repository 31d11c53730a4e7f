# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The real connections that test the paths of a trace, and the counters that show how far their packets come."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .model import Hop, Path

type Counters = Mapping[str, Mapping[str, int]]
"""The counters of each host by their names."""
type Answers = Sequence[Mapping[str, Any]]
"""The requests with their results: the number of `answered` connections, and the number of each of their `errors`."""


def plan_probe(paths: Iterable[Path]) -> dict[str, dict[str, Any]]:
    """Return what each host counts, and which requests it sends."""
    plan: dict[str, dict[str, Any]] = {}

    def of(host: str) -> dict[str, Any]:
        return plan.setdefault(host, {"counters": [], "requests": []})

    for path in paths:
        for hop in path.hops:
            if hop.counter and hop.counter not in of(hop.host)["counters"]:
                of(hop.host)["counters"].append(hop.counter)
        if path.request and path.request.shown() not in of(path.request.host)["requests"]:
            of(path.request.host)["requests"].append(path.request.shown())
    return plan


def with_counters(paths: Iterable[Path], before: Counters, after: Counters) -> tuple[Path, ...]:
    """Return the paths with the number of packets at each hop that has a counter. Packets of other connections count, too."""

    def counted(hop: Hop) -> Hop:
        first, last = (counters.get(hop.host, {}).get(hop.counter) for counters in (before, after))
        return hop if first is None or last is None else replace(hop, found=f"{hop.found} ({last - first} packets)")

    return tuple(replace(path, hops=tuple(map(counted, path.hops))) for path in paths)


def describe(answer: Mapping[str, Any]) -> str:
    """Return the result of a request as a line."""
    errors = ", ".join(f"{number} {error}" for error, number in answer["errors"].items())
    target = f"{answer['count']} connections from {answer['source']} to {answer['address']}:{answer['port']}"
    return f"{target}: {errors or 'all answered'}"

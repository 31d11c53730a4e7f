# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a node differs from those that work. A difference is evidence for a finding, and never a finding itself."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from ....module_utils._diagnosis.evidence.cluster import HostState
from ....module_utils._diagnosis.evidence.errors import shortened
from .model import listed

OF_NETWORK = ("rules", "routes", "interfaces", "listeners", "network parameters", "settings", "programs", "limits", "services", "modules")
OF_RUNTIME = ("programs", "limits", "mounts", "settings", "parameters", "listeners", "services", "rules", "routes", "modules")
"""The parts of the state that bear on a symptom, from the most likely one."""
OF_ORIGIN = ("settings", "services")
"""What can have made a wrong state that is known."""
SIZED = ("limits", "parameters", "network parameters")
"""The kernel derives many of these from the size of the memory."""
LARGE, SIMILAR = 1000, 1.25
FIRST_OF_PART = 2
_WORD = re.compile(r"\barp|[a-z][a-z0-9_-]{3,}|\d+(?:\.\d+){3}|\b\d{4,5}\b")
"""What a symptom and a difference can share. The counts of packets name ARP, with which the names of its sysctls begin."""
_COMMON = frozenset(("rule", "route", "program", "interface", "service", "kernel", "docker", "dockerd", "with", "from"))
_PORT = re.compile(r"\b(\d+)/(?:tcp|udp)\b|(?:\bport |[\d.\]]{7}:)(\d+)\b")
_NUMBER = re.compile(r"(?<![\w./-])\d+(?![\w.])")


@dataclass(frozen=True)
class Difference:
    """A fact of a `host`, and its `usual` value on all `others`. None is a fact that does not exist."""

    host: str
    others: Sequence[str]
    part: str
    name: str
    own: str | None
    usual: str | None

    def __str__(self) -> str:
        others, name = listed(self.others), shortened(self.name)
        if self.own is None:
            return f"{self.host} lacks {name}{f' ({self.usual})' if self.usual else ''}, unlike {others}"
        if self.usual is None:
            return f"{self.host} has {name}{f' ({shortened(self.own)})' if self.own else ''}, unlike {others}"
        return f"{self.host}: {name} is {shortened(self.own)}; on {others}: {shortened(self.usual)}"


def state_of(host: HostState) -> Mapping[str, Mapping[str, str]]:
    """Return the facts of a host by their part. Empty before the first finding."""
    state: Mapping[str, Mapping[str, str]] = (host.evidence.get("details") or {}).get("state") or {}
    return state


def differences(host: HostState, others: Sequence[HostState], parts: Sequence[str]) -> Iterator[Difference]:
    """Yield the facts on which the `others` agree, and the host does not. What differs among the others differs by nature."""
    for part in parts:
        own = state_of(host).get(part)
        read = [other for other in others if part in state_of(other)]
        if own is None or not read:
            continue
        first, *rest = (state_of(other)[part] for other in read)
        for name in dict.fromkeys([*own, *first]):
            usual = first.get(name)
            if not _same(part, own.get(name), usual) and all(_same(part, state.get(name), usual) for state in rest):
                yield Difference(host.name, [other.name for other in read], part, name, own.get(name), usual)


def _same(part: str, one: str | None, two: str | None) -> bool:
    if one == two or part not in SIZED:
        return one == two
    if one is None or two is None:
        # a parameter exists only if its interface or its kernel module does
        return part != "limits"
    words = one.split(), two.split()
    return len(words[0]) == len(words[1]) and all(
        left == right or (left.isdigit() and right.isdigit() and _similar(int(left), int(right)))
        for left, right in zip(*words, strict=False)
    )


def _similar(one: int, two: int) -> bool:
    return min(one, two) > LARGE and max(one, two) < SIMILAR * min(one, two)


def ranked(found: Sequence[Difference], parts: Sequence[str], symptom: str) -> list[Difference]:
    """Sort the differences.

    First comes what has a port of the symptom or its errors. Then come a few of each part, so that one long part does not hide the
    others. Among these, the one that shares more words with the symptom is first.
    """
    words = set(_WORD.findall(symptom.lower())) - _COMMON
    ports = {port for pair in _PORT.findall(symptom) for port in pair if port}
    places: Counter[tuple[str, str]] = Counter()
    scored = []
    for difference in found:
        text = f"{difference.name} {difference.own or ''}".lower()
        scored.append(((ports.isdisjoint(_NUMBER.findall(text)), -len(words.intersection(_WORD.findall(text)))), difference))
    keyed = []
    for (lacks_port, score), difference in sorted(scored, key=lambda pair: (pair[0], pair[1].own is None)):
        turn = places[difference.host, difference.part] // FIRST_OF_PART
        places[difference.host, difference.part] += 1
        keyed.append(((lacks_port, turn, score, parts.index(difference.part)), difference))
    return [difference for _key, difference in sorted(keyed, key=lambda pair: pair[0])]

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a seed, and their names."""

import random
import re
from collections.abc import Iterable
from dataclasses import dataclass

KILLED = 0.3
"""The share of the steps whose first run is killed."""


@dataclass(frozen=True)
class Operation:
    """What can be drawn for an operation: one of its `variants`, and the event at which its run is killed, from 1 to `events`."""

    variants: tuple[str, ...] = ("",)
    events: int = 1


# Docker places the tasks, so a variant names a node by what it has: the database, the files, the leadership, or no data.
NODES = ("db", "files", "leader", "web")
# A seed takes neighbors from this table. So the slow operations are apart, and add is beside remove.
# backup saves the swarm. database updates PostgreSQL, and dump, drill, restore and move work on its data.
OPERATIONS = {
    "deploy": Operation(events=2),
    "reboot": Operation(NODES, events=6),
    "restore": Operation(("db", "web"), events=5),
    "port": Operation(("change", "second"), events=2),
    "network": Operation(("subnet", "encryption"), events=20),
    "database": Operation(events=2),
    "scale": Operation(),
    "drain": Operation(("web",), events=4),
    "dump": Operation(("db",)),
    "restart": Operation(NODES, events=6),
    "secret": Operation(events=2),
    "move": Operation(("web",), events=3),
    "ingress": Operation(events=10),
    "rebalance": Operation(),
    "add": Operation(),
    "remove": Operation(events=2),
    "drill": Operation(("db",)),
    "backup": Operation(NODES, events=4),
}
_NAME = re.compile(r"([a-z]+)(?::([a-z]+))?(?:@([1-9][0-9]*))?")


@dataclass(frozen=True)
class Step:
    """One operation. With `kill`, its run is killed at this event of `docker events`, and then run again."""

    operation: str
    variant: str = ""
    kill: int = 0

    def __str__(self) -> str:
        return self.operation + (f":{self.variant}" if self.variant else "") + (f"@{self.kill}" if self.kill else "")


def draw(seed: int, count: int) -> list[Step]:
    """The steps of a seed. Each seed continues in the table where the one before it has ended, so consecutive seeds cover all of it."""
    chance, table = random.Random(seed), list(OPERATIONS)
    names = [table[(seed * count + number) % len(table)] for number in range(count)]
    chance.shuffle(names)
    killed = chance.sample(range(count), round(count * KILLED))
    steps, has_worker = [], False
    for number, name in enumerate(names):
        if name in ("add", "remove"):
            name, has_worker = "remove" if has_worker else "add", not has_worker
        operation = OPERATIONS[name]
        steps.append(Step(name, chance.choice(operation.variants), chance.randint(1, operation.events) if number in killed else 0))
    return steps


def parse(text: str) -> list[Step]:
    """The steps of a list such as "deploy reboot:db@3". Raises ValueError if one is not valid."""
    steps, has_worker = [], False
    for word in text.replace(",", " ").split():
        match = _NAME.fullmatch(word)
        if not match or match[1] not in OPERATIONS:
            raise ValueError(f"{word}: the step is not valid. Write OPERATION[:VARIANT][@EVENT], with one of {', '.join(OPERATIONS)}.")
        variants = OPERATIONS[match[1]].variants
        if match[2] and match[2] not in variants:
            raise ValueError(f"{word}: the variant is not valid. Use {' or '.join(str(Step(match[1], each)) for each in variants)}.")
        if match[1] in ("add", "remove"):
            if has_worker == (match[1] == "add"):
                raise ValueError(f"{word}: the lab has one worker. Begin with add, and use add and remove in turn.")
            has_worker = not has_worker
        steps.append(Step(match[1], match[2] or variants[0], int(match[3] or 0)))
    return steps


def text(steps: Iterable[Step]) -> str:
    """The list that `parse` reads."""
    return " ".join(map(str, steps))

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws what happens on two nodes: deploys and removals on both, and flushes on one of them."""

import random
from collections.abc import Iterator
from dataclasses import dataclass

PORTS = range(9201, 9206)
MESH, HOST_MODE, CONTAINER = "mesh", "host mode", "container"
SAVED = "/run/saved-rules"
SAVE = f"iptables-save >{SAVED}.v4; ip6tables-save >{SAVED}.v6"
OLD_COPY = "an old copy"
_EACH_TABLE = "for p in iptables ip6tables; do for t in raw nat mangle filter; do {}; done; done"
_EMPTY = _EACH_TABLE.format("printf '*%s\\nCOMMIT\\n' $t | $p-restore -w")
_OWN_RULES = "*filter\n:FORWARD ACCEPT [0:0]\n-A INPUT -p tcp --dport 3306 -j DROP\nCOMMIT"
FLUSHES = {
    # iptables-legacy is not part of the ruleset of nftables
    "all tables": f"if iptables --version | grep -q legacy; then {_EMPTY}; else systemctl restart nftables; fi",
    "a script": _EACH_TABLE.format("$p -w -t $t -F; $p -w -t $t -X || true") + "; iptables -w -P FORWARD ACCEPT",
    "filter": "iptables -w -F",
    "nat": "iptables -w -t nat -F",
    "one chain": "iptables -w -t nat -F POSTROUTING",
    "a file without Docker": f"echo '{_OWN_RULES}' | iptables-restore -w",
    OLD_COPY: f"iptables-restore -w <{SAVED}.v4; ip6tables-restore -w <{SAVED}.v6",
}


@dataclass(frozen=True)
class Step:
    """An `action` on a `port` of this `kind`. The `flush` comes `delay` seconds after its start, or with None after its end."""

    action: str
    port: int
    kind: str
    flush: str
    delay: float | None

    def __str__(self) -> str:
        subject = "" if self.action == "restart Docker" else f" {self.port} ({self.kind})"
        moment = "afterwards" if self.delay is None else f"after {self.delay:.1f} s"
        return f"{self.action}{subject}, and flush {self.flush} {moment}"


def draw(seed: int, length: int = 3) -> Iterator[Step]:
    """Yield a sequence that begins without any of the ports."""
    drawn = random.Random(seed)
    running: dict[int, str] = {}
    for _step in range(length):
        action = drawn.choices(["deploy", "remove", "restart", "restart Docker"], [5, 5 * bool(running), 3 * bool(running), 0.5])[0]
        port, kind = 0, ""
        if action == "deploy":
            port, kind = drawn.choice([port for port in PORTS if port not in running]), drawn.choice([MESH, HOST_MODE, CONTAINER])
            running[port] = kind
        elif action != "restart Docker":
            port = drawn.choice(sorted(running))
            kind = running.pop(port) if action == "remove" else running[port]
        flush = drawn.choice([*FLUSHES, "all tables", OLD_COPY])
        yield Step(action, port, kind, flush, drawn.choice([None, drawn.uniform(0, 4)]))

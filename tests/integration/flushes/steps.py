# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws what happens on two nodes: deploys and removals on both, and flushes on one of them. Both get the same rules in DOCKER-USER."""

import random
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

PORTS = range(9201, 9206)
OPEN, LIMITED = 8081, 8080
STRANGER = "203.0.113.7"
MESH, HOST_MODE, CONTAINER = "mesh", "host mode", "container"
SAVED = "/run/saved-rules"
SAVE = f"iptables-save | grep -v -e '^-A DOCKER-USER' -e f2b-web >{SAVED}.v4; ip6tables-save >{SAVED}.v6"
_WITH_USER_RULES = f"""awk '/^[*]/ {{ table = $0 }} /^COMMIT/ && table == "*filter" {{ system("cat {SAVED}.user") }} 1' {SAVED}.v4"""
"""The owner of DOCKER-USER keeps its rules in this file up to date."""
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
    OLD_COPY: f"{_WITH_USER_RULES} | iptables-restore -w; ip6tables-restore -w <{SAVED}.v6",
}


class UserRules(NamedTuple):
    """Rules in DOCKER-USER. With them, the stranger can reach the port OPEN and the other ports, and a task can reach the stranger."""

    lines: tuple[str, ...]
    open_port: bool = True
    other_ports: bool = True
    outgoing: bool = True

    @property
    def command(self) -> str:
        """Replaces the rules of the chain."""
        text = "\n".join((":f2b-web - [0:0]", *(f"-A {line}" for line in self.lines)))
        table = f"echo '*filter'; echo ':DOCKER-USER - [0:0]'; cat {SAVED}.user; echo COMMIT"
        return f"echo '{text}' >{SAVED}.user; ({table}) | iptables-restore -w --noflush"


_REPLIES = "DOCKER-USER -m conntrack --ctstate RELATED,ESTABLISHED -j RETURN"
_TO_OPEN = f"-i eth0 -p tcp -m conntrack --ctorigdst 10.97.0.0/24 --ctorigdstport {OPEN}"
_OWN = ("DOCKER-USER -i docker+ -j RETURN", "DOCKER-USER -s 10.97.0.0/24 -j RETURN")
USER_RULES = {
    "no rule": UserRules(()),
    "a denied subnet": UserRules(("DOCKER-USER -s 203.0.113.0/24 -j DROP",), False, False, False),
    "a ban": UserRules(("DOCKER-USER -p tcp -j f2b-web", f"f2b-web -s {STRANGER} -j REJECT", "f2b-web -j RETURN"), False, False),
    "an allow-list": UserRules((f"DOCKER-USER ! -s 10.97.0.0/24 {_TO_OPEN} -j DROP",), open_port=False),
    "one public port": UserRules((_REPLIES, *_OWN, f"DOCKER-USER {_TO_OPEN} -j RETURN", "DOCKER-USER -j DROP"), other_ports=False),
    "outgoing traffic": UserRules((_REPLIES, "DOCKER-USER -i docker+ -d 203.0.113.0/24 -j DROP"), outgoing=False),
}


@dataclass(frozen=True)
class Step:
    """An `action` on a `port` of this `kind`. The `flush` comes `delay` seconds after its start, or with None after its end."""

    action: str
    port: int
    kind: str
    flush: str
    delay: float | None
    user_rules: str

    def __str__(self) -> str:
        subject = "" if self.action == "restart Docker" else f" {self.port} ({self.kind})"
        moment = "afterwards" if self.delay is None else f"after {self.delay:.1f} s"
        return f"{self.action}{subject} with {self.user_rules}, and flush {self.flush} {moment}"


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
        yield Step(action, port, kind, flush, drawn.choice([None, drawn.uniform(0, 4)]), drawn.choice(list(USER_RULES)))

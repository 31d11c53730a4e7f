# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Draws rulesets for iptables and nftables. Few values make it likely that a packet matches."""

import re
from collections.abc import Iterator
from random import Random

HOST, CLIENTS, SERVERS = "10.1.0.1", ("10.1.0.2", "10.1.0.3", "10.1.0.130"), ("10.2.0.2", "10.2.0.3")
PORTS = (80, 81, 4789)
FORWARDED = ("PREROUTING", "FORWARD", "POSTROUTING")
CHAINS = ("a", "b", "c", "d")
IPSETS = """\
create few hash:net
add few 10.1.0.0/25
add few 10.2.0.3
create pairs hash:ip,port
add pairs 10.1.0.2,udp:80
create holes hash:net
add holes 10.1.0.0/24
add holes 10.1.0.2 nomatch
"""
NFT_SETS = "set few { type ipv4_addr; flags interval; elements = { 10.1.0.0/25, 10.2.0.3 }; }"
NAMED = {
    "ADDRESS": "<10.1.0.1~10.1.0.2~10.1.0.0/25~10.2.0.0/24~10.2.0.3>",
    "PORT": "<80~81~4789>",
    "BITS": "<1~2~3~6>",
    "SERVER": "10.2.0.<3~4>",
}
"""In a template, `<a~b>` is a choice."""
# A rule has at most one match of each line.
IPTABLES_MATCHES = (
    "<!~> -s ADDRESS",
    "<!~> -d ADDRESS",
    "<<!~> -p <tcp~udp~50>~-p <tcp~udp> <!~> <--dport <PORT~80:90>~--sport 1024:20020>~-p udp -m multiport <!~> --<d~>ports 80,4000:5000"
    "~-p tcp <!~> --tcp-flags <ALL~SYN,ACK> <SYN~NONE>>",
    "-m iprange <!~> --<src~dst>-range 10.1.0.3-10.2.0.2",
    "-m set <!~> --match-set few <src~dst>",
    "-m <mark~connmark> <!~> --mark <0~BITS~2/2~1/3>",
    "-m conntrack <!~> --ctstate <NEW~ESTABLISHED,RELATED~DNAT~INVALID~UNTRACKED~NEW,DNAT>",
    "-m conntrack <<!~> --ctorigdstport PORT~<!~> --ctorigdst ADDRESS~--ctdir <ORIGINAL~REPLY>>",
    "-m addrtype <!~> --<src~dst>-type <LOCAL~UNICAST~MULTICAST,BROADCAST>",
    '<-m comment --comment "not -j DROP"~-m pkttype --pkt-type <unicast~multicast>~<!~> -f>',
)
IPTABLES_UNKNOWN = (
    "-m statistic --mode nth --every 2 --packet 0",
    "-m length <!~> --length 0:30",
    "-m set --match-set <pairs src,dst~holes src>",
    '-m u32 --u32 "0x4>>16&1=1"',
)
IPTABLES_MARKS = (
    "<MARK --<set~or~xor~and>-mark BITS~CONNMARK --set-xmark BITS/BITS~CONNMARK --<save~restore>-mark <~--nfmask BITS --ctmask BITS>>"
)
IPTABLES_TABLES = {
    "raw": (("PREROUTING", "OUTPUT"), "<CT --notrack~MARK --set-mark BITS~DROP>"),
    "mangle": (("PREROUTING", "INPUT", "FORWARD", "OUTPUT", "POSTROUTING"), IPTABLES_MARKS),
    "nat": (("PREROUTING",), "DNAT --to-destination 10.2.0.4"),
    "filter": (("INPUT", "FORWARD", "OUTPUT"), "<DROP~REJECT~MARK --set-mark BITS>"),
}
NFT_MATCHES = (
    "ip saddr <!=~> <ADDRESS~@few~{ 10.1.0.2, 10.1.0.100-10.2.0.2 }>",
    "ip daddr <!=~> <ADDRESS~@few>",
    "<meta l4proto <!=~> <tcp~50~{ tcp, udp }>~<tcp~udp> dport <<!=~> <PORT~80-90~{ 80, 4789 }>~<lt~gt~le~ge> 81>"
    "~tcp flags <syn~ack~& (syn|ack) <==~!=> syn>~ip saddr . udp dport { 10.1.0.2 . 80, 10.1.0.3 . 81 }>",
    "<meta~ct> mark <& 3~> <==~!=> <0~1~2>",
    "ct state <new~!= new~established,related~{ invalid, untracked }>",
    "ct <status dnat~direction <original~reply>~original ip daddr 10.1.0.1>",
    "fib <saddr~daddr> type <!=~> <local~unicast~{ broadcast, multicast }>",
    '<iifname~oifname> <!=~> <"wan"~"la*">',
)
NFT_UNKNOWN = ("numgen inc mod 2 == 0", "meta length gt 30", "ip id & 1 == 1")
NFT_MARKS = "<meta mark set <BITS~ct mark~meta mark <|~^~&> BITS>~ct mark set <BITS~meta mark>>"


class Draw:
    """The rulesets of one seed. Only `with_unknown` do they have matches that the model does not know."""

    def __init__(self, random: Random, with_unknown: bool) -> None:
        self._random = random
        self._with_unknown = with_unknown

    def iptables(self) -> str:
        """Return the input of iptables-restore."""
        lines = []
        for table, (hooks, target) in IPTABLES_TABLES.items():
            policy = "<ACCEPT~ACCEPT~DROP>" if table == "filter" else "ACCEPT"
            lines += [f"*{table}", *(f":{hook} {policy}" for hook in hooks), *(f":{chain} -" for chain in CHAINS)]
            if table == "nat":
                lines.append(f"-A PREROUTING -d {HOST} -p udp --dport PORT -j DNAT --to-destination SERVER:PORT")
            for chain, later in self._places(hooks):
                side = "-o" if chain in ("OUTPUT", "POSTROUTING") else "-i"
                matches = self._matches((*IPTABLES_MATCHES, f"<!~> {side} <wan~la+>"), IPTABLES_UNKNOWN)
                call = f"-<j~j~g> {later}" if later else ""
                lines.append(f"-A {chain} {matches} <-j {target}~-j <{target}~ACCEPT~RETURN>~{call}>")
            lines.append("COMMIT")
        return self._choose(lines)

    def nftables(self) -> str:
        """Return the input of nft. No priority is that of iptables, as the order of equal ones is not defined."""
        hooks = {"early": "prerouting priority <-310~-160>", "late": "prerouting priority -90"}
        hooks |= {hook: f"{hook} priority <-250~-5~5>" for hook in ("input", "forward", "output")}
        table = self._choose(["<ip~inet> drawn"]).strip()
        lines = [f"table {table} {{", NFT_SETS, *(f"chain {chain} {{ }}" for chain in CHAINS)]
        lines += [
            f"chain {name} {{ type filter hook {hook}; policy <accept~accept~accept~<accept~drop>>; }}" for name, hook in hooks.items()
        ]
        lines += ["chain ports { type nat hook prerouting priority <-170~-105~-80>; }", "}"]
        lines.append(f"add rule {table} ports ip daddr {HOST} <tcp~udp> dport PORT dnat ip to SERVER:PORT")
        lines.append(f"add rule {table} ports {self._matches(NFT_MATCHES, NFT_UNKNOWN)} dnat ip to 10.2.0.4")
        for chain, later in self._places(tuple(hooks)):
            call = f"<jump~jump~goto> {later}" if later else "continue"
            verdict = f"<accept~drop~return~{call}~{call}>"
            by_map = f"<meta mark vmap {{ 0 : {verdict}, 2 : {verdict} }}~ct state vmap {{ new : {verdict}, established : accept }}>"
            action = f"<{verdict}~{NFT_MARKS}~{NFT_MARKS} <~meta mark 2> {verdict}~<{by_map}~{by_map}~notrack>>"
            lines.append(f"add rule {table} {chain} {self._matches(NFT_MATCHES, NFT_UNKNOWN)} counter {action}")
        return self._choose(lines)

    def _places(self, bases: tuple[str, ...]) -> Iterator[tuple[str, str]]:
        """Yield the chain of each rule, and one that it may call without a loop."""
        for chain in (*bases, *CHAINS):
            later = CHAINS[CHAINS.index(chain) + 1 :] if chain in CHAINS else CHAINS
            for _rule in range(self._random.randrange(5)):
                yield chain, self._random.choice(later or [""])

    def _matches(self, known: tuple[str, ...], unknown: tuple[str, ...]) -> str:
        matches = self._random.sample(known, self._random.choice((1, 1, 2)))
        if self._with_unknown and self._random.random() < 0.3:
            matches[0] = self._random.choice(unknown)
        return " ".join(matches)

    def _choose(self, lines: list[str]) -> str:
        text = re.sub("|".join(NAMED), lambda name: NAMED[name[0]], "\n".join(lines))
        while "<" in text:
            text = re.sub("<([^<>]*)>", lambda choices: self._random.choice(choices[1].split("~")), text)
        return f"{text}\n"

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host needs for Docker's firewall backend nftables.

With iptables, Docker turns forwarding on, sets the policy of the chain FORWARD to DROP, and accepts its own packets there. With nftables,
it does none of this, and does not start without forwarding (moby: checkIPv4Forwarding). So docker.service turns forwarding on before each
start, after it has loaded a table that replaces the policy.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ..._base.core.commands import Action, Command, Commands, RemoveFile, WriteFile
from ..._base.core.docker_names import FORWARDING_FILE, FORWARDING_TABLE
from ..._base.core.plan import Problem, Step
from .config_file import Settings, argument
from .start_order import RELOAD

SETTING, NO_DROP = "firewall-backend", "ip-forward-no-drop"
DROP_IN = "/etc/systemd/system/docker.service.d/92-meshwork-swarm-nftables.conf"
TABLE, RULES_FILE = FORWARDING_TABLE, FORWARDING_FILE
NOTE = "# Written by the Ansible module meshwork.swarm.daemon_config. Manual changes will be overwritten.\n"
IPTABLES = {4: "iptables", 6: "ip6tables"}
SWITCHES = {
    4: ("/proc/sys/net/ipv4/ip_forward",),
    6: ("/proc/sys/net/ipv6/conf/default/forwarding", "/proc/sys/net/ipv6/conf/all/forwarding"),
}
KEEP = f"or keep {SETTING}: iptables"
_DELETE_TABLE = f"add table inet {TABLE}\ndelete table inet {TABLE}\n"


@dataclass(frozen=True)
class Forwarding:
    """How the host forwards one address family.

    `drops`: the policy of FORWARD is DROP. `is_dockers_policy`: Docker has set it, and no other program relies on it. `accepting` is a rule
    with which another program forwards packets. `closing` is what would deny the packets of containers, and `opening` the commands
    against that. `user_rule` is a rule that DOCKER-USER applies, and `user_rules_decide` says that packets would fare differently without.
    """

    is_on: bool = True
    drops: bool = False
    is_dockers_policy: bool = False
    accepting: str = ""
    closing: str = ""
    opening: Sequence[str] = ()
    user_rule: str = ""
    user_rules_decide: bool = False


@dataclass(frozen=True)
class BackendFacts:
    """`families` are those that Docker forwards. `nft_error` is why a rule of Docker's load balancer does not work on this host."""

    families: Mapping[int, Forwarding] = field(default_factory=dict)
    other_bridges: Sequence[str] = ()
    named_bridges: Sequence[str] = ()
    """The bridges of Docker whose name is not made of the ID of their network."""
    drop_in: str | None = None
    rules: str | None = None
    has_table: bool = False
    nft_error: str = ""
    same_ports: Sequence[str] = ()
    """The ports of the routing mesh that equal their target port, each with its service. A task accepts only what DNAT has changed."""
    lacks_dsr: bool = False

    def filters(self, family: int) -> bool:
        """Return whether the stored table replaces the policy for a family."""
        return _drop_rule(family) in (self.rules or "")

    def keeps_policy(self, family: int) -> bool:
        """Return whether the policy DROP has stayed for a family, since other programs rely on it."""
        return " ".join(_policy(family, "DROP").argv) in (self.drop_in or "")


def selects_nftables(settings: Settings, arguments: tuple[str, ...]) -> bool:
    """Return whether Docker writes rules of nftables with this configuration."""
    return (argument(arguments, f"--{SETTING}") or settings.get(SETTING)) == "nftables" and settings.get("iptables") is not False


def sets_policy(settings: Settings) -> bool:
    """Return whether Docker with iptables would set the policy of FORWARD."""
    return settings.get("ip-forward") is not False and not settings.get(NO_DROP)


def obstacles(path: str, facts: BackendFacts) -> Iterator[Problem]:
    """Yield what does not work with nftables on this host."""
    if facts.nft_error:
        reason = f"{SETTING} is nftables, but Docker could not balance connections to services on this host: {facts.nft_error}"
        yield Problem(path, reason, f"install a current version of nftables (1.1.3 works), {KEEP}")
    if facts.same_ports:
        fix = f"first deploy other ports or `mode: host`, {KEEP}. If your Engine lacks this fault, set engine_allow_equal_ports: true"
        reason = f"with {SETTING}: nftables, tasks reject each port of the routing mesh that equals its target port"
        yield Problem(path, f"{reason}: {', '.join(facts.same_ports)}", fix)
    for family, found in facts.families.items():
        if found.closing:
            reason = f"with {SETTING}: nftables, Docker cannot accept the packets of containers in other tables, and {found.closing}"
            yield Problem(path, reason, f"run `{'; '.join(found.opening)}`, and store the rules with this policy for the next boot, {KEEP}")
        if found.user_rules_decide:
            moves = "move each rule that accepts to the chain FORWARD, and each that denies to swarm_published or a table of your own"
            fix = f"{moves}, {KEEP}"
            yield Problem(path, _unused_rules(family, found), fix)


def backend_impacts(facts: BackendFacts, settings: Settings) -> Iterator[str]:
    """Yield what can stop working, or does so without harm to the swarm."""
    if facts.lacks_dsr:
        yield (
            f"with {SETTING}: nftables, networks with the option dsr use NAT on this host, which hides the addresses of clients. "
            f"Use Linux 5.16 or newer for the hook egress, {KEEP}."
        )
    for family, found in facts.families.items():
        if found.user_rule and not found.user_rules_decide:
            yield _unused_rules(family, found)
        if found.accepting and family in _filtered(facts, settings):
            yield (
                f"table inet {TABLE} forwards only the packets of Docker, so it overrules `{found.accepting}`. "
                f"With {NO_DROP}: true, the host forwards all packets that your own rules do not deny."
            )


def _unused_rules(family: int, found: Forwarding) -> str:
    return f"with {SETTING}: nftables, Docker does not apply the chain DOCKER-USER of {IPTABLES[family]}, which has `{found.user_rule}`"


def _filtered(facts: BackendFacts, settings: Settings) -> list[int]:
    """Return the families in which only Docker's policy, or the lack of forwarding, keeps the host from being a router."""
    return [
        family
        for family, found in facts.families.items()
        if sets_policy(settings)
        and (facts.filters(family) or found.is_dockers_policy or not (found.is_on or found.drops or facts.keeps_policy(family)))
    ]


def prepare_steps(facts: BackendFacts, settings: Settings, is_new: bool) -> list[Step]:
    """Plan what Docker needs before it starts with nftables. The result also suits a Docker that still runs with iptables."""
    is_unfit = any(found.is_dockers_policy or not found.is_on for found in facts.families.values())
    # a host that its administrator has prepared stays as it is
    if settings.get("ip-forward") is False or not (is_new or is_unfit or facts.drop_in):
        return []
    steps = []
    filtered = _filtered(facts, settings)
    with_policy = [family for family, found in facts.families.items() if found.drops or facts.keeps_policy(family)]
    kept = {family: _keep_policy(family, facts.named_bridges) for family in with_policy if family not in filtered and sets_policy(settings)}
    rules, drop_in = _rules(filtered, facts.other_bridges), _drop_in(sorted(facts.families), kept.values())
    if rules != facts.rules or facts.has_table != bool(filtered):
        description = f"forward only the packets of Docker's bridges, with table inet {TABLE}"
        if not filtered:
            description = "leave the filter for forwarded packets to the firewall of the host"
        steps.append(_step("write", RULES_FILE, description, WriteFile(RULES_FILE, rules), Command(("nft", "-f", RULES_FILE))))
    if drop_in != facts.drop_in:
        steps.append(_step("write", DROP_IN, "turn forwarding on before each start of Docker", WriteFile(DROP_IN, drop_in), RELOAD))
    for family, script in kept.items():
        if not facts.families[family].drops:
            description = f"restore the policy DROP of the chain FORWARD of {IPTABLES[family]}, and accept the packets of Docker's bridges"
            steps.append(_step("update", IPTABLES[family], description, Command(("sh", "-c", script))))
    for family, found in facts.families.items():
        # otherwise, Docker restarts
        if not (found.is_on or is_new):
            switches = [Command(("sh", "-c", f"echo 1 >{switch}")) for switch in SWITCHES[family]]
            steps.append(_step("update", f"IPv{family}", f"turn forwarding on for IPv{family}", *switches))
    for family in filtered:
        if facts.families[family].is_dockers_policy:
            description = f"remove Docker's policy DROP from the chain FORWARD of {IPTABLES[family]}, which that table replaces"
            steps.append(_step("update", IPTABLES[family], description, _policy(family, "ACCEPT")))
    return steps


def return_steps(facts: BackendFacts) -> list[Step]:
    """Plan the return to Docker's own policy, once it runs with iptables. It sets none while forwarding is on."""
    if facts.drop_in is None and not facts.has_table:
        return []
    policies = [_policy(family, "DROP") for family in IPTABLES if facts.filters(family)]
    deletion = [Command(("nft", "-f", "-"), _DELETE_TABLE)] if facts.has_table else []
    description = "leave forwarding to Docker again" + (", and restore the policy DROP of the chain FORWARD" if policies else "")
    # the guard restores the table as long as its file exists
    return [_step("remove", DROP_IN, description, *policies, RemoveFile(DROP_IN), RELOAD, RemoveFile(RULES_FILE), *deletion)]


def _step(action: str, item: str, description: str, *actions: Action) -> Step:
    return Step(action, item, description, Commands(actions))


def _policy(family: int, target: str) -> Command:
    return Command((IPTABLES[family], "--wait", "-P", "FORWARD", target))


def _drop_rule(family: int) -> str:
    return f"meta nfproto ipv{family} counter drop"


def _rules(families: Sequence[int], other_bridges: Sequence[str]) -> str:
    """Return the table. A later network can have a bridge of any name, so it lists those that are not Docker's."""
    if not families:
        return NOTE + _DELETE_TABLE
    lines = ["type filter hook forward priority 0; policy accept;"]
    for side in ("iif", "oif"):
        exceptions = "".join(f' {side}name != "{name}"' for name in other_bridges)
        lines.append(f'meta {side}kind "bridge"{exceptions} accept')
    chain = "".join(f"\t\t{line}\n" for line in (*lines, *map(_drop_rule, families)))
    return f"{NOTE}{_DELETE_TABLE}table inet {TABLE} {{\n\tchain forward {{\n{chain}\t}}\n}}\n"


def _keep_policy(family: int, named_bridges: Sequence[str]) -> str:
    """Return the script that does what Docker has done with iptables. The policy can be in no file: Docker has set it at each boot."""
    program = f"{IPTABLES[family]} --wait"
    accepts = [f"{program} -I FORWARD {side} {bridge} -j ACCEPT" for bridge in (*named_bridges, "br-+") for side in ("-i", "-o")]
    commands = " && ".join([*accepts, " ".join(_policy(family, "DROP").argv)])
    return f'{program} -S FORWARD | grep -q "P FORWARD DROP" || ({commands})'


def _drop_in(families: Sequence[int], first: Iterable[str]) -> str:
    """Return the commands before a start. The `first` scripts run before forwarding is on."""
    scripts = [*first, *(f"echo 1 >{switch}" for family in families for switch in SWITCHES[family])]
    commands = [f"nft -f {RULES_FILE}", *(f"-/bin/sh -c '{script}'" for script in scripts)]
    return f"{NOTE}[Service]\n" + "".join(f"ExecStartPre={command}\n" for command in commands)

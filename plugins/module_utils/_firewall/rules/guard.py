# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The installation of the guard, the service that keeps the encryption and the firewall rules between two runs. Pure.

The guard has no settings. It reads the networks from Docker, and the rules from the files that load at boot. So it follows each change
of these files: a run, a rollback, and also a run of an older version.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..._base.core.commands import Action, Command, Commands, RemoveFile, RemoveFolder, WriteFile
from ..._base.core.plan import Problem, Step

OPTIONS = {"keep_rules": {"type": "bool"}}
NAME = "meshwork-swarm-guard"
UNIT = f"{NAME}.service"
UNIT_FILE = f"/etc/systemd/system/{UNIT}"
WANTED_LINK = f"/etc/systemd/system/multi-user.target.wants/{UNIT}"
ENABLE = ("systemctl", "enable")
FOLDER = "/usr/local/lib/meshwork-swarm"
PACKAGE = f"{FOLDER}/meshwork_guard"
ENCRYPTION_TABLE = "meshwork_encryption"
RUNNING = f"/run/{NAME}/running"
"""The guard creates this file when it has started. systemd removes its folder when the guard ends."""
NO_MARKS = f"/run/{NAME}/no-nf-tables"
"""This file exists if the kernel refuses the table of the guard."""
SEEN_RULES = {4: f"/run/{NAME}.rules.v4", 6: f"/run/{NAME}.rules.v6"}
"""Docker's rules for encryption that the guard has seen, by address family. They outlast a pause and an update, but not a boot."""
DOCKER_COPY = {4: f"/run/{NAME}.docker.v4", 6: f"/run/{NAME}.docker.v6"}
"""The same for all its other rules."""
SEEN_BRIDGES = {4: f"/run/{NAME}.bridges.v4", 6: f"/run/{NAME}.bridges.v6"}
"""What the guard of the versions 1.11 and 2.0 has noted in their place."""
LOCK = "/run/meshwork-swarm-firewall.lock"
"""The module and its rollback share this lock while they change rules. The guard repairs nothing meanwhile."""
NO_MARKS_WARNING = (
    "The kernel has no nf_tables for bridges. After a reload or flush of the firewall, encrypted networks send cleartext for up to 5 s, "
    f"until {NAME} has restored the rules of Docker. Use a kernel with CONFIG_NF_TABLES_BRIDGE."
)
NO_DROP_WARNING = (
    "The kernel refuses the table that drops cleartext. Encrypted networks send cleartext for up to 2 s after `ip xfrm policy flush`, "
    "and while a rule overrules the mark of Docker. Use Linux 5.2 or newer, with CONFIG_NF_TABLES_INET."
)
CLEARTEXT = "so a flush of the firewall can cause cleartext"
ACCEPT = "To accept that, set firewall_keep_rules: false for this host"
CANNOT_MARK = Problem(NAME, f"the kernel has no nf_tables for bridges, {CLEARTEXT}", f"use a kernel with CONFIG_NF_TABLES_BRIDGE. {ACCEPT}")
NO_SYSTEMD = Problem(NAME, f"this host does not run systemd, {CLEARTEXT}", ACCEPT)
JOURNAL_FIX = f"`journalctl -u {NAME}` on this host shows the cause"
UNPROTECTED_FIX = f"Run the playbook site or the role firewall. If that does not help, {JOURNAL_FIX}"
NO_SYSTEMD_WARNING = (
    f"This host does not run systemd, so it cannot run {NAME}. After a reload or flush of the firewall, run the role firewall. "
    "To hide this warning, set firewall_keep_rules: false."
)


@dataclass(frozen=True)
class Guard:
    """The guard on a host. `outdated` has the new text of each file that differs.

    `unprotected` are the encrypted networks in use that lack its table. With `closes_ports`, it has rules that outlast a pause.
    """

    installed: bool = False
    enabled: bool = False
    running: bool = False
    can_mark: bool = True
    closes_ports: bool = False
    outdated: Mapping[str, str] = field(default_factory=dict)
    old_copies: Sequence[Action] = ()
    unprotected: Sequence[str] = ()


def no_table(networks: Sequence[str]) -> str:
    """Return what the guard lacks."""
    return f"no table for the encrypted network{'s' * (len(networks) > 1)} {', '.join(networks)}"


def unprotected_message(networks: Sequence[str], fix: str = UNPROTECTED_FIX) -> str:
    """Return the message for encrypted networks that the guard does not protect."""
    return f"{NAME} has {no_table(networks)}, {CLEARTEXT}. {fix}."


def hidden_message(network: str) -> str:
    """Return the line of the journal for a network whose namespace the guard does not find."""
    fix = "A container runs on it, but no mounted namespace has its VXLAN interface. If this Engine is new, upgrade meshwork.swarm"
    return unprotected_message([network], f"{fix}. Otherwise, drain this node, and set it active again")


STAYS_CLOSED = "The published ports of this node stay closed, and its containers cannot connect to the outside"


def unloadable_problem(rule: str, error: str, family: int) -> Problem:
    """Return why the guard keeps all published ports closed."""
    reason = f"a flush removed its rules, and the guard cannot load `{rule}` again ({error.rstrip('.')}). {STAYS_CLOSED}"
    fix = "create what this rule needs, or load your rules into DOCKER-USER again"
    return Problem(f"chain DOCKER-USER (IPv{family})", reason, fix)


def uncopied_problem(chain: str, family: int) -> Problem:
    """Return why the guard keeps all published ports closed, and loads nothing."""
    reason = (
        f"a flush removed its rules, and the guard has no copy of chain {chain}, "
        f"because iptables cannot print all rules that nft has written. {STAYS_CLOSED}"
    )
    fix = "load your rules into DOCKER-USER again. If you write them with iptables, the guard restores them after the next flush"
    return Problem(f"chain DOCKER-USER (IPv{family})", reason, fix)


def lost_limit_problem(ports: Sequence[str], rule: str) -> Problem:
    """Return why the guard keeps the ports closed that the guard of version 3.0 has closed."""
    reason = f"a flush removed the rule `{rule}`, so the guard keeps the port closed"
    fix = (
        f"load that rule again. To open the port without it, run `systemctl disable --now {NAME}` on this host, and then the playbook site"
    )
    return Problem(f"port {', '.join(ports)}", reason, fix)


def replaced_problem(table: str, family: int) -> Problem:
    """Return why neither the guard nor Docker can write its rules."""
    name = f"table {'ip' if family == 4 else 'ip6'} {table}"
    reason = "it has rules of nftables that iptables cannot read, so the rules of Docker cannot return to it"
    return Problem(name, reason, f"give your table another name in /etc/nftables.conf, run `nft delete {name}`, and load the file again")


def unlisted_problem(table: str) -> Problem:
    """Return why it is not known whether Docker has its rules."""
    reason = "it has a rule of nftables that iptables cannot read, so nothing can check or restore the rules of Docker in it"
    return Problem(
        f"table ip {table}", reason, f"find this rule with `nft list table ip {table}`, and move it to a table with another name"
    )


def unit_text(python: str) -> str:
    """Return the unit. It has no mount namespace of its own, because it must see the network namespaces that Docker mounts."""
    return f"""[Unit]
Description=Guard of the encryption and the firewall rules of Docker Swarm (meshwork.swarm)
After=meshwork-swarm-firewall.service meshwork-swarm-nftables.service firewalld.service firewall.service
StartLimitIntervalSec=0

[Service]
Type=notify
WorkingDirectory={FOLDER}
ExecStart="{python}" -BES -m meshwork_guard._firewall.apply_guard
SyslogIdentifier={NAME}
RuntimeDirectory={NAME}
Restart=always
RestartSec=2
KillMode=mixed
TimeoutStopSec=20
Nice=-15
OOMScoreAdjust=-500

[Install]
WantedBy=multi-user.target
"""


def guard_steps(requested: bool, found: Guard, later: Sequence[Step]) -> tuple[Step, ...]:
    """Plan the installation, the update or the removal. The module applies the `later` steps after them."""
    actions: list[Action]
    if not requested:
        if not found.installed:
            return ()
        # only a guard that runs removes its rules
        actions = [Command(("systemctl", "start", UNIT))] if found.closes_ports and not found.running else []
        actions += [
            Command(("systemctl", "disable", "--now", UNIT)),
            Command(("rm", "-rf", PACKAGE)),
            RemoveFolder(FOLDER),
            RemoveFile(UNIT_FILE),
            Command(("systemctl", "daemon-reload")),
        ]
        return (Step("guard", UNIT, f"stop and remove {NAME}", Commands(tuple(actions))),)
    unprotected = found.unprotected if found.can_mark else ()
    if found.enabled and found.running and not found.outdated and not unprotected:
        return ()
    # Without this file, the next run restarts a guard whose update was interrupted.
    actions = [RemoveFile(RUNNING)]
    actions += [WriteFile(path, text) for path, text in found.outdated.items()]
    actions.append(_enable(found, later))
    if found.running:
        # A guard that stops removes its rules. After SIGKILL, they protect the host until the new one takes them over.
        actions.append(Command(("systemctl", "kill", "--kill-who=main", "--signal=SIGKILL", UNIT)))
    actions.append(Command(("systemctl", "restart", UNIT)))
    actions += found.old_copies
    verb = "install"
    if found.installed:
        verb = "restart" if found.running and unprotected else "start"
        verb = "update" if found.outdated else verb
    description = f"{verb} {NAME}, which keeps networks encrypted and ports closed after a reload or flush of the firewall"
    if unprotected:
        description = f"{verb} {NAME}, which has {no_table(unprotected)}"
    return (Step("guard", UNIT, description, Commands(tuple(actions))),)


def _enable(found: Guard, later: Sequence[Step]) -> Command:
    """Return the command that enables the guard.

    `systemctl enable` reloads all units, which can take seconds. systemd starts a new unit without that, so one reload in a run is enough.
    """
    is_new = not (found.installed or found.enabled or found.running)
    if is_new and any(map(_enables_unit, later)):
        return Command((*ENABLE, "--no-reload", UNIT))
    return Command((*ENABLE, UNIT))


def _enables_unit(step: Step) -> bool:
    return any(isinstance(action, Command) and action.argv[:2] == ENABLE for action in step.call.actions)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Loads the iptables rules at boot: files with the rules, and a systemd unit that loads them before Docker starts.

The unit loads only the rules of this collection. It does not need netfilter-persistent or iptables.service, and does not change them.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..._base.core.commands import Action, Command, RemoveFile, RemoveFolder, WriteFile
from ..._base.core.plan import Problem
from ..._base.system.host import Host
from ..rules.model import Desired, Layer
from .iptables_chain import (
    OUTGOING,
    OUTPUT,
    PARTS,
    PUBLISHED,
    SETS,
    SWARM,
    Chain,
    chain_lines,
    read_saved,
    read_set,
    restore_text,
    set_lines,
)

PARENT = "/etc/meshwork-swarm"
FOLDER = f"{PARENT}/firewall"
SETS_FILE = {4: f"{FOLDER}/peers.v4", 6: f"{FOLDER}/peers.v6"}
RULES_FILE = {4: f"{FOLDER}/rules.v4", 6: f"{FOLDER}/rules.v6"}
UNIT = "meshwork-swarm-firewall.service"
UNITS = "/etc/systemd/system"
UNIT_FILE = f"{UNITS}/{UNIT}"
PEERS_UNIT = "meshwork-swarm-peers.service"
PEERS_UNIT_FILE = f"{UNITS}/{PEERS_UNIT}"
WANTED_LINK = f"{UNITS}/multi-user.target.wants/{UNIT}"
ADMINISTRATORS_UNITS = "netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service"
"""The services that load the rules of the administrator."""
RESTORING_UNITS = "netfilter-persistent.service iptables.service ip6tables.service"
"""Those of them that delete all rules of iptables when they restart or reload."""
SCRIPT_UNIT = "firewall.service"
"""The script of geerlingguy.firewall. With iptables-legacy, it skips each rule for which another program has the lock, even for SSH."""
SAVED_FILES = ("/etc/iptables/rules.v4", "/etc/iptables/rules.v6", "/etc/sysconfig/iptables", "/etc/sysconfig/ip6tables")
"""The files of `netfilter-persistent save` and `service iptables save`."""
OWN_LINES = "|".join(chain.name for chain in PARTS)
"""Matches each line about the chains of this collection."""
PROGRAM = {4: "iptables", 6: "ip6tables"}
NOTE = "# Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.\n"


def restore_command(family: int, text: str) -> Command:
    """Return the command that applies these lines, and keeps all other rules."""
    return Command((f"{PROGRAM[family]}-restore", "--noflush", "--wait=10"), text)


def boot_problems(desired: Desired, systemd: bool) -> tuple[Problem, ...]:
    """Return a problem if the rules must load at boot and this host does not run systemd."""
    if desired.present and desired.persistent and not systemd:
        reason = "the rules load at boot through systemd, which does not run on this host"
        return (Problem("persistent", reason, "set persistent=false"),)
    return ()


def peers_unit_text(families: Sequence[int]) -> str:
    """Return the unit that creates the sets before the services that load the rules of the administrator.

    `netfilter-persistent save` and `service iptables save` also save the rules of this collection. At boot, iptables-restore refuses the
    whole file if a set in it does not exist, and the host would have no firewall.
    """
    commands = "".join(f"ExecStart={_load_peers(family)}\n" for family in families)
    return (
        NOTE
        + f"""[Unit]
Description=Peers for firewall rules for Docker Swarm (meshwork.swarm)
DefaultDependencies=no
After=local-fs.target systemd-modules-load.service
Before={ADMINISTRATORS_UNITS}

[Service]
Type=oneshot
{commands}"""
    )


def _load_peers(family: int) -> str:
    return f"ipset -exist -file {SETS_FILE[family]} restore"


def _replace_peers(family: int) -> str:
    """Return the command that removes all other members at once. ipset-persistent and ipset.service add those that they have saved."""
    name = SETS[family]
    new = f"{name}-new"
    fill = f"sed s/{name}/{new}/ {SETS_FILE[family]} | ipset -exist restore"
    return f"-/bin/sh -c 'ipset -quiet destroy {new}; {fill} && ipset swap {new} {name}; ipset destroy {new}'"


def unit_text(families: Sequence[int], chains: Sequence[Chain]) -> str:
    """Return the unit. It runs before the network starts, and after the services that load the rules of the administrator."""
    lines: list[str] = []
    for family in families:
        lines += [
            _load_peers(family),
            _replace_peers(family),
            f"{PROGRAM[family]}-restore --noflush --wait=10 {RULES_FILE[family]}",
            *(_jump(PROGRAM[family], chain) for chain in chains),
        ]
    return (
        NOTE
        + f"""[Unit]
Description=Firewall rules for Docker Swarm (meshwork.swarm)
DefaultDependencies=no
Wants=network-pre.target {PEERS_UNIT}
After=local-fs.target systemd-modules-load.service {PEERS_UNIT}
After={ADMINISTRATORS_UNITS}
PartOf={RESTORING_UNITS}
ReloadPropagatedFrom={RESTORING_UNITS}
Before=network-pre.target docker.service shutdown.target
Before={SCRIPT_UNIT}
Conflicts=shutdown.target

[Service]
Type=oneshot
RemainAfterExit=yes
"""
        + "".join(f"{key}={line}\n" for key in ("ExecStart", "ExecReload") for line in lines)
        + """
[Install]
WantedBy=multi-user.target
"""
    )


def files(layers: Mapping[int, Layer]) -> dict[str, str]:
    """Return the text of each file by its path; no files if there are no rules."""
    texts: dict[str, str] = {}
    for family, layer in layers.items():
        if layer.peers is not None and layer.entries is not None:
            texts[SETS_FILE[family]] = NOTE + "".join(f"{line}\n" for line in set_lines(family, layer.peers, layer.removed, create=True))
            chains = {chain: getattr(layer, part) for chain, part in PARTS.items()}
            lines = {chain: chain_lines(chain, entries) for chain, entries in chains.items() if entries is not None}
            texts[RULES_FILE[family]] = NOTE + restore_text(lines)
    if texts:
        texts[PEERS_UNIT_FILE] = peers_unit_text(sorted(layers))
        texts[UNIT_FILE] = unit_text(sorted(layers), _chains(layers))
    return texts


def _chains(layers: Mapping[int, Layer]) -> list[Chain]:
    """Return the chains that need a jump."""
    used = {chain for chain, part in PARTS.items() for layer in layers.values() if getattr(layer, part) is not None}
    return [chain for chain in PARTS if chain == SWARM or chain in used]


def _jump(program: str, chain: Chain) -> str:
    command = f"{program} --wait=10 -t {chain.table}"
    return f"/bin/sh -c '{command} -C {chain.jump} 2>/dev/null || {command} -I {chain.jump}'"


def read_layers(host: Host, families: Sequence[int]) -> tuple[dict[int, Layer], tuple[str, ...]]:
    """Read the rules that load at boot, by address family, and the paths of the existing files."""
    unit, peers_unit = host.read(UNIT_FILE), host.read(PEERS_UNIT_FILE)
    existing = [path for path, text in ((UNIT_FILE, unit), (PEERS_UNIT_FILE, peers_unit)) if text is not None]
    layers = {}
    for family in families:
        peers, rules = host.read(SETS_FILE[family]), host.read(RULES_FILE[family])
        existing += [path for path, text in ((SETS_FILE[family], peers), (RULES_FILE[family], rules)) if text is not None]
        layer = Layer()
        if peers is not None:
            removed = tuple(re.findall(r"^del \S+ (\S+)$", peers, re.MULTILINE))
            layer = Layer(peers=read_set(peers, family)[0], removed=removed)
        if rules is not None:
            layer = replace(
                layer,
                entries=read_saved(rules).entries,
                published=read_saved(rules, PUBLISHED).entries,
                output=read_saved(rules, OUTPUT).entries,
                outgoing=read_saved(rules, OUTGOING).entries,
            )
        layers[family] = layer
    valid = (unit, peers_unit) == (unit_text(families, _chains(layers)), peers_unit_text(families))
    attached = valid and host.exists(WANTED_LINK)
    return {family: replace(layer, attached=attached) for family, layer in layers.items()}, tuple(existing)


def read_saved_files(host: Host) -> tuple[str, ...]:
    """Read the files of the administrator that also contain rules of this collection."""
    return tuple(path for path in SAVED_FILES if re.search(OWN_LINES, host.read(path) or ""))


def clean_actions(paths: Sequence[str]) -> tuple[Action, ...]:
    """Return the actions that remove the rules of this collection from files of the administrator.

    Without the sets, no rule there would load.
    """
    return (Command(("sed", "--in-place", "--regexp-extended", f"/{OWN_LINES}/d", *paths)),) if paths else ()


def enable_actions(found: Mapping[int, Layer], requested: Mapping[int, Layer]) -> tuple[Action, ...]:
    """Return the actions after which the requested rules load at boot."""
    before, after = files(found), files(requested)
    attached = all(layer.attached for layer in found.values())
    if not attached:
        for path in (UNIT_FILE, PEERS_UNIT_FILE):
            before.pop(path, None)
    # systemd reads a changed unit when it is enabled again.
    return install_actions(UNIT, before, after, enabled=attached and before.get(UNIT_FILE) == after.get(UNIT_FILE))


def install_actions(unit: str, before: Mapping[str, str], after: Mapping[str, str], enabled: bool) -> tuple[Action, ...]:
    """Return the actions that write the changed files of a unit and enable it. Its start loads the files once, as a boot does."""
    changed = [WriteFile(path, text) for path, text in after.items() if before.get(path) != text]
    enable = () if enabled else (Command(("systemctl", "enable", "--now", unit)),)
    return (*changed, *enable)


def disable_actions(existing: Sequence[str], unit: str = UNIT) -> tuple[Action, ...]:
    """Return the actions that disable a unit and remove its files."""
    actions: list[Action] = [RemoveFile(path) for path in existing]
    if f"{UNITS}/{unit}" in existing:
        stop = Command(("systemctl", "disable", "--now", unit))
        reload = Command(("systemctl", "daemon-reload"))
        actions = [stop, *actions, reload]
    return (*actions, RemoveFolder(FOLDER), RemoveFolder(PARENT))

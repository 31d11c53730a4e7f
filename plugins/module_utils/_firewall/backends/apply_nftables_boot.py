# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Loads the rules of nftables at boot, and after each start and reload of nftables.service.

nftables.service deletes all rules when it stops, and usually also when it starts and reloads. So the unit of this collection follows it:
Wants= of nftables.service (through [Install]) and PartOf= for its start and restart, ReloadPropagatedFrom= for its reload, and After= for
the order (systemd.unit(5)).
"""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..._base.old_formats.names import stored_names
from ..._base.system.host import Host
from ..rules.model import Layer
from .apply_iptables_boot import FOLDER, NOTE, UNITS
from .nftables_others import Blocking, OtherTable, TableKey, jump_lines, other_table_lines, rules_for_others
from .nftables_table import read_lines, table_lines

RULES_FILE = f"{FOLDER}/rules.nft"
OTHER_TABLES_FILE = f"{FOLDER}/other-tables.sh"
UNIT = "meshwork-swarm-nftables.service"
UNIT_FILE = f"{UNITS}/{UNIT}"
LINKS = tuple(f"{UNITS}/{target}.wants/{UNIT}" for target in ("multi-user.target", "nftables.service"))
PATHS = (UNIT_FILE, RULES_FILE, *stored_names(OTHER_TABLES_FILE))


def unit_text(other_tables: bool) -> str:
    """Return the unit. An error in the tables of others does not fail the unit, since systemd does not reload a failed unit."""
    commands = [f"nft -f {RULES_FILE}", *([f"-/bin/sh {OTHER_TABLES_FILE}"] if other_tables else [])]
    return (
        NOTE
        + """[Unit]
Description=Firewall rules for Docker Swarm (meshwork.swarm)
DefaultDependencies=no
Wants=network-pre.target
After=local-fs.target systemd-modules-load.service nftables.service
PartOf=nftables.service
ReloadPropagatedFrom=nftables.service
Before=network-pre.target docker.service shutdown.target
Conflicts=shutdown.target

[Service]
Type=oneshot
RemainAfterExit=yes
"""
        + "".join(f"{key}={command}\n" for key in ("ExecStart", "ExecReload") for command in commands)
        + """
[Install]
WantedBy=multi-user.target nftables.service
"""
    )


def other_tables_text(tables: Mapping[TableKey, OtherTable]) -> str:
    """Return the script that adds the rules for peers to existing tables of others. It can run several times."""
    parts = [NOTE]
    for key, other in tables.items():
        table = shlex.join(key)
        lines = "\n".join(other_table_lines(key, other))
        parts.append(f"if nft list table {table} >/dev/null 2>&1; then\nnft -f - <<'END'\n{lines}\nEND\n")
        for jump, line in zip(other.jumps, jump_lines(key, other)):
            check = f"nft list chain {table} {shlex.quote(jump.chain)} | grep -q 'jump {jump.target} '"
            parts.append(f"{check} || nft {shlex.quote(line)}\n")
        parts.append("fi\n")
    return "".join(parts)


def files(layers: Mapping[int, Layer], blocking: Blocking) -> dict[str, str]:
    """Return the text of each file by its path; no files if there are no rules.

    `blocking` are the chains of others that can block peers.
    """
    if all(layer.empty for layer in layers.values()):
        return {}
    texts = {RULES_FILE: NOTE + "".join(f"{line}\n" for line in table_lines(layers))}
    others = rules_for_others(layers, blocking)
    if others:
        texts[OTHER_TABLES_FILE] = other_tables_text(others)
    return {**texts, UNIT_FILE: unit_text(other_tables=bool(others))}


def read_layers(host: Host, families: Sequence[int], blocking: Blocking) -> tuple[dict[int, Layer], dict[str, str], bool]:
    """Read the rules that load at boot, by address family; the existing files; and whether the unit is enabled."""
    texts = {path: host.read(path) for path in PATHS}
    existing = {path: text for path, text in texts.items() if text is not None}
    enabled = all(host.exists(link) for link in LINKS)
    if RULES_FILE not in existing:
        return {family: Layer() for family in families}, existing, enabled
    layers = read_lines(existing[RULES_FILE], families)
    attached = enabled and existing == files(layers, blocking)
    return {family: replace(layer, attached=attached) for family, layer in layers.items()}, existing, enabled

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps forwarding on, on a hardened host whose sysctl files turn it off.

At boot, forwarding must stay off: only if dockerd turns it on, it also sets the policy of the chain
FORWARD to DROP. But each later reload of the files would close the published ports. So the file
that overrides them is in /run, and docker.service writes it after its start.
"""

from __future__ import annotations

import posixpath
from collections.abc import Sequence

from .files import FORWARDING_DROP_IN, FORWARDING_FILE, NOTE
from .sysctl import Setting, dotted, effective

KEYS = ("net/ipv4/ip_forward", "net/ipv4/conf/all/forwarding", "net/ipv4/conf/default/forwarding")
"""The first two are one switch. The last one applies to each bridge that Docker creates."""
FOLDER = posixpath.dirname(FORWARDING_FILE)
RELABEL = ("restorecon", "-R", "-i", FOLDER)
"""With SELinux, a new folder inherits the label of /run, which systemd-sysctl may not read."""


def turned_off(settings: Sequence[Setting]) -> dict[str, str]:
    """Return the keys that a reload of the settings turns off, each with the file that does it."""
    paths = {}
    for key in KEYS:
        setting = effective(key, settings)
        if setting and setting.value == "0":
            paths[key] = setting.path
    return paths


def forwarding_files(settings: Sequence[Setting]) -> dict[str, str | None]:
    """Return the text of the override and of its drop-in, None if the host needs none."""
    lines = [f"{dotted(key)}=1" for key, path in turned_off(settings).items() if _is_earlier(path)]
    if not lines:
        return {FORWARDING_DROP_IN: None, FORWARDING_FILE: None}
    echoes = "".join(f"echo {line}; " for line in lines)
    relabel = f"if command -v {RELABEL[0]} >/dev/null; then {' '.join(RELABEL)}; fi"
    script = f"mkdir -p {FOLDER}; {{ {echoes}}} >{FORWARDING_FILE}; {relabel}"
    return {
        FORWARDING_DROP_IN: f"{NOTE}[Service]\nExecStartPost=-/bin/sh -c '{script}'\n",
        FORWARDING_FILE: "".join(f"{line}\n" for line in lines),
    }


def overridden_files(settings: Sequence[Setting]) -> list[str]:
    """Return the files that turn forwarding off, and that are read before the override."""
    return sorted(set(filter(_is_earlier, turned_off(settings).values())))


def _is_earlier(path: str) -> bool:
    return posixpath.basename(path) < posixpath.basename(FORWARDING_FILE)

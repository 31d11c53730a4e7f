# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The swarm accepts any name of a capability, and each task then fails at its start."""

from __future__ import annotations

import difflib

from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig

_NAMES = """
AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID IPC_LOCK
IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP
SETGID SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME
SYS_TTY_CONFIG WAKE_ALARM ALL
"""
"""Those of capabilities(7), and the word for all of them."""


def capability_problems(where: str, spec: Document) -> list[Problem]:
    """Return a problem for each capability that Linux does not have."""
    problems = []
    for option, field in (("cap_add", "CapabilityAdd"), ("cap_drop", "CapabilityDrop")):
        for name in dig(spec, ("TaskTemplate", "ContainerSpec", field)) or ():
            short = name.upper().removeprefix("CAP_")
            if short not in _NAMES.split():
                meant = next(iter(difflib.get_close_matches(short, _NAMES.split(), 1)), "a name of capabilities(7)")
                problems.append(Problem(where, f"{option} has the unknown capability {short}, so no task can start", f"Use {meant}"))
    return problems

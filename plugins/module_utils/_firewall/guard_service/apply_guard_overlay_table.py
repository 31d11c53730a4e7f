# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restores the table in which Docker with its firewall backend nftables marks packets for IPsec, and drops cleartext."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator

from ..._base.core.commands import Command
from ..._base.core.docker_names import DOCKER_TABLE
from ..._base.kernel import nf_tables
from ..._base.system.docker_process import docker_pid, docker_state
from ..._base.system.host import Host
from ..ruleset.docker_rules import OVERLAY_TABLE


class OverlayTable:
    """The table as the guard has seen it, without the VNIs: a later network can get the VNI of a removed one."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self.process = self._name = self._text = ""
        self.waits = False
        """Whether the table can only be noted once Docker has started."""

    def keep(self, vnis: Collection[int]) -> Iterator[str]:
        """Note the table, or restore it for the encrypted networks in use. Raises CommandFailed."""
        process = docker_pid(self._host) if vnis else ""
        family = nf_tables.family_with_rules(OVERLAY_TABLE) if process else ""
        is_new = bool(family and process != self.process)
        # A Docker that returns to iptables inherits both tables. It removes that of the bridges during its start, and the other later.
        self.waits = is_new and docker_state(self._host) != "active"
        if is_new and not self.waits and nf_tables.family_with_rules(DOCKER_TABLE):
            self._text = self._host.output(Command(("nft", "--terse", "--stateless", "list", "table", family, OVERLAY_TABLE)))
            self.process, self._name = process, f"{family} {OVERLAY_TABLE}"
        elif process and not family and process == self.process:
            elements = ", ".join(map(str, sorted(vnis)))
            additions = [f"add element {self._name} {name} {{ {elements} }}" for name in re.findall(r"\bset (\S+) \{", self._text)]
            lines = (f"add table {self._name}", f"delete table {self._name}", self._text, *additions, "")
            self._host.output(Command(("nft", "-f", "-"), "\n".join(lines)))
            yield f"restored table {self._name} of Docker, which drops arriving cleartext of encrypted networks"

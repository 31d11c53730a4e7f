# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The judge of the table of changes, with the questions about a host."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from changes.judge import OUTSIDE, Expected, Judge
from changes.probe import CONNECTED, NOTHING
from stories.machines import Machines, eventually

from .hosts import BAN, HOSTS

WEBSITE_PORT = 8000
WEBSITE_PAGE = "outside"
GOSSIP_PORT = 7946


@contextmanager
def website(machines: Machines, folder: Path) -> Iterator[None]:
    """Serve a page outside of the swarm. It has no route to a container, so it answers only with Docker's masquerading."""
    folder.mkdir()
    (folder / "index.html").write_text(WEBSITE_PAGE)
    command = ["ip", "netns", "exec", machines.netns, sys.executable, "-m", "http.server", "--bind", OUTSIDE, str(WEBSITE_PORT)]
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            eventually(lambda: machines.curl(f"http://{OUTSIDE}:{WEBSITE_PORT}/"), bool, 120, "the website")
            yield
        finally:
            server.kill()


class HostJudge(Judge):
    """Also asks the website from each container and a port of the swarm from outside, and looks for the rules of others."""

    def faults(self, folder: Path) -> list[str]:
        return [*super().faults(folder), *self._lost_rules()]

    def open_ports(self) -> list[str]:
        """Return only the ports that must be closed, and are not."""
        closed = [question for question, answer in self._ports(from_outside=True).items() if answer == NOTHING]
        # without its rules, Docker accepts a connection and never answers
        return self._ask(OUTSIDE, "", {("connect", address, port): NOTHING for _kind, address, port in closed})

    def _ports(self, from_outside: bool) -> Expected:
        expected = super()._ports(from_outside)
        blocked = from_outside and self._now["firewall_state"] == "present"
        for address in self._machines.addresses.values():
            expected["connect", address, GOSSIP_PORT] = NOTHING if blocked else CONNECTED
        return expected

    def _names(self) -> Expected:
        return {**super()._names(), ("tcp", OUTSIDE, WEBSITE_PORT): WEBSITE_PAGE}

    def _lost_rules(self) -> Iterator[str]:
        for node in self._machines.nodes:
            checks = {"its firewall": HOSTS[node].check, "the rule of another program": f"iptables -w -C {BAN}"}
            for what, check in checks.items():
                if not self._machines.shell(node, f"({check}) >/dev/null && echo yes", check=False):
                    yield f"{node} has lost {what}"

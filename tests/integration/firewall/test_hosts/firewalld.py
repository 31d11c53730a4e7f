# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts with firewalld: what they have in common, and a host of network namespaces with firewalld on nftables."""

import os
import re
import shlex
import shutil
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_nftables_boot import RULES_FILE

from . import firewall_cmd
from .base import OTHER, FirewallHost
from .json_lines import request
from .namespaces import Namespaces, sh
from .nftables import DOCKER_RULES

FOREIGN_RULES = (
    "--permanent --{0}-port=5000/tcp",
    """--permanent --{0}-rich-rule='rule family="ipv4" source address="192.0.2.7" drop'""",
    "--permanent --direct --{0}-rule ipv4 mangle PREROUTING 5 -s 192.0.2.7 -j DROP",
)
OWN_POLICY = "--policy=meshwork-swarm"
BLOCK_RULE = 'rule priority="-10" family="ipv4" port port="2377" protocol="tcp" reject type="icmp-admin-prohibited"'
DAMAGES = {
    "a rule deleted": [f"{OWN_POLICY} --remove-rich-rule='{BLOCK_RULE}'"],
    "a permanent rule deleted": [f"--permanent {OWN_POLICY} --remove-rich-rule='{BLOCK_RULE}'"],
    "an unknown rule": [f"{OWN_POLICY} --add-port=7946/tcp"],
    "another host in the set": ["--ipset=meshwork-swarm-4 --add-entry={other}"],
    "another host in the permanent set": ["--permanent --ipset=meshwork-swarm-4 --add-entry={other}"],
    "the policy removed, and a reload": ["--permanent --delete-policy=meshwork-swarm", "--reload"],
    "the published ports removed": ["--direct --remove-rules ipv4 mangle PREROUTING"],
    "the permanent published ports removed": ["--permanent --direct --remove-rules ipv6 mangle PREROUTING"],
}
NO_TRANSIENT = "all policies of firewalld are permanent: the module refuses persistent=false"
BUS = """<busconfig>
  <type>system</type>
  <listen>unix:path={socket}</listen>
  <auth>EXTERNAL</auth>
  <policy context="default">
    <allow user="*"/><allow own="*"/><allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/>
  </policy>
</busconfig>
"""


class FirewalldHost(FirewallHost):
    """The common part of all hosts with firewalld."""

    open_by_default = False
    unsupported: Mapping[str, str] = {"test_rules_that_are_not_persistent_do_not_load_at_boot": NO_TRANSIENT}
    configuration = "/etc/firewalld"

    # Subclasses define these: run a shell command, run firewall-cmd, and read the rules of the kernel.
    shell: Callable[..., str]
    firewall: Callable[..., str]
    tables: Callable[[], str]

    def ruleset(self) -> str:
        """The configuration of firewalld, and the rules of the kernel. After a reload, Docker creates its rules in any order.

        Direct rules are sorted, since only their priorities matter.
        """
        shown = ("--list-all-policies", "--list-all-zones", "--get-ipsets")
        listed = self.firewall(*(f"{side}{option}" for side in ("", "--permanent ") for option in shown))
        direct = [self.firewall(f"{side}--direct --get-all-rules") for side in ("", "--permanent ")]
        files = self.shell(f"cd {self.configuration} && find . -type f ! -name '*.old' | sort | xargs sha256sum")
        return "\n".join([listed, files, *("\n".join(sorted(rules.splitlines())) for rules in (*direct, self.tables()))])

    def settle(self) -> None:
        self.firewall("--reload")
        if "foreign" in self.firewall("--get-policies").split():
            # A reload drops runtime settings.
            self.firewall("--add-port=5001/tcp")

    def reload(self) -> None:
        self.firewall("--reload", "--complete-reload")

    def damages(self) -> tuple[str, ...]:
        return tuple(DAMAGES)

    def damage(self, name: str) -> None:
        self.firewall(*(call.format(other=self.address(OTHER)) for call in DAMAGES[name]))

    def add_foreign_rules(self) -> None:
        calls = (call.format("add") for call in FOREIGN_RULES)
        self.firewall(*calls, "--permanent --new-policy=foreign", "--reload", "--add-port=5001/tcp")

    def remove_foreign_rules(self) -> None:
        if "foreign" in self.firewall("--permanent --get-policies").split():
            calls = (call.format("remove") for call in FOREIGN_RULES)
            self.firewall(*calls, "--permanent --delete-policy=foreign")
            # firewalld leaves an empty file.
            self.shell(f"rm -f {self.configuration}/direct.xml")
            self.firewall("--reload")


DEADLINE = 60


class FirewalldNftables(FirewalldHost, Namespaces):
    """firewalld on nftables, with its own message bus. The limits are in the table of the module."""

    def __init__(self, root: Path) -> None:
        super().__init__(root / "host")
        self.configuration = str(self.machine.place("/etc/firewalld"))
        self._started: list[subprocess.Popen[bytes]] = []
        self._agent: subprocess.Popen[str] | None = None
        shutil.copytree("/etc/firewalld", self.configuration)
        settings = Path(self.configuration) / "firewalld.conf"
        settings.write_text(settings.read_text().replace("FirewallBackend=iptables", "FirewallBackend=nftables"))
        socket = root / "bus"
        (root / "bus.conf").write_text(BUS.format(socket=socket))
        self._environment = {**os.environ, "DBUS_SYSTEM_BUS_ADDRESS": f"unix:path={socket}"}
        self.machine.set_environment(self._environment)
        self.machine.running.add("firewalld")
        try:
            self._set_up(root)
        except BaseException:
            self.close()
            raise

    def _set_up(self, root: Path) -> None:
        self._start("dbus-daemon", f"--config-file={root / 'bus.conf'}", "--nofork", "--nopidfile")
        self._start_agent()
        self._firewalld()
        self.firewall("--permanent --add-port=9090/tcp", "--permanent --add-service=ssh", "--reload")
        sh("ip", "netns", "exec", self.host, "nft", "-f", "-", stdin=DOCKER_RULES)
        self._initial = self.ruleset()

    def _start(self, *words: str) -> None:
        self._started.append(subprocess.Popen(words, env=self._environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))

    def _start_agent(self) -> None:
        """Start a firewall-cmd in the namespace, for the tests and for the module."""
        words = ("ip", "netns", "exec", self.host, "/usr/bin/python3", firewall_cmd.__file__)
        self._agent = subprocess.Popen(words, env=self._environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.machine.programs["firewall-cmd"] = self._call

    def _call(self, words: Sequence[str]) -> Finished:
        return Finished(*request(self._agent, words, DEADLINE))

    def firewall(self, *calls: str) -> str:
        """The output of calls of firewall-cmd."""
        output = ""
        for call in calls:
            done = self._call(shlex.split(call))
            if done.status:
                raise AssertionError(f"{call}: {done.output}{done.errors}")
            output += done.output
        return output

    def _firewalld(self) -> None:
        program = ("/usr/bin/python3", "/usr/sbin/firewalld", "--nofork", "--nopid", "--system-config", self.configuration)
        self._start("ip", "netns", "exec", self.host, *program, "--log-file", f"{self.configuration}/../firewalld.log")
        until = time.monotonic() + 30
        while self._call(["--state"]).output.strip() != "running":
            if time.monotonic() > until:
                raise AssertionError("firewalld does not start")
            time.sleep(0.2)

    def _stop(self) -> None:
        """Stop the program that was started last."""
        last = self._started.pop()
        last.terminate()
        last.wait(30)

    def shell(self, line: str, check: bool = True) -> str:
        words = ("ip", "netns", "exec", self.host, "/bin/bash", "-c", line)
        done = subprocess.run(words, env=self._environment, capture_output=True, text=True, timeout=60, check=False)
        if check and done.returncode:
            raise AssertionError(f"{line}: {done.stdout}{done.stderr}")
        return done.stdout

    def tables(self) -> str:
        """Without empty tables, which iptables-nft leaves after direct rules."""
        return re.sub(r"^table .* {\n}\n", "", sh("ip", "netns", "exec", self.host, "nft", "-s", "list", "ruleset"), flags=re.MULTILINE)

    def reset(self) -> None:
        self.remove_foreign_rules()
        self.run(state="absent")
        self.settle()

    def damage(self, name: str) -> None:
        if name == "the published ports removed":
            self.shell("nft flush chain inet meshwork_swarm published")
        elif name == "the permanent published ports removed":
            self.machine.place(RULES_FILE).unlink()
        else:
            super().damage(name)

    def ruleset(self) -> str:
        return super().ruleset() + (self.machine.read(RULES_FILE) or "")

    def reboot(self) -> None:
        self._stop()
        self.shell("nft 'add table inet meshwork_swarm; delete table inet meshwork_swarm'")
        for unit in self.machine.enabled():
            self.machine.start(unit, "ExecStart")
        self._firewalld()

    def close(self) -> None:
        if self._agent is not None:
            self._agent.communicate(timeout=DEADLINE)
        while self._started:
            self._stop()
        super().close()

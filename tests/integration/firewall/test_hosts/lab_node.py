# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes of the lab, with systemd and a Docker Engine. The module runs as Ansible has packed it."""

import json
import os
import re
import shlex
import subprocess
import threading
from abc import abstractmethod
from pathlib import Path
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import STARTED, UNIT
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_iptables_boot import UNIT as BOOT
from stories.firewalld import RESTORE_BACKEND, START, STOP, USE_IPTABLES
from stories.machines import LAB, Machines, eventually, run
from stories.playing import LOGS, Ansible

from . import traffic
from .base import ITSELF, OTHER, PEERS, Done, FirewallHost
from .firewalld import FirewalldHost
from .json_lines import request
from .traffic import TIMEOUT

NUMBERS = {PEERS[0]: 211, PEERS[1]: 212, OTHER: 219}
PORTS = ["tcp/2377", "tcp/7946", "udp/7946", "udp/4789", "tcp/9090"]
FOLDER = "/root/meshwork-tests"
MODULE_FILE = f"{FOLDER}/AnsiballZ_firewall.py"
DEADLINE = 600
ICMP_LIMITS = ("net.ipv4.icmp_ratelimit", "net.ipv6.icmp.ratelimit")
CONTAINER = "docker run --detach --restart always --name meshwork-test --publish 8080:8080 meshwork-lab:1"
SERVER = "/bin/busybox nc -ll -p 8080 -e /bin/busybox cat"


class LabNode(FirewallHost):
    """A node of the lab LAB_NAME (main). The lab starts if necessary. The addresses of the clients are on the lab's bridge.

    The hosts share the first FIREWALL_NODES nodes (default: 1). `seat` selects the node.
    """

    backend = "auto"
    persistent = True
    seat = 0

    def __init__(self, root: Path) -> None:
        name = os.environ.get("LAB_NAME") or "main"
        nodes = int(os.environ.get("FIREWALL_NODES", "1"))
        run([str(LAB), "--name", name, "up", "--nodes", str(nodes)], timeout=600)
        self.machines = Machines(name)
        self.node = self.machines.nodes[self.seat % nodes]
        self._own = self.machines.addresses[self.node]
        found = re.search(r"inet6 (\S+)/\d+ scope global", self._outside("ip -6 address show dev eth0 scope global"))
        if found is None:
            raise AssertionError(f"{self.node} has no IPv6 address")
        self._own6 = found[1]
        for who in NUMBERS:
            self._bridge("replace", who)
        self._install_module(name)
        self._agent, self._turn = self._start_agent(), threading.Lock()
        limits = self.shell(f"sysctl -n {' '.join(ICMP_LIMITS)}").split()
        self._limits = [f"{key}={value}" for key, value in zip(ICMP_LIMITS, limits, strict=True)]
        self._start_servers()
        self.set_up()
        self._initial = self.ruleset()

    def shell(self, line: str, check: bool = True) -> str:
        """The output of a shell command on the node."""
        return self._output({"line": line}, check)

    def firewall(self, *calls: str) -> str:
        """The output of calls of firewall-cmd."""
        return self._output({"calls": [shlex.split(call) for call in calls]})

    def _output(self, what: dict[str, Any], check: bool = True) -> str:
        done = self._request(what)
        if check and done["status"]:
            raise AssertionError(f"{what!r} ended with {done['status']}: {done['output']}{done['errors']}")
        return str(done["output"])

    def _request(self, what: dict[str, Any]) -> Any:
        """The answer of the agent on the node."""
        with self._turn:
            return request(self._agent, what, DEADLINE)

    def _outside(self, line: str, stdin: str | None = None, check: bool = True) -> str:
        return self.machines.shell(self.node, line, check=check, stdin=stdin)

    def _bridge(self, verb: str, who: str) -> None:
        for address in (f"{self.address(who)}/24", f"{self.address(who, 6)}/64"):
            run(["ip", "-netns", self.machines.netns, "address", verb, address, "dev", "br0", *(["nodad"] if verb == "replace" else [])])

    def _install_module(self, name: str) -> None:
        """Unpack the module on the node, with the documented `explode` of Ansible. A run then takes a third of the time."""
        self._outside(f"kill $(cat {FOLDER}/pid); rm -rf {FOLDER} /root/.ansible/tmp; mkdir {FOLDER}")
        os.environ["ANSIBLE_KEEP_REMOTE_FILES"] = "1"
        try:
            Ansible(name, LOGS / f"firewall-{self.node}").module(self.node, "firewall", {"role": "worker", "peers": []}, check=True)
        finally:
            del os.environ["ANSIBLE_KEEP_REMOTE_FILES"]
        self._outside(
            f"mv /root/.ansible/tmp/*/AnsiballZ_firewall.py {MODULE_FILE} && rm -r /root/.ansible/tmp && python3 {MODULE_FILE} explode"
        )
        for program in ("traffic.py", "firewall_cmd.py", "node_agent.py"):
            self._outside(f"cat > {FOLDER}/{program}", stdin=Path(__file__).with_name(program).read_text())
        self._template = json.loads(self._outside(f"cat {FOLDER}/debug_dir/args"))["ANSIBLE_MODULE_ARGS"]

    def _start_agent(self) -> subprocess.Popen[str]:
        words = [str(LAB), "--name", self.machines.name, "exec", self.node, "--", f"python3 {FOLDER}/node_agent.py {FOLDER}/debug_dir"]
        return subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def _start_servers(self) -> None:
        """Start the servers on the node, and turn off the rate limit of the kernel for ICMP errors."""
        self.shell("sysctl -qw " + " ".join(f"{key}=0" for key in ICMP_LIMITS))
        self.shell(f"setsid python3 {FOLDER}/traffic.py serve {' '.join(PORTS)} >{FOLDER}/log 2>&1 </dev/null & echo $! >{FOLDER}/pid")
        self.shell(f"docker inspect meshwork-test >/dev/null 2>&1 || {CONTAINER} {SERVER}")
        self.wait_for_container()

    def wait_for_container(self) -> None:
        """Wait until Docker has restored its rules."""
        eventually(lambda: self.connect(PEERS[0], "tcp", 8080), lambda result: result == traffic.OPEN, 180, "the container answers")

    @abstractmethod
    def set_up(self) -> None:
        """Start this firewall."""

    @abstractmethod
    def take_down(self) -> None:
        """Stop the firewall, as in the image of the lab."""

    def address(self, who: str, family: int = 4) -> str:
        if who == ITSELF:
            return self._own if family == 4 else self._own6
        start = self._own.rpartition(".")[0] if family == 4 else self._own6.rpartition("::")[0]
        number = NUMBERS[who] + 10 * self.seat
        return f"{start}.{number}" if family == 4 else f"{start}::{number}"

    def options(self, checking: bool = False, **options: Any) -> dict[str, Any]:
        """The options of the module."""
        peers = [self.address(who, family) for who in PEERS for family in (4, 6)]
        if options.get("state", "present") == "present":
            options = {"role": "manager", "peers": peers, "encrypted": True, "persistent": self.persistent, **options}
        internal = {key: value for key, value in self._template.items() if key.startswith("_ansible")}
        return {**internal, "_ansible_check_mode": checking, "backend": self.backend, **options}

    def call(self, options: dict[str, Any]) -> dict[str, Any]:
        """The output of the module with these options."""
        text = self._request({"arguments": options})
        if not text.startswith("\n{"):
            raise AssertionError(f"unexpected output of the module: {text!r}")
        result: dict[str, Any] = json.loads(text)
        return result

    def run_with_systemd(self, **options: Any) -> str:
        """Run the module with systemd, without an SSH connection. Returns the path of its output."""
        text, output = json.dumps({"ANSIBLE_MODULE_ARGS": self.options(**options)}), f"{FOLDER}/output.txt"
        self.shell(f"printf %s {shlex.quote(text)} > {FOLDER}/debug_dir/args")
        self.shell(f"systemd-run --quiet --collect /bin/sh -c 'sleep 1; python3 {MODULE_FILE} execute > {output} 2>&1'")
        return output

    def run(self, checking: bool = False, **options: Any) -> Done:
        result = self.call(self.options(checking, **options))
        if result.get("failed"):
            if result.get("exception"):
                raise AssertionError(result["exception"])
            raise SwarmError(str(result["msg"]))
        return Done(result["changed"], tuple(step["description"] for step in result["steps"]), result)

    def wait_for_rollback(self) -> None:
        line = f"test -e {STARTED} && ! systemctl --quiet is-active {UNIT} && echo back"
        eventually(lambda: self.shell(line, check=False), lambda result: result == "back\n", 120, "the rollback has finished")

    def tables(self) -> str:
        """All rules and sets of the kernel without counters. The rules have the order of iptables-save, the members of sets are sorted."""
        text = self.shell("for each in iptables-save ip6tables-save; do $each; done; echo '# sets'; ipset save")
        rules, _mark, sets = text.partition("# sets")
        # iptables-nft keeps a table after its last rule is gone
        rules = re.sub(r"(?m)^\*\w+\n(:\w+ ACCEPT .*\n)*COMMIT\n", "", rules)
        kept = [re.sub(r" \[\d+:\d+\]$", "", line) for line in rules.splitlines() if not line.startswith("#")]
        return "\n".join([*kept, *sorted(re.sub(r" initval \S+", "", line) for line in sets.split("\n"))])

    def ruleset(self) -> str:
        return self.tables()

    def reset(self) -> None:
        self.remove_foreign_rules()
        self.run(state="absent")
        self.settle()
        left = self.ruleset()
        if left != self._initial:
            self.take_down()
            self.set_up()
            self._initial = self.ruleset()

    def remove_foreign_rules(self) -> None:
        """Remove the rules of `add_foreign_rules`, if there are any."""

    def connect(self, who: str, protocol: str, port: int, family: int = 4, timeout: float = TIMEOUT) -> str:
        source, target = self.address(who, family), self.address(ITSELF, family)
        if who == ITSELF:
            return self.shell(f"python3 {FOLDER}/traffic.py ask {source} {target} {protocol} {port}").strip()
        return traffic.connect(self.machines.netns, source, target, protocol, port, timeout)

    def receives_esp(self, who: str) -> bool:
        source = self.address(who)
        words = [str(LAB), "--name", self.machines.name, "exec", self.node, "--", f"python3 {FOLDER}/traffic.py esp {source}"]
        with subprocess.Popen(words, stdout=subprocess.PIPE, stdin=subprocess.DEVNULL, text=True) as waiting:
            assert waiting.stdout is not None
            assert waiting.stdout.readline().strip() == "ready"
            traffic.send_esp(self.machines.netns, source, self._own)
            return waiting.communicate(timeout=30)[0].strip() == "True"

    def close(self) -> None:
        try:
            self.remove_foreign_rules()
            self.call(self.options(state="absent"))
        finally:
            self.take_down()
            self.shell(
                f"kill $(cat {FOLDER}/pid); docker rm -f meshwork-test; sysctl -qw {shlex.join(self._limits)}; rm -r {FOLDER}", check=False
            )
            self._agent.communicate(timeout=30)
            for who in NUMBERS:
                self._bridge("delete", who)


FOREIGN = """
iptables {0} INPUT -s 192.0.2.7/32 -j DROP
iptables {0} INPUT -s 192.0.2.8/32 -p tcp -m tcp --dport 2377 -j ACCEPT
iptables -t mangle {0} PREROUTING -s 192.0.2.7/32 -j DROP
iptables -t nat {0} PREROUTING -s 192.0.2.7/32 -p tcp -m tcp --dport 81 -j REDIRECT --to-ports 82
ip6tables {0} INPUT -s 2001:db8::7/128 -j DROP
"""
DAMAGES = {
    "a rule deleted": "iptables -D MESHWORK-SWARM 3",
    "an unknown rule": "iptables -I MESHWORK-SWARM -p tcp --dport 7946 -j ACCEPT",
    "a rule appended twice": "ip6tables -A MESHWORK-SWARM -p tcp --dport 7946 -j ACCEPT",
    "another host in the set": "ipset add meshwork-swarm-4 {other}",
    "the set emptied": "ipset flush meshwork-swarm-4; ipset flush meshwork-swarm-6",
    "the chain emptied": "iptables -F MESHWORK-SWARM",
    "the jump removed": "iptables -D INPUT $(iptables -S INPUT | grep -n MESHWORK | head -1 | cut -d: -f1 | awk '{{print $1 - 1}}')",
    "the jump twice": "iptables -I INPUT -j MESHWORK-SWARM",
    "all rules of the module removed": "{flush}",
    "the chain for published ports emptied": "iptables -t mangle -F MESHWORK-PUBLISHED",
    "the jump to published ports removed": "iptables -t mangle -D PREROUTING 1",
    "all packets accepted before the jump": "iptables -D INPUT 1; iptables -A INPUT -j ACCEPT; iptables -A INPUT -j MESHWORK-SWARM",
}
FLUSH = "".join(
    f"""for jump in $({program} -t {table} -S {hook} | grep -n -- '-j {chain}$' | cut -d: -f1 | sort -rn); do
  {program} -t {table} -D {hook} $((jump - 1))
done
{program} -t {table} -F {chain} 2>/dev/null
{program} -t {table} -X {chain} 2>/dev/null
"""
    for program in ("iptables", "ip6tables")
    for table, hook, chain in (("filter", "INPUT", "MESHWORK-SWARM"), ("mangle", "PREROUTING", "MESHWORK-PUBLISHED"))
)
FLUSH += "ipset destroy meshwork-swarm-4 2>/dev/null; ipset destroy meshwork-swarm-6 2>/dev/null; true"


class Iptables(LabNode):
    """iptables with only the rules of Docker. By default, the rules do not load at boot, since systemd needs seconds here."""

    persistent = False

    def set_up(self) -> None:
        """No other firewall is active."""

    def take_down(self) -> None:
        self.shell(f"{FLUSH}; iptables -D INPUT -j ACCEPT 2>/dev/null; true")

    def damages(self) -> tuple[str, ...]:
        return tuple(DAMAGES)

    def damage(self, name: str) -> None:
        self.shell(DAMAGES[name].format(other=self.address(OTHER), flush=FLUSH))

    def add_foreign_rules(self) -> None:
        self.shell("set -e\n" + FOREIGN.format("-A") + "ipset create foreign hash:ip; ipset add foreign 192.0.2.9")

    def remove_foreign_rules(self) -> None:
        self.shell(f"iptables -S INPUT | grep -q 192.0.2.8 || exit 0\n{FOREIGN.format('-D')}ipset destroy foreign")

    def reload(self) -> None:
        self.shell("systemctl restart docker")
        self.wait_for_container()

    def reboot(self) -> None:
        self.shell(f"{FLUSH}\nif systemctl -q is-enabled {BOOT} 2>/dev/null; then systemctl restart {BOOT}; fi")


UFW_LEFT = r"""
for program in iptables ip6tables; do
  $program -S | grep -E '^-A (INPUT|OUTPUT|FORWARD) -j ufw' | sed s/-A/-D/ | while read -r line; do $program $line; done
  chains=$($program -S | sed -n 's/^-N \(ufw.*\)$/\1/p')
  for verb in F X; do for chain in $chains; do $program -$verb $chain; done; done
done
"""
"""Removes the empty chains that remain after `ufw disable`."""


class Ufw(Iptables):
    """ufw, which blocks all ports except SSH and 9090/tcp."""

    open_by_default = False
    seat = 1

    def set_up(self) -> None:
        self.shell("ufw allow 22,9090/tcp && ufw --force enable")

    def take_down(self) -> None:
        self.shell("ufw --force reset && rm -f /etc/ufw/*.rules.20*")
        self.shell(UFW_LEFT)
        super().take_down()

    def add_foreign_rules(self) -> None:
        super().add_foreign_rules()
        self.shell("ufw deny from 192.0.2.10 && ufw allow from 192.0.2.11 to any port 2377 proto tcp")

    def remove_foreign_rules(self) -> None:
        super().remove_foreign_rules()
        self.shell("ufw delete deny from 192.0.2.10 && ufw delete allow from 192.0.2.11 to any port 2377 proto tcp", check=False)

    def reload(self) -> None:
        self.shell("ufw reload && ufw disable && ufw --force enable")

    def reboot(self) -> None:
        self.shell("ufw disable")
        super().reboot()
        self.shell("ufw --force enable")


OF_DOCKER = re.compile(r"DOCKER|docker0|172\.17\.")


class FirewalldIptables(FirewalldHost, LabNode):
    """firewalld on iptables. The zone of the network card allows SSH and 9090/tcp."""

    seat = 2

    def set_up(self) -> None:
        self.shell(f"{USE_IPTABLES}; {START}")
        self.firewall("--permanent --add-port=9090/tcp", "--reload")
        self._restart_docker()

    def tables(self) -> str:
        """Without the rules of Docker, which restores only some of them after a reload. Port 8080 shows the important ones."""
        return "\n".join(line for line in super().tables().splitlines() if not OF_DOCKER.search(line))

    def _restart_docker(self) -> None:
        self.shell("systemctl restart docker")
        self.wait_for_container()

    def take_down(self) -> None:
        self.firewall("--permanent --remove-port=9090/tcp")
        self.shell(f"{STOP}; {RESTORE_BACKEND}; systemctl restart docker")

    def run(self, checking: bool = False, **options: Any) -> Done:
        """Run the module, then wait as the role does until Docker has restored its rules for the container after a reload."""
        done = super().run(checking, **options)
        if done.changed and not checking:
            docker_rules = "iptables -t nat -S DOCKER; iptables -S DOCKER"
            eventually(
                lambda: self.shell(docker_rules, check=False),
                lambda output: "--dport 8080" in output and "-j ACCEPT" in output,
                180,
                "Docker's rules",
            )
        return done

    def add_foreign_rules(self) -> None:
        """After the reload, Docker needs a moment to add its bridge to its zone again."""
        super().add_foreign_rules()
        eventually(lambda: self.firewall("--zone=docker --list-interfaces"), lambda listed: "docker0" in listed, 180, "Docker's zone")
        self.wait_for_container()

    def settle(self) -> None:
        super().settle()
        self.wait_for_container()

    def reload(self) -> None:
        super().reload()
        self._restart_docker()

    def reboot(self) -> None:
        self.shell("systemctl restart firewalld")
        self._restart_docker()

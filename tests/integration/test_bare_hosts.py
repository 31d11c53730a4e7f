# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/get-started.md, word for word: on three bare nodes, as a user with sudo, with the collection from its tarball.

STORY_ANSIBLE_PLAYBOOK is another ansible-playbook than that of the tests. BARE_LAB_OPTIONS has more options for `lab up`, such as
`--suite unstable`. The page is the only source of the inventory and of the commands.
"""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, run
from stories.playing import LOGS

PAGE = (CHECKOUT / "docs" / "get-started.md").read_text()
PLAYBOOK = "ansible-playbook -i inventory.yml meshwork.swarm."
# The lab has no registry. So each node gets the web server of the lab under the name of the image on the page, when Docker starts.
STAND_IN = """\
[Service]
ExecStartPost=docker import --change 'CMD ["/serve"]' --change 'ENV PORT=80' /usr/share/meshlab/container.tar {image}
"""


def blocks(language: str) -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL)


@dataclass
class Reader:
    """A user who follows the page, in a folder outside of the checkout, without an ansible.cfg."""

    machines: Machines
    home: Path
    environment: dict[str, str]

    def with_addresses(self, text: str) -> str:
        """The page asks the reader to replace its three addresses."""
        return re.sub(r"192\.0\.2\.1(\d)", lambda found: self.machines.addresses[f"node{found[1]}"], text)

    def types(self, line: str) -> str:
        """Run a command in the network of the lab. Returns its output, and raises AssertionError if it fails."""
        command = ["ip", "netns", "exec", self.machines.netns, "sh", "-c", f"exec 2>&1; {self.with_addresses(line)}"]
        done = subprocess.run(
            command, cwd=self.home, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900, check=False
        )
        with (LOGS / "get-started" / "transcript.log").open("a") as log:
            log.write(f"$ {line}\n{done.stdout}\n")
        assert done.returncode == 0, f"$ {line}\n{done.stdout[-5000:]}"
        assert "DEPRECATION WARNING" not in done.stdout, done.stdout
        return done.stdout


@pytest.fixture(scope="module")
def bare_hosts() -> Iterator[Machines]:
    """A new lab, which is removed after these tests."""
    name = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-start"
    lab = [str(LAB), "--name", name]
    run([*lab, "down"])
    try:
        run([*lab, "up", "--bare", "--nodes", "3", *shlex.split(os.environ.get("BARE_LAB_OPTIONS", ""))], timeout=1200)
        machines = Machines(name)
        assert not any(machines.everywhere_stripped("for name in dockerd docker iptables ipset; do command -v $name; done; true").values())
        yield machines
    finally:
        run([*lab, "down"])


@pytest.fixture(scope="module")
def reader(bare_hosts: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Reader]:
    home = tmp_path_factory.mktemp("home")
    programs = Path(os.environ.get("STORY_ANSIBLE_PLAYBOOK") or sys.executable).absolute().parent
    lab = yaml.safe_load(run([str(LAB), "--name", bare_hosts.name, "inventory"]).stdout)
    environment = {
        "PATH": f"{programs}:/usr/sbin:/usr/bin:/sbin:/bin",
        "HOME": str(home),
        "LANG": "C.UTF-8",
        "ANSIBLE_PRIVATE_KEY_FILE": lab["swarm"]["vars"]["ansible_ssh_private_key_file"],
        "ANSIBLE_SSH_COMMON_ARGS": f"-o UserKnownHostsFile={home}/known_hosts -o StrictHostKeyChecking=accept-new",
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "yaml",
    }
    (LOGS / "get-started").mkdir(parents=True, exist_ok=True)
    (LOGS / "get-started" / "transcript.log").write_text("")
    user = Reader(bare_hosts, home, environment)
    user.types(f"ansible-playbook --version && ansible-galaxy collection build {shlex.quote(str(CHECKOUT))}")
    user.types("ansible-galaxy collection install -p ~/.ansible/collections meshwork-swarm-*.tar.gz")
    (inventory,) = blocks("yaml")
    (home / "inventory.yml").write_text(user.with_addresses(inventory))
    (service,) = yaml.safe_load(inventory)["swarm"]["vars"]["swarm_services"]
    folder = "/etc/systemd/system/docker.service.d"
    for node in bare_hosts.nodes:
        bare_hosts.shell(node, f"cat > {folder}/stand-in.conf", stdin=STAND_IN.format(image=service["image"]))
    yield user
    # The shared connections of Ansible would keep the network namespace of the lab.
    for connection in home.glob(".ansible/cp/*"):
        run(["ssh", "-S", str(connection), "-O", "exit", "node"], check=False)


@pytest.fixture(scope="module")
def outputs(reader: Reader) -> dict[str, str]:
    """The output of each command of the page. Those with the prompt `#` run as root on the manager."""
    found = {}
    for prompt, line in re.findall(r"^([$#]) (.+)$", "".join(blocks("console")), flags=re.MULTILINE):
        on_manager = f"ssh -i $ANSIBLE_PRIVATE_KEY_FILE $ANSIBLE_SSH_COMMON_ARGS admin@192.0.2.11 sudo {line}"
        found[line] = reader.types(line if prompt == "$" else on_manager)
        if line.endswith("--check"):
            assert not any(reader.machines.everywhere_stripped("command -v dockerd; ls /var/lib/apt/lists | grep Packages; true").values())
    return found


def test_the_plan_has_the_lines_of_the_page(outputs: dict[str, str]) -> None:
    plan = "".join(outputs[f"{PLAYBOOK}site --check"].split())
    assert [line for line in blocks("text")[0].splitlines() if "".join(line.split()) not in plan] == []


def test_docker_shows_three_nodes_and_the_service_answers(outputs: dict[str, str], bare_hosts: Machines) -> None:
    rows = [line.replace("*", "").split()[1:4] for line in outputs["docker node ls"].splitlines()[1:]]
    assert rows == [[node, "Ready", "Active"] for node in bare_hosts.nodes]
    containers = "".join(bare_hosts.everywhere("docker ps --quiet").values()).split()
    assert any(container in outputs["curl http://192.0.2.12:8080"] for container in containers)


@pytest.mark.usefixtures("outputs")
def test_a_second_run_has_nothing_to_do(reader: Reader) -> None:
    output = reader.types(f"{PLAYBOOK}site")
    assert blocks("text")[1].strip() in " ".join(output.split())
    assert re.findall(r"changed=(\d+)", output) == ["0", "0", "0"]


@pytest.mark.usefixtures("outputs")
@pytest.mark.parametrize("playbook", ["doctor", "trace -e to=8080", "trace -e from=web.1 -e to=web:80"])
def test_the_diagnosis_finds_no_fault(reader: Reader, playbook: str) -> None:
    assert re.findall(r"failed=(\d+)", reader.types(PLAYBOOK + playbook))[-3:] == ["0", "0", "0"]

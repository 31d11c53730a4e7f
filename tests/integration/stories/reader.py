# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user who follows docs/start/get-started.md. STORY_ANSIBLE_PLAYBOOK is another ansible-playbook than that of the tests."""

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import yaml

from .machines import CHECKOUT, LAB, Machines, run
from .playing import LOGS

PAGE = (CHECKOUT / "docs" / "start" / "get-started.md").read_text()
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
    """A user who follows the page, in a folder outside of the checkout."""

    machines: Machines
    home: Path
    environment: dict[str, str]
    transcript: Path

    def with_addresses(self, text: str) -> str:
        """The page asks the reader to replace its three addresses."""
        return re.sub(r"192\.0\.2\.1(\d)", lambda found: self.machines.public_addresses[f"node{found[1]}"], text)

    def types(self, line: str) -> str:
        """Run a command in the network of the lab. Returns its output, and raises AssertionError if it fails."""
        command = ["ip", "netns", "exec", self.machines.netns, "sh", "-c", f"exec 2>&1; {self.with_addresses(line)}"]
        done = subprocess.run(
            command,
            cwd=self.home,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=3600,
            check=False,
        )
        with self.transcript.open("a") as log:
            log.write(f"$ {line}\n{done.stdout}\n")
        assert done.returncode == 0, f"$ {line}\n{done.stdout[-5000:]}"
        assert "DEPRECATION WARNING" not in done.stdout, done.stdout
        return done.stdout

    def follows(self, line: str, prompt: str) -> str:
        """Run a command of the page. Those with the prompt `#` run as root on the manager."""
        on_manager = f"ssh -i $ANSIBLE_PRIVATE_KEY_FILE $ANSIBLE_SSH_COMMON_ARGS admin@192.0.2.11 sudo {line}"
        return self.types(line if prompt == "$" else on_manager)


def commands() -> list[tuple[str, str]]:
    """The commands of the page, each after its prompt."""
    return re.findall(r"^([$#]) (.+)$", "".join(blocks("console")), flags=re.MULTILINE)


@contextmanager
def installed(machines: Machines, home: Path, name: str) -> Iterator[Reader]:
    """A reader who has installed the collection. `name` is the folder of the transcript."""
    programs = Path(os.environ.get("STORY_ANSIBLE_PLAYBOOK") or sys.executable).absolute().parent
    lab = yaml.safe_load(run([str(LAB), "--name", machines.name, "inventory"]).stdout)
    environment = {
        "PATH": f"{programs}:/usr/sbin:/usr/bin:/sbin:/bin",
        "HOME": str(home),
        "LANG": "C.UTF-8",
        "ANSIBLE_PRIVATE_KEY_FILE": lab["swarm"]["vars"]["ansible_ssh_private_key_file"],
        "ANSIBLE_SSH_COMMON_ARGS": f"-o UserKnownHostsFile={home}/known_hosts -o StrictHostKeyChecking=accept-new",
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "yaml",
    }
    user = Reader(machines, home, environment, LOGS / name / "transcript.log")
    user.transcript.parent.mkdir(parents=True, exist_ok=True)
    user.transcript.write_text("")
    user.types(f"ansible-playbook --version && ansible-galaxy collection build {shlex.quote(str(CHECKOUT))}")
    user.types("ansible-galaxy collection install -p ~/.ansible/collections meshwork-swarm-*.tar.gz")
    yield user
    disconnect(home)


def disconnect(home: Path) -> None:
    """End the shared connections of Ansible, which would keep the network namespace of the lab."""
    for connection in home.glob(".ansible/cp/*"):
        run(["ssh", "-S", str(connection), "-O", "exit", "node"], check=False)


@contextmanager
def reading(machines: Machines, home: Path, name: str) -> Iterator[Reader]:
    """The same, with the ansible.cfg and the image of the page."""
    (inventory,) = blocks("yaml")
    (service,) = yaml.safe_load(inventory)["swarm"]["vars"]["swarm_services"]
    folder = "/etc/systemd/system/docker.service.d"
    for node in machines.nodes:
        machines.shell(node, f"cat > {folder}/stand-in.conf", stdin=STAND_IN.format(image=service["image"]))
    (home / "ansible.cfg").write_text(blocks("ini")[0])
    with installed(machines, home, name) as user:
        yield user

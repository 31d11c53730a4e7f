# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SSH access to the nodes: one SSH configuration for each lab, which the lab and Ansible use."""

import os
import shlex
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from . import addresses, network
from .command import run
from .errors import LabError
from .image import ssh_key
from .state import Lab

_CONNECT = Path(__file__).resolve().parent.parent / "connect"


def config_path(lab: Lab) -> Path:
    """The ssh_config(5) file of the lab, for `ssh -F FILE node1`."""
    return lab.folder / "ssh_config"


_EVERY_NODE = """\
Host {every}
    User root
    IdentityFile {key}
    IdentitiesOnly yes
    ProxyCommand {proxy}
    ProxyUseFdpass yes
    StrictHostKeyChecking no
    UserKnownHostsFile /dev/null
    LogLevel ERROR
    ControlMaster auto
    ControlPath {folder}/ssh/%r@%h
    ControlPersist 600
    ConnectTimeout 20
    ServerAliveInterval 15
    ServerAliveCountMax 4
"""


def config_text(lab: Lab, key: Path, python: str) -> str:
    """The content of the ssh_config(5) file: nodes by name and by address, with one shared connection for each user and node."""
    blocks = [f"Host {name}\n    HostName {addresses.address(name)}\n" for name in lab.nodes]
    every = " ".join([*lab.nodes, *(addresses.address(name) for name in lab.nodes)])
    proxy = shlex.join([*network.inside(lab.netns), python, "-IS", str(_CONNECT), "%h", "%p"])
    return "".join(blocks) + _EVERY_NODE.format(every=every, key=key, proxy=proxy, folder=lab.folder)


def ansible_args(lab: Lab) -> str:
    """The arguments of ssh, scp and sftp for Ansible: the configuration file, and its ControlPath again.

    Without a ControlPath in the arguments, Ansible creates one from host, port and user. But different labs have the same addresses.
    """
    return f"-F {config_path(lab)} -o ControlPath={lab.folder}/ssh/%r@%h"


def write_config(lab: Lab) -> None:
    """Write the SSH configuration for the current nodes of the lab."""
    (lab.folder / "ssh").mkdir(exist_ok=True)
    config_path(lab).write_text(config_text(lab, ssh_key(), sys.executable))


def command(lab: Lab, node: str, argv: Sequence[str]) -> list[str]:
    """The ssh command that runs ``argv`` on ``node``.

    A single word is a line for the shell of the node. Several words are a program and its arguments, without a shell.
    """
    remote = list(argv) if len(argv) == 1 else [shlex.join(argv)] if argv else []
    return ["ssh", "-F", str(config_path(lab)), *(["-T"] if argv else []), node, *remote]


def on_node(lab: Lab, node: str, argv: Sequence[str], timeout: float = 60.0) -> str:
    """Run ``argv`` on ``node`` and return its output. Raises LabError if it fails."""
    return run(command(lab, node, argv), timeout=timeout)


def send(lab: Lab, node: str, folder: Path, names: Sequence[str], target: str, then: str) -> None:
    """Copy these entries of ``folder`` to the folder ``target`` on ``node``, and ``then`` run a line of the shell there."""
    packed = subprocess.run(["tar", "-C", str(folder), "-cf", "-", *names], capture_output=True, check=True, timeout=120).stdout
    line = f"mkdir -p {target} && tar -C {target} -xf - && {then}"
    done = subprocess.run(command(lab, node, [line]), input=packed, capture_output=True, check=False, timeout=600)
    if done.returncode:
        raise LabError(f"{node}: `{line}` failed: {done.stderr.decode(errors='replace').strip()}")


def become(lab: Lab, node: str, argv: Sequence[str]) -> None:
    """Replace this process with ssh, which runs ``argv`` on ``node``."""
    ssh_command = command(lab, node, argv)
    os.execvp(ssh_command[0], ssh_command)


def hang_up(lab: Lab, node: str) -> None:
    """Close the shared connections to ``node``."""
    for socket in (lab.folder / "ssh").glob(f"*@{addresses.address(node)}"):
        subprocess.run(
            ["ssh", "-F", str(config_path(lab)), "-S", str(socket), "-O", "exit", node],
            check=False,
            timeout=10,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )
        socket.unlink(missing_ok=True)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The owner of one server follows the page "Every week", while a client writes rows."""

import os
import re
import select
import shlex
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from . import client, outside
from .machines import CHECKOUT, eventually
from .owner import URL, Owner, commands

PAGE = (CHECKOUT / "inventories/one-server/every-week.md").read_text()
NAMES = ("app.example.org", "www.example.org", "blog.example.org")
STAND_INS = {"registry.example.org/blog": "meshwork/blog", "https://hc.example.org": outside.HOOKS}
VAULT_FILE = "group_vars/swarm/vault.yml"


def recipe(heading: str) -> tuple[list[str], list[str]]:
    """Return the blocks of YAML and the commands in a section of the page."""
    section = PAGE.split(f"\n## {heading}\n")[1].partition("\n## ")[0]
    for example, in_the_lab in STAND_INS.items():
        section = section.replace(example, in_the_lab)
    return re.findall(r"^```yaml\n(.*?)^```", section, flags=re.MULTILINE | re.DOTALL), commands(heading, PAGE)


class Week:
    """The owner, whose laptop resolves the names of the page, trusts the certificates of the lab, and has a key for ssh."""

    def __init__(self, owner: Owner) -> None:
        self.owner, self.machines, self.home = owner, owner.reader.machines, owner.reader.home
        self.acknowledged: set[int] = set()
        self._next_row = 1
        environment = owner.reader.environment
        (self.home / "hosts").write_text(f"127.0.0.1 localhost\n{outside.FIRST_NODE} {' '.join(NAMES)}\n")
        # ssh ignores HOME
        ssh = self.home / "bin/ssh"
        ssh.parent.mkdir()
        ssh.write_text('#!/bin/sh\nexec /usr/bin/ssh -i "$ANSIBLE_PRIVATE_KEY_FILE" $ANSIBLE_SSH_COMMON_ARGS "$@"\n')
        ssh.chmod(0o755)
        environment["PATH"] = f"{ssh.parent}:{environment['PATH']}"
        environment["SSL_CERT_FILE"] = str(owner.servers.roots)
        # `ip netns exec` gives each command its own mounts
        owner.setup = f"mount --bind {self.home}/hosts /etc/hosts"

    def adds(self, file: str, after: str, lines: str) -> None:
        """Insert lines behind a text that a file has once."""
        assert (self.owner.folder / file).read_text().count(after) == 1
        self.owner.edits(file, after, after + lines)

    def edits_the_vault(self, script: str) -> None:
        """Run `ansible-vault edit`, with a shell script as the editor."""
        (self.home / "editor").write_text(script)
        self.owner.types(f"EDITOR='sh {self.home}/editor' script -qec 'ansible-vault edit {VAULT_FILE}' /dev/null")

    def converses(self, line: str, dialog: Sequence[tuple[str, str]]) -> str:
        """Run a command in a terminal, and type each answer when its prompt appears. Return what the terminal has shown."""
        reader = self.owner.reader
        command = self.owner.servers.inside("script", "-qc", f"stty rows 50 cols 150; {reader.with_addresses(line)}", "/dev/null")
        shown = ""
        with subprocess.Popen(command, env=reader.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as terminal:
            assert terminal.stdin
            assert terminal.stdout
            try:
                for prompt, answer in dialog:
                    shown += _read_until(terminal.stdout.fileno(), prompt)
                    terminal.stdin.write(answer.encode())
                shown += _read_until(terminal.stdout.fileno(), "closed.")
            finally:
                terminal.kill()
        return shown

    def sql(self, query: str) -> list[str]:
        psql = "docker exec -i $(docker ps -qf name=app_db) psql -U postgres -qAt -v ON_ERROR_STOP=1"
        return self.machines.shell("node1", psql, stdin=query).split()

    def containers(self) -> dict[str, str]:
        """Return the ID of the running container of each service."""
        listed = self.machines.shell("node1", """docker ps --format '{{.Label "com.docker.swarm.service.name"}} {{.ID}}'""")
        # the newest container comes first, and an old one can still be stopping
        return dict(line.split() for line in reversed(listed.splitlines()))

    def image(self) -> str:
        return self.machines.shell("node1", "docker ps -lf name=app_web --format '{{.Image}}'").strip()

    def pings(self) -> list[str]:
        return (self.owner.servers.folder / "pings").read_text().split()

    @contextmanager
    def writing(self, name: str) -> Iterator[list[client.Request]]:
        """Write two rows a second during the block. Afterwards, the list has the failed requests, and psql has found all other rows."""
        servers = self.owner.servers
        verifying = ("--cacert", str(servers.roots), "--resolve", f"{NAMES[0]}:443:{outside.FIRST_NODE}")
        curl = servers.inside("curl", *verifying, "--request", "PUT")
        failed: list[client.Request] = []
        first, self._next_row = self._next_row, self._next_row + 10_000
        began = time.monotonic()
        with client.requesting(curl, URL, first, 120) as requests:
            eventually(lambda: requests, bool, 60, "the client has begun")
            yield failed
            sent = len(requests)
            eventually(lambda: len(requests) - sent, lambda count: count >= 4, 60, "the client has sent further requests")
        failed += [request for request in requests if request.status != 201]
        self.acknowledged.update(request.row for request in requests if request.status == 201)
        self.owner.figures.append(f"{name}: {len(failed)} of {len(requests)} requests failed in {time.monotonic() - began:.0f} s")
        assert requests[-1].status == 201
        assert self.acknowledged - set(map(int, self.owner.rows())) == set()


def in_one_shell(lines: Sequence[str]) -> str:
    """Join commands that share variables or functions."""
    return f"bash -eo pipefail -c {shlex.quote('; '.join(lines))}"


def _read_until(descriptor: int, text: str) -> str:
    shown, deadline = "", time.monotonic() + 120
    while text not in shown:
        is_ready = select.select([descriptor], [], [], max(0.0, deadline - time.monotonic()))[0]
        part = os.read(descriptor, 4096) if is_ready else b""
        assert part, f"The terminal does not show {text!r}: {shown!r}"
        shown += part.decode(errors="replace")
    return shown

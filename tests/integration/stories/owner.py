# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The owner of a copy of inventories/one-server, who types the commands of its pages on a bare lab, with the built archive.

LAB_PROGRAMS is the folder with the program traefik. pebble stands in for Let's Encrypt.
"""

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import yaml

from . import outside, registry
from .machines import CHECKOUT, LAB, Machines, run
from .packages import offer
from .reader import Reader, installed

PAGE = (CHECKOUT / "inventories/one-server/README.md").read_text()
VAULT, WORKERS = re.findall(r"^```yaml\n(.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL)
TYPED = {name: f"own-{name.removeprefix('vault_').replace('_', '-')}" for name in yaml.safe_load(VAULT)}
"""What the owner writes in place of the sample texts. A key of S3 has no spaces."""
URL = "https://app.example.org"
IMAGES = ("registry.example.org/app", "meshwork/notes")
"""The image of the pages, and that of the lab."""
PREPARATION = 6
"""The number of commands of the page before its first playbook."""


def commands(heading: str, page: str = PAGE) -> list[str]:
    """Return the commands in a section of a page."""
    section = page.split(f"\n## {heading}\n")[1].partition("\n## ")[0]
    return re.findall(r"^\$ (.+)$", section, flags=re.MULTILINE)


def rent(name: str, count: int) -> Machines:
    """Start this many bare servers in the lab `name`. They pull from the registry of the lab."""
    run([str(LAB), "--name", name, "up", "--bare", "--nodes", str(count)], timeout=2400)
    machines = Machines(name)
    offer(machines, "restic")
    mirror = shlex.quote(json.dumps({"registry-mirrors": [registry.MIRROR]}))
    machines.everywhere(f"mkdir -p /etc/docker; test -e /etc/docker/daemon.json || echo {mirror} >/etc/docker/daemon.json")
    return machines


def _count_of_warnings(output: str) -> int:
    """Return the number at the end of a run."""
    return sum(map(int, re.findall(r"Warnings: (\d+)", output)))


class Owner:
    """The user, in the copy of the example."""

    def __init__(self, reader: Reader, servers: outside.Outside, figures: list[str]) -> None:
        self.reader, self.servers, self.figures = reader, servers, figures
        self.folder = reader.home / "my-server"
        self.setup = "true"
        """A command that prepares the shell of each other one."""
        self.secrets = list(yaml.safe_load(reader.types(f"cd {self.folder}; ansible-vault view group_vars/swarm/vault.yml")).values())

    def types(self, line: str, warnings: Sequence[str] = ()) -> str:
        """Run a command, which must succeed with exactly these warnings, and show no secret."""
        output = self.reader.types(f"{self.setup} && cd {self.folder} || exit; {line.replace(*IMAGES)}")
        # Ansible repeats only some warnings of a plan
        for shown in re.findall(r"WARNING.*", output):
            assert any(warning in shown for warning in warnings), output
        assert [warning for warning in warnings if warning not in output] == [], output
        assert _count_of_warnings(output) == len(warnings), output
        assert not [secret for secret in self.secrets if secret in output]
        if line.startswith("ansible-playbook"):
            self.figures.append(f"{len(output.splitlines())} lines: {line}")
        return output

    def edits(self, file: str, old: str, new: str) -> None:
        text = (self.folder / file).read_text()
        assert old in text
        (self.folder / file).write_text(text.replace(old, self.reader.with_addresses(new)))

    def rents(self, count: int) -> Machines:
        """Start further servers, or a lost one again."""
        self.reader.machines = rent(self.reader.machines.name, count)
        self.trusts_pebble()
        return self.reader.machines

    def trusts_pebble(self) -> None:
        """Let the servers accept the certificates of the lab, as they accept those of Let's Encrypt."""
        for node in self.reader.machines.nodes:
            install = "cat >/usr/local/share/ca-certificates/pebble.crt && update-ca-certificates"
            self.reader.machines.shell(node, install, stdin=self.servers.roots.read_text(), timeout=300)

    def stores(self, row: int) -> None:
        self.types(f"curl --retry 3 -X PUT {URL}/{row}")

    def rows(self) -> list[str]:
        query = "docker exec $(docker ps -qf name=app_db) psql -U postgres -Atc 'SELECT number FROM notes ORDER BY 1'"
        return self.reader.machines.shell("node1", query).split()


@contextmanager
def owning(machines: Machines, home: Path, repository: str, figures: list[str]) -> Iterator[Owner]:
    """Yield an owner who has copied the example, and has filled in the vault and the values of the lab."""
    registry.serve(machines, "traefik", "notes", "postgres")
    with outside.serving(machines.netns, home / "outside") as servers, installed(machines, home, machines.name) as reader:
        address = machines.public_addresses["node1"]
        (home / ".curlrc").write_text(f"-fsS\n-m 30\n--cacert {servers.roots}\n--resolve app.example.org:443:{address}\n")
        (home / "typed").write_text(yaml.safe_dump(TYPED))
        (home / "editor").write_text(f'cat {home}/typed >>"$1"')
        *copy, edit = commands("The first deploy")[:PREPARATION]
        reader.types("; ".join(["set -e", *copy, f"EDITOR='sh {home}/editor' script -qec {shlex.quote(edit)} /dev/null"]))
        owner = Owner(reader, servers, figures)
        owner.edits("hosts.yml", "192.0.2.11", address)
        owner.edits("hosts.yml", *IMAGES)
        owner.edits("hosts.yml", "s3:https://s3.example.org/backups", repository)
        # Only the lab needs these changes, for its own ACME server.
        options = "    environment: {LEGO_CA_CERTIFICATES: /pebble}\n    configs: [pebble]\n"
        server = f"      - --certificatesresolvers.acme.acme.caserver={outside.ACME}\n"
        owner.edits("compose.yml", "    command:\n", f"{options}    command:\n{server}")
        owner.edits("compose.yml", "\nconfigs:\n", f"\nconfigs:\n  pebble: {{file: {servers.acme_certificate}}}\n")
        owner.trusts_pebble()
        yield owner

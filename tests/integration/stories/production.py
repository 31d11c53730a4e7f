# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""inventories/production on the lab. As a team does, it copies the folder, and changes only the hosts, the settings and the vault."""

import json
import shutil
import sys
import time
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import yaml

from . import client, outside, registry
from .machines import CHECKOUT, Machines, run
from .outside import Outside
from .packages import offer
from .playing import Ansible, Run

ADDRESS, NAME = "10.97.0.100", "app.example.org"
SETTINGS = {
    "public_address": ADDRESS,
    "admin_subnet": f"{outside.ADDRESS}/32",
    "app_image": "meshwork/notes:1",
    "swarm_registries": [],
    "acme_server": outside.ACME,
    # the lab has no public DNS in which Traefik could look for its record
    "acme_dns_challenge": {"provider": "httpreq", "propagation": {"disableChecks": True}},
    "acme_env": {
        "HTTPREQ_ENDPOINT": outside.HOOKS,
        "HTTPREQ_USERNAME": "lab",
        "HTTPREQ_PASSWORD_FILE": "/run/secrets/dns_token",
        "LEGO_CA_CERTIFICATES": "/acme/pebble.pem",
        "LEGO_DISABLE_CNAME_SUPPORT": "true",
    },
    "restic_repository": f"rest:{outside.RESTIC}/db",
    "restic_env": {},
    "registry_mirrors": [registry.MIRROR],
}
VAULT = {
    "vault_db_password": "password-of-the-database",
    "vault_app_token": "token-of-the-application",
    "vault_dns_token": outside.DNS_TOKEN,
    "vault_restic_password": "password-of-the-repository",
    "vault_alert_url": f"{outside.HOOKS}/alerts",
}
SERVICES = ["alertmanager 1/1", "app 2/2", "db 1/1", "files 1/1", "node-exporter 3/3", "prometheus 3/3", "traefik 3/3"]


def write_inventory(target: Path, hosts: dict[str, dict[str, str]]) -> None:
    """Copy the inventory, with these hosts."""
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(CHECKOUT / "inventories/production", target)
    variables = target / "group_vars/swarm"
    settings = yaml.safe_load((variables / "settings.yml").read_text())
    assert SETTINGS.keys() <= settings.keys()
    (variables / "settings.yml").write_text(yaml.safe_dump(settings | SETTINGS))
    (variables / "vault.yml").write_text(yaml.safe_dump(VAULT))
    inventory = yaml.safe_load((target / "hosts.yml").read_text())
    inventory["swarm"]["children"]["swarm_managers"]["hosts"] = hosts
    (target / "hosts.yml").write_text(yaml.safe_dump(inventory))


class Production:
    """The swarm, and its clients."""

    def __init__(self, machines: Machines, servers: Outside) -> None:
        self.machines, self.outside = machines, servers
        self.inventory = servers.folder / "inventory"
        ssh = f"-F {machines.folder}/ssh_config -o ControlPath={machines.folder}/ssh/%r@%h"
        common = {"ansible_python_interpreter": "/usr/bin/python3", "ansible_ssh_common_args": ssh}
        write_inventory(self.inventory, {node: {"ansible_host": address, **common} for node, address in machines.addresses.items()})
        self.ansible = Ansible(machines.name, servers.folder / f"logs-{time.strftime('%H%M%S')}", str(self.inventory))

    def play(self, playbook: str, *words: str, **options: Any) -> Run:
        return self.ansible.playbook(f"{playbook}.yml", *words, timeout=3000, **options)

    def prepare(self, *nodes: str) -> None:
        """Give new machines their apt source, and the certificate of pebble for Traefik."""
        offer(self.machines, "keepalived", "restic")
        for node in nodes:
            line = "mkdir -p /var/lib/traefik && cat >/var/lib/traefik/pebble.pem"
            self.machines.shell(node, line, stdin=self.outside.acme_certificate.read_text())

    def copy(self, file: Path, folder: str) -> None:
        """Copy a file to all nodes, with the command of the page."""
        words = ("swarm", "-i", str(self.inventory), "--become", "-m", "copy", "-a", f"src={file} dest={folder} mode=0644")
        run([str(Path(sys.executable).with_name("ansible")), *words], timeout=600)

    def services(self) -> list[str]:
        listed = self.machines.shell(self.machines.manager, "docker service ls --format '{{.Name}} {{.Replicas}}'", check=False)
        return sorted(listed.splitlines())

    def holders(self, *nodes: str) -> list[str]:
        """Those of these nodes (all) that have the floating address."""
        return [node for node, text in self.machines.everywhere(f"ip -o address show to {ADDRESS}", nodes).items() if text]

    def database(self) -> str:
        """The node of the database."""
        (node,) = (node for node, text in self.machines.everywhere("docker ps -q --filter name=^db[.]").items() if text)
        return node

    def sql(self, node: str, script: str) -> list[str]:
        """The lines that psql prints for a script, in the database on this node."""
        (container,) = self.machines.containers("db", node)
        psql = f"docker exec -i {container} psql -U postgres -qAt -v ON_ERROR_STOP=1"
        return self.machines.shell(node, psql, stdin=script, timeout=300).splitlines()

    def rows(self, node: str) -> set[int]:
        return set(map(int, self.sql(node, "TABLE notes")))

    def upload(self, name: str, text: str) -> bool:
        return self.outside.curl(*self.verifying(), "--request", "PUT", "--data", text, f"https://{NAME}/files/{name}").returncode == 0

    def back_up(self) -> None:
        """Run both backups now, each on the node of its service."""
        for backup, service in (("db", "db"), ("uploads", "files")):
            node, _container = self.machines.container(service)
            self.machines.shell(node, f"systemctl start meshwork-backup-{backup}.service", timeout=600)

    def verifying(self, address: str = ADDRESS) -> tuple[str, ...]:
        """The options with which curl reaches the application at an address, and verifies its certificate."""
        return "--cacert", str(self.outside.roots), "--resolve", f"{NAME}:443:{address}"

    def answers(self, address: str = ADDRESS) -> bool:
        return self.outside.curl(*self.verifying(address), f"https://{NAME}/").returncode == 0

    def store(self, row: int) -> bool:
        return self.outside.curl(*self.verifying(), "--request", "PUT", f"https://{NAME}/{row}").returncode == 0

    def query(self, node: str, expression: str) -> list[dict[str, Any]]:
        """The result of an expression in the Prometheus of a node."""
        url = f"http://{self.machines.addresses[node]}:9090/api/v1/query"
        text = self.outside.curl("--data-urlencode", f"query={expression}", url).stdout
        return json.loads(text)["data"]["result"] if text else []

    def requesting(self, method: str, per_minute: int) -> AbstractContextManager[list[client.Request]]:
        """Until the end of the block, send requests to the floating address."""
        curl = self.outside.inside("curl", *self.verifying(), "--request", method)
        return client.requesting(curl, f"https://{NAME}", new_row(), per_minute)


def new_row() -> int:
    """A number that no earlier test has stored, since none stores ten a second. It fits into an integer of PostgreSQL."""
    return int(time.time() * 10) % 2_000_000_000

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook site keeps a database with its data, its password and its snapshots."""

from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from plays.scenarios import TREE, Stage, play_scenario
from plays.test_harmless_plays import pytestmark  # noqa: F401
from plays.workload import Workload

DB = {
    "name": "db",
    "image": "postgres:17",
    "env": {"POSTGRES_PASSWORD_FILE": "/run/secrets/pw"},
    "secrets": ["pw"],
    "mounts": ["db:/var/lib/postgresql/data"],
}
REPOSITORY = {"repository": "/mnt/backups", "local_repository": True, "password": "hunter22"}
BACKUP = {"name": "db", "service": "db", "database": "postgres", **REPOSITORY}
TAGS = ("--tags", "cluster,services,volume_backups", "--skip-tags", "firewall")


def new_password(stage: Stage) -> list[Any]:
    def variables(password: str, **options: Any) -> dict[str, Any]:
        return {"swarm_secrets": [{"name": "pw", "content": password}], "swarm_services": [{**DB, **options}], "swarm_backups": [BACKUP]}

    with stage.hosts():
        return [
            stage.play("site", variables("First-Passw0rd"), *TAGS),
            stage.play("site", variables("Second-Passw0rd"), *TAGS),
            stage.play("site", variables("Second-Passw0rd", labels={"meshwork.swarm.password-changed": "pw-2"}), *TAGS),
        ]


def test_site_pins_a_new_database_and_asks_before_a_new_password() -> None:
    first, refused, accepted = play_scenario(TREE, new_password)

    assert first.returncode == 0, first.output
    assert "pinned to one node" in first.output and "check that backup db has no snapshot" in first.output, first.output
    assert refused.returncode and "add pw-2 to the service label" in " ".join(refused.output.split()), refused.output
    assert accepted.returncode == 0, accepted.output


POOL = {"swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}}
QUICK = ("--skip-tags", "firewall,host,engine")
PLAIN_DB = {"name": "db", "image": "postgres:17", "mounts": ["db:/var/lib/postgresql/data"]}


def copies(stage: Stage, folder: str) -> list[str]:
    """Return each place at which a task has started on this folder."""
    return sorted(str(path.parent.relative_to(stage.swarm.folder)) for path in stage.swarm.folder.glob(f"node*/{folder}/rows"))


def harmful_commit(stage: Stage) -> tuple[Any, list[str], list[str]]:
    variables = {**POOL, "swarm_volumes": [{"path": "/srv/uploads"}]}
    db = {**PLAIN_DB, "labels": {"meshwork.swarm.abandon": "/var/lib/postgresql/data"}}
    mistyped = {**db, "mounts": ["bd:/var/lib/postgresql/data"]}
    shop = {"name": "shop", "image": "shop:1", "replicas": 2, "mounts": ["/srv/uploads:/uploads"]}
    wiki = {"name": "wiki", "image": "wiki:1", "mounts": [{"type": "volume", "target": "/data"}]}
    with stage.hosts(kind=Workload):
        stage.prepare("site", {**variables, "swarm_services": [db]}, *QUICK)
        ended = stage.play("site", {**variables, "swarm_services": [mistyped, shop, wiki]}, *QUICK)
        return ended, copies(stage, "srv/uploads"), copies(stage, "var/lib/docker/volumes/*/_data")


def test_site_refuses_a_split_folder_an_anonymous_volume_and_a_loss_with_an_old_label() -> None:
    ended, uploads, databases = play_scenario(TREE, harmful_commit)

    assert ended.returncode and (uploads, len(databases)) == ([], 1), ended.output
    for text in ("where folder /srv/uploads is empty or old", "/data is an anonymous volume", "is from an earlier change"):
        assert text in " ".join(ended.output.split()), ended.output


def second_suitable_node(stage: Stage) -> list[str]:
    db = {**PLAIN_DB, "team": "shop", "placement": {"constraints": ["node.labels.disk == ssd"]}}
    one = {**POOL, "swarm_labels": {"disk": "{{ 'ssd' if inventory_hostname == 'node2' else 'hdd' }}"}}
    with stage.hosts(kind=Workload):
        stage.prepare("site", one, *QUICK)
        stage.prepare([{"hosts": "swarm", "roles": [{"role": "meshwork.swarm.services", "vars": {"swarm_services": [db]}}]}], one)
        stage.prepare("site", {**POOL, "swarm_labels": {"disk": "ssd"}}, *QUICK)
        # a drain with the docker CLI stands for a failure of the node
        engine = stage.swarm.engines["node1"]
        (node,) = (node for node in engine.get("/nodes") if node["Description"]["Hostname"] == "node2")
        drained = {**node["Spec"], "Availability": "drain"}
        engine.do(Call("POST", f"/nodes/{node['ID']}/update", {"version": node["Version"]["Index"]}, drained))
        stage.play("site", {**POOL, "swarm_labels": {"disk": "ssd"}}, *QUICK)
        return copies(stage, "var/lib/docker/volumes/db/_data")


def test_a_second_suitable_node_does_not_start_a_database_empty() -> None:
    assert play_scenario(TREE, second_suitable_node) == ["node2/var/lib/docker/volumes/db/_data"]

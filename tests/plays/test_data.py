# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook site keeps a database with its data, its password and its snapshots."""

from typing import Any

from plays.scenarios import TREE, Stage, play_scenario
from plays.test_harmless_plays import pytestmark  # noqa: F401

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

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The layouts of inventories that worked with 1.7.0 still work. In each, production publishes port 8080 for any client."""

from pathlib import Path

import pytest
from ansible import constants

from ..validate.conftest import in_a_project  # noqa: F401
from ..validate.validating import HOSTS, validated, write

WEB = "swarm_services: [{name: web, image: 'app:1', publish: ['8080:80']}]\n"
LIMIT = "swarm_published: [{port: 8080, sources: [198.51.100.0/24]}]\n"
PRODUCTION = {"production/hosts.yml": HOSTS, "production/group_vars/swarm.yml": WEB}
COPIES = ("swarm.yml.2026-11-02", "swarm.yml.save", "swarm.yml.template", "swarm.example.yml", "#swarm.yml#", "swarm~")
FURTHER_FILES = {
    "override": {"group_vars/all/00-shared.yml": LIMIT, "group_vars/all/10-production.yml": "swarm_published: []"},
    "copies": {f"group_vars/{name}": WEB + LIMIT for name in COPIES},
    "vars plugin": {"group_vars/swarm.sops.yml": "swarm_secrets:\n  - name: ENC[AES256_GCM,data:ZGI=,type:str]"},
    "retired host": {"host_vars/w9.yml": LIMIT},
    "group that is empty today": {
        "later.yml": "plugin: constructed\ngroups: {drained: maintenance | default(false)}",
        "group_vars/drained.yml": "swarm_availability: drain",
    },
    "stray files": {
        "Makefile": "all:\n\tpython3 generate.py\n",
        "README": "To add a node, write a line such as\n\nnode9 ansible_host=192.0.2.19\n",
        "files/hosts": "127.0.0.1 localhost\n",
        "hosts.tmpl": "[swarm_managers]\n%{ for name, ip in managers ~}\n${name} ansible_host=${ip}\n%{ endfor ~}\n",
        "terraform.tfvars": "swarm_manager_count = 3\n",
    },
}


def assert_works(*sources: str) -> None:
    report = validated(*(Path(source).absolute() for source in sources))
    assert (report.problems, report.warnings) == ([], [])
    assert (report.counts["host"], report.counts["service"]) == (3, 1)


@pytest.mark.parametrize("layout", FURTHER_FILES)
def test_an_inventory_folder_has_further_files(layout: str) -> None:
    write(PRODUCTION)
    write({f"production/{name}": text for name, text in FURTHER_FILES[layout].items()})
    assert_works("production")


def test_environments_share_their_variables() -> None:
    write({"production/hosts.yml": HOSTS, "common/group_vars/swarm.yml": WEB, "common/group_vars/staging.yml": LIMIT})
    Path("production/group_vars").symlink_to("../common/group_vars")
    assert_works("production")
    assert_works("common", "production")


def test_a_personal_source_is_optional(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(constants, "INVENTORY_IGNORE_PATTERNS", ["local.yml"])
    write(PRODUCTION)
    assert_works("production", "local.yml")

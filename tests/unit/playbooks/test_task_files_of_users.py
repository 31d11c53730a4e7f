# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For an import in an included file, Ansible looks in `tasks/` of the current folder before it looks in the role."""

import json
import re
from pathlib import Path

from .conftest import Node, Play

FILES = sorted((Path(__file__).resolve().parents[3] / "roles").glob("*/tasks/*.yml"))
ROLES = ("engine", "host", "firewall", "cluster", "networks", "services")


def test_a_file_with_the_name_of_one_of_ours_does_not_run(play: Play, tmp_path: Path) -> None:
    (tmp_path / "tasks").mkdir()
    for file in FILES:
        (tmp_path / "tasks" / file.name).write_text(json.dumps([{"fail": {"msg": f"The user's {file.name} has run."}}]))
    roles = [f"meshwork.swarm.{role}" for role in ROLES]
    (tmp_path / "roles.yml").write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": roles}]))
    services = [{"name": "web", "image": "web:1"}]

    done = play("roles.yml", {"m1": Node("manager"), "w1": Node()}, swarm_services=services)

    assert (done.returncode, list(done.of("services"))) == (0, ["m1"]), done.output


def test_each_import_of_a_role_has_its_whole_path() -> None:
    imports = [(file, name) for file in FILES for name in re.findall(r"import_tasks:(.*)", file.read_text())]

    assert [(file, name) for file, name in imports if not name.startswith(' "{{ role_path }}/tasks/')] == []

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Short forms and values that YAML changes, from a file through the playbook `site` to the modules."""

from pathlib import Path

from .conftest import CHANGED, Node, Play

HOSTS = {"m1": Node("manager"), "w1": Node()}
NOTHING = {"*": {"*": {}}}


def test_the_modules_get_the_long_forms_with_the_typed_values(play: Play, tmp_path: Path) -> None:
    (tmp_path / "shop.yml").write_text(
        "swarm_labels: [db]\nswarm_services:\n  - name: web\n    image: nginx:1.27\n    hostname: !unsafe '{{.Node.Hostname}}'\n"
        "    env: {VERSION: 1.10, N: 010}\n    publish: [22:22]\n    secrets: [{source: key, mode: 400}]\n"
    )
    done = play("site", HOSTS, "-e", "@shop.yml", plans={**NOTHING, "m1": {"*": {}, "services": CHANGED, "nodes": CHANGED}})
    assert done.returncode == 0, done.output
    (web,) = done.of("services")["m1"]["services"]
    assert (web["hostname"], web["env"]) == ("{{.Node.Hostname}}", {"VERSION": "1.10", "N": "010"})
    assert web["publish"] == [{"target_port": "22", "published_port": "22", "protocol": "tcp", "mode": "ingress"}]
    assert web["secrets"] == [{"source": "key", "mode": "0400"}]
    # only the labels of the inventory are recorded as ours
    assert [node["labels"] for node in done.of("nodes")["m1"]["nodes"]] == [{"db": "true"}] * 2


def test_each_mistake_is_one_problem_at_its_line(play: Play, tmp_path: Path) -> None:
    (tmp_path / "shop.yml").write_text(
        "firewall_bakend: ufw\nswarm_services:\n  - name: web\n    image: nginx:1.27\n    hostname: '{{.Node.Hostname}}'\n"
        "    ports: [80:80]\n"
    )
    done = play("site", HOSTS, "-e", "@shop.yml", plans=NOTHING)
    expected = [
        "shop.yml:1: firewall_bakend: unknown variable. Did you mean firewall_backend?",
        "shop.yml:5: swarm_services[0].hostname: Ansible reads this template of Docker as Jinja. Write !unsafe",
        "shop.yml:6: swarm_services[0].ports: unknown option. Use publish.",
        "3 problems. Nothing was changed.",
    ]
    assert [message for message in expected if message not in done.text] == [], done.output
    assert (done.returncode, done.changes) == (2, [])

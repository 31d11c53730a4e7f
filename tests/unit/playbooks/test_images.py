# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes have the images of services and stacks before these change."""

import pytest

from .conftest import CHANGED, IMAGE, Node, Play, Played
from .test_stack import FILE

HOSTS = {"m1": Node("manager"), "w1": Node()}
SERVICES = [{"name": "web", "image": "nginx:1.27", "placement": {"constraints": ["node.role==worker"]}}]
STACKS = [{"name": "shop", "files": str(FILE)}]
REFERENCES = {IMAGE["name"]: IMAGE["reference"]}


def changes(done: Played) -> list[tuple[str, list[str]]]:
    """The modules that change something, in their order, each with its hosts."""
    modules = dict.fromkeys(module for _host, module in done.changes if module != "_image_references")
    return [(module, sorted({host for host, each in done.changes if each == module})) for module in modules]


def test_all_nodes_pull_the_images_before_the_services_change(play: Play) -> None:
    done = play("site", HOSTS, "--tags", "images,services,stacks", swarm_images={}, swarm_services=SERVICES, swarm_stacks=STACKS)
    assert changes(done) == [("_images", ["m1", "w1"]), ("services", ["m1"]), ("stacks", ["m1"])], done.output
    requested = done.of("_image_references")["m1"]["images"]
    assert [(each["name"], each["constraints"]) for each in requested] == [
        ("nginx:1.27", [["node.role==worker"]]),
        ("meshwork-lab:1", [[]]),
    ]
    assert done.of("services")["m1"]["image_references"] == REFERENCES
    assert done.of("stacks")["m1"]["image_references"] == REFERENCES


@pytest.mark.parametrize("member", [True, False], ids=["swarm", "new hosts"])
def test_the_plan_has_the_images(play: Play, member: bool) -> None:
    nodes = {name: Node(node.role, swarm="swarm1" if member else "") for name, node in HOSTS.items()}
    done = play("site", nodes, "--tags", "services", swarm_images={}, swarm_services=SERVICES, plans={"*": {"*": {}, "images": CHANGED}})
    planned = {host: [each["name"] for each in call["plans"]] for host, call in done.of("_host_plan").items()}
    images = ["images"] if member else []
    assert planned == {"m1": [*images, "job_timers", "services"], "w1": [*images, "job_timers"]}, done.output
    assert changes(done) == ([("_images", ["m1", "w1"])] if member else []), done.output


def test_services_keep_their_references_if_the_images_are_skipped(play: Play) -> None:
    """A copied image has another name without its ID, so the run would replace all tasks."""
    plans = {"*": {"*": {}, "services": CHANGED}}
    done = play("site", HOSTS, "--skip-tags", "images", swarm_images={}, swarm_services=SERVICES, plans=plans)
    assert changes(done) == [("services", ["m1"])], done.output
    assert done.of("services")["m1"]["image_references"] == REFERENCES


def test_without_the_variable_each_node_pulls_when_it_starts_a_task(play: Play) -> None:
    assert play("site", HOSTS, "--tags", "services", swarm_services=SERVICES).changes == [("m1", "services")]


def test_check_mode_does_not_need_the_archive(play: Play) -> None:
    hosts = {"m1": Node("manager", missing=("shop:1",))}
    done = play("stack", hosts, "--check", stack="shop", file=str(FILE), swarm_images={})
    assert (done.returncode, changes(done), "images ~ m1" in done.text) == (0, [], True), done.output


def test_a_single_file_uses_the_images_too(play: Play) -> None:
    done = play("stack", HOSTS, stack="shop", file=str(FILE), swarm_images={}, swarm_services=SERVICES)
    assert changes(done) == [("_images", ["m1", "w1"]), ("stacks", ["m1"])], done.output
    assert [each["name"] for each in done.of("_image_references")["m1"]["images"]] == ["meshwork-lab:1"]

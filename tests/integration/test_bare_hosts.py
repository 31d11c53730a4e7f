# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""get-started.md and first-release.md, word for word: on three bare nodes, as a user with sudo, with the collection from its tarball.

STORY_ANSIBLE_PLAYBOOK is another ansible-playbook than that of the tests. BARE_LAB_OPTIONS has more options for `lab up`, such as
`--suite unstable`. The pages are the only source of the inventory and of the commands.
"""

import os
import re
import shlex
from collections.abc import Iterator
from itertools import groupby

import pytest
from plays.pages import follow
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, run
from stories.reader import PLAYBOOK, Reader, blocks, commands, reading


@pytest.fixture(scope="module")
def bare_hosts() -> Iterator[Machines]:
    """A new lab, which is removed after these tests."""
    name = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-start"
    lab = [str(LAB), "--name", name]
    run([*lab, "down"])
    try:
        run([*lab, "up", "--bare", "--nodes", "3", *shlex.split(os.environ.get("BARE_LAB_OPTIONS", ""))], timeout=1200)
        machines = Machines(name)
        assert not any(machines.everywhere_stripped("for name in dockerd docker iptables ipset; do command -v $name; done; true").values())
        yield machines
    finally:
        run([*lab, "down"])


@pytest.fixture(scope="module")
def reader(bare_hosts: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Reader]:
    with reading(bare_hosts, tmp_path_factory.mktemp("home"), "get-started") as user:
        (user.home / "inventory.yml").write_text(user.with_addresses(blocks("yaml")[0]))
        yield user


@pytest.fixture(scope="module")
def outputs(reader: Reader) -> dict[str, str]:
    """The output of each command of the page."""
    found = {}
    for prompt, line in commands():
        found[line] = reader.follows(line, prompt)
        if line.endswith("--check"):
            assert not any(reader.machines.everywhere_stripped("command -v dockerd; ls /var/lib/apt/lists | grep Packages; true").values())
    return found


def test_the_plan_has_the_lines_of_the_page(outputs: dict[str, str]) -> None:
    plan = "".join(outputs[f"{PLAYBOOK}site --check"].split())
    assert [line for line in blocks("text")[0].splitlines() if "".join(line.split()) not in plan] == []


def test_docker_shows_three_nodes_and_the_service_answers(outputs: dict[str, str], bare_hosts: Machines) -> None:
    rows = [line.replace("*", "").split()[1:4] for line in outputs["docker node ls"].splitlines()[1:]]
    assert rows == [[node, "Ready", "Active"] for node in bare_hosts.nodes]
    containers = "".join(bare_hosts.everywhere("docker ps --quiet").values()).split()
    assert any(container in outputs["curl http://192.0.2.12:8080"] for container in containers)


@pytest.mark.usefixtures("outputs")
def test_a_second_run_has_nothing_to_do(reader: Reader) -> None:
    output = reader.types(f"{PLAYBOOK}site")
    assert blocks("text")[1].strip() in " ".join(output.split())
    assert re.findall(r"changed=(\d+)", output) == ["0", "0", "0"]


@pytest.mark.usefixtures("outputs")
@pytest.mark.parametrize("playbook", ["doctor", "trace -e to=8080", "trace -e from=web.1 -e to=web:80"])
def test_the_diagnosis_finds_no_fault(reader: Reader, playbook: str) -> None:
    assert re.findall(r"failed=(\d+)", reader.types(PLAYBOOK + playbook))[-3:] == ["0", "0", "0"]


@pytest.mark.usefixtures("outputs")
def test_the_first_release_is_deployed_and_rolled_back(reader: Reader, bare_hosts: Machines) -> None:
    """The reader's own address replaces the network of the page. The lab has no registry, so the new tag is on the nodes."""
    bare_hosts.everywhere("docker tag nginx:1.27 nginx:1.28")
    (client,) = re.findall(r"src (\S+)", reader.types("ip route get 192.0.2.11"))
    page = (CHECKOUT / "docs/start/first-release.md").read_text().replace("198.51.100.0/24", client)
    images = []
    for line in follow(page, reader.home):
        assert "replace-this-token" not in reader.types(line)
        images += bare_hosts.shell("node1", "docker service ls --filter name=shop_app --format '{{.Image}}'").split()
    assert [image for image, _repeats in groupby(images)] == ["nginx:1.27", "nginx:1.28", "nginx:1.27"]
    (secret,) = bare_hosts.inspect("service", "shop_app")["Spec"]["TaskTemplate"]["ContainerSpec"]["Secrets"]
    assert secret["File"]["Name"] == "api_token"

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/start/test-your-roles.md, word for word: in empty folders, and with the scenario from the installed archive.

It starts a lab of its own, whose only node is the runner. With CLOUD_RUNNER=1, this node has Debian's cloud kernel.
"""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories import wire
from stories.broken_scenario import assert_each_test_can_fail
from stories.machines import CHECKOUT, LAB, LAB_NAME, PACKAGED_ENGINE, Machines, eventually, run
from stories.runner import NODE, Project, prepare_home

PAGE = (CHECKOUT / "docs" / "start" / "test-your-roles.md").read_text()
FIRST_RUN, LINK = (re.findall(r"^\$ (.*)", block, re.MULTILINE) for block in re.findall(r"```console\n(.*?)```", PAGE, re.DOTALL))
*COPY, TEST = FIRST_RUN
OWN_LAB = f"{LAB_NAME}-runner"
CLOUD = bool(os.environ.get("CLOUD_RUNNER"))
PRODUCTION = Path(__file__).with_name("production")
MOCKS = ("10.97.0.200", "10.97.0.201", "10.97.0.202", "10.97.0.210")
TO_MOCKS = "dst net 10.97.0.192/26"
SHARED_SETTINGS = r"sysctl -a -r 'gc_thresh|mem_max|inotify|pid_max|core_pattern|max_map_count|file-max|protected_|sysrq'"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Project]:
    lab = [str(LAB), "--name", OWN_LAB]
    kernel = ["--bare", "--cloud", "--timeout", "900"] if CLOUD else []
    run([*lab, "down"])
    try:
        run([*lab, "up", "--nodes", "1", "--memory", "4096", *PACKAGED_ENGINE, *kernel], timeout=2400)
        yield prepare_home(Machines(OWN_LAB), tmp_path_factory.mktemp("home"))
    finally:
        run([*lab, "down"])


@pytest.fixture
def project(home: Project, tmp_path: Path) -> Iterator[Project]:
    """An empty folder with a copy of the scenario."""
    team = Project(home.machines, tmp_path, dict(home.environment))
    team.types("\n".join(COPY))
    # All hosts share the one processor of the node.
    team.environment.update(ANSIBLE_TIMEOUT="300", ANSIBLE_GATHER_TIMEOUT="300")
    with (team.scenario / "vars/overrides.yml").open("a") as overrides:
        overrides.write("swarm_wait_timeout: 1500\npreflight_seconds: 240\n")
        if CLOUD:
            # On an emulated processor, a busy node can miss its heartbeats, and then loses its tasks.
            overrides.write("swarm_settings: {dispatcher_heartbeat_period: 5m}\n")
    yield team
    team.types("molecule destroy")


@pytest.fixture
def mocks(home: Project, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """The addresses of production exist, and have a web server."""
    inside = ["ip", "netns", "exec", home.machines.netns]
    for address in MOCKS:
        run([*inside, "ip", "address", "replace", f"{address}/24", "dev", wire.BRIDGE])
    with subprocess.Popen([*inside, sys.executable, "-m", "http.server", "80"], cwd=tmp_path_factory.mktemp("mock")) as server:
        yield
        server.terminate()


def keep_one_worker(project: Project) -> None:
    project.types("sed -i /node3/d molecule/default/inventory/hosts.yml")


def add_the_role_of_the_page(project: Project) -> None:
    for text, name in re.findall(r"^```yaml\n(# (\S+)\n.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL):
        (project.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (project.folder / name).write_text(text)


def remove_the_objects_of_the_role(project: Project) -> None:
    """The expected failures are those of the inventory alone."""
    project.on_host("node1", "docker service rm shop")
    remove = "docker network rm shop >/dev/null; docker network ls --quiet --filter name=shop"
    eventually(lambda: project.on_host("node1", remove), lambda left: not left, 300, "the network of the role is removed")


def assert_all_passed(output: str) -> None:
    assert "got empty parameter set" not in output
    assert re.search(r"= \d+ passed in ", output), output[-5000:]
    assert re.search(r"idempotence\] .*Executed: Successful", output)


def test_the_archive_has_the_page_and_no_tools_of_the_checkout(home: Project) -> None:
    installed = home.folder / ".ansible/collections/ansible_collections/meshwork/swarm"
    assert (installed / "docs/start/test-your-roles.md").read_text() == PAGE
    tools = ("Makefile", "ansible.cfg", "requirements", ".config", "inventories/lab/nodes.py", "tests")
    assert [name for name in tools if (installed / name).exists()] == []


def test_the_copy_passes_with_a_role_notices_faults_and_leaves_the_runner_as_it_was(project: Project) -> None:
    add_the_role_of_the_page(project)
    project.types("git init; ansible-lint --offline --strict --profile production")
    if CLOUD:
        keep_one_worker(project)
    state = f"docker ps -aq; docker volume ls -q; docker network ls -q; {SHARED_SETTINGS}"
    before = project.machines.shell(NODE, state)
    assert_all_passed(project.types(f"{TEST} --destroy never"))
    assert sorted(project.on_host("node1", "docker service ls --format '{{.Name}}'").split()) == ["proxy", "shop", "web"]
    if not CLOUD:
        remove_the_objects_of_the_role(project)
        assert_each_test_can_fail(project)
    project.types("molecule destroy")
    assert project.machines.shell(NODE, state) == before


@pytest.mark.usefixtures("mocks")
def test_linked_variables_pass_and_reach_nothing_of_production(project: Project) -> None:
    shutil.copytree(PRODUCTION, project.folder / "production")
    (project.folder / "password").write_text("of the vault")
    project.environment["ANSIBLE_VAULT_PASSWORD_FILE"] = str(project.folder / "password")
    project.types("ansible-vault encrypt_string --name vault_token s3cret-of-production >>production/group_vars/all.yml")
    project.types("cp production/hosts.yml molecule/default/inventory; ln -sr production/compose.yml molecule/default")
    project.types("\n".join(LINK))

    def skipped_runs() -> str:
        return project.on_host("alpha", "journalctl -u meshwork-job-shop_invoices.service")

    with wire.captured(project.machines, project.folder / "run.pcap", "any", TO_MOCKS) as during_the_run:
        output = project.types(f"{TEST} --destroy never")
        eventually(skipped_runs, lambda journal: "ConditionVirtualization" in journal, 300, "the time of the job")
    assert during_the_run.count(TO_MOCKS) == 0
    assert_all_passed(output)
    assert "s3cret-of-production" not in output
    assert project.on_host("alpha", "docker service ps -q shop_invoices") == ""
    for host in ("alpha", "beta"):
        assert not re.search("backup|floating", project.on_host(host, "ls /etc/systemd/system"))
        assert "max-concurrent-downloads" in project.on_host(host, "cat /etc/docker/daemon.json")

    # The mocks were within reach, and the capture would have seen a request.
    for sender in ("", "docker exec molecule-swarm-alpha"):
        with wire.captured(project.machines, project.folder / "control.pcap", "any", TO_MOCKS) as control:
            project.types(f"{sender} curl --fail --max-time 60 http://{MOCKS[0]}/")
        assert control.count(TO_MOCKS) > 0

    project.on_host("alpha", "docker run --detach --name deaf --publish 8090:81 nginx:1.27")
    output = project.types("PYTEST_ADDOPTS=\"-k 'deaf or exporter'\" molecule verify", status=1)
    assert "no program listens on port 81" in output
    assert "1 failed, 2 passed" in output

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rehearsal on Debian: one node presents itself as Ubuntu 24.04, and one as Rocky Linux 9. They run Get started and the playbook upgrade.

apt, dnf, rpm and pip are the real programs. The kernel, SELinux and the packages of these distributions are not part of it.
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from stories.machines import LAB, LAB_NAME, PACKAGED_ENGINE, Machines, eventually, run
from stories.reader import PLAYBOOK, Reader, blocks, commands, reading
from stories.repositories import ROCKY_TOOLS, repositories

UBUNTU, ROCKY = "node1", "node2"
SERVER = "http://10.97.0.1:8099"
AS_UBUNTU = """
printf 'NAME="Ubuntu"\\nID=ubuntu\\nID_LIKE=debian\\nVERSION_ID="24.04"\\nVERSION_CODENAME=noble\\n' > /usr/lib/os-release
systemctl enable --now nftables.service
"""
AS_ROCKY = f"""
echo 'deb [trusted=yes] {SERVER}/rocky-tools ./' > /etc/apt/sources.list
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq --no-install-recommends -oDPkg::Options::=--force-unsafe-io install {" ".join(ROCKY_TOOLS)}
rm /etc/debian_version /usr/bin/apt /usr/bin/apt-* /usr/bin/dpkg /usr/bin/dpkg-query
printf 'NAME="Rocky Linux"\\nID="rocky"\\nID_LIKE="rhel centos fedora"\\nVERSION_ID="9.6"\\n' > /usr/lib/os-release
# Rocky Linux has this plugin in another package
rm /usr/lib/python3/dist-packages/dnf-plugins/local.py
mkdir -p /etc/rpm /etc/yum.repos.d
echo '%_dbpath /var/lib/rpm' > /etc/rpm/macros
printf '[baseos]\\nbaseurl={SERVER}/current/baseos\\ngpgcheck=1\\ngpgkey={SERVER}/current/centos/gpg\\n' > /etc/yum.repos.d/rocky.repo
dnf --assumeyes --quiet --releasever 9 install rocky-release glibc runc needs-podman-docker
"""
VARIABLES = {"engine_version": "28.5", "upgrade_allow_interruption": True, "engine_allow_interruption": True}
PIP = f"--no-index --find-links {SERVER}/wheels/ --trusted-host 10.97.0.1"
HOSTS = {
    UBUNTU: {"engine_source": "docker", "engine_repository_url": f"{SERVER}/current/ubuntu"},
    ROCKY: {"engine_repository_url": f"{SERVER}/current/centos", "engine_pip_arguments": PIP},
}
INSTALLED = {
    UBUNTU: "dpkg-query --show --showformat='${Version} ' docker-ce docker-ce-cli containerd.io",
    ROCKY: "rpm --query --queryformat='%{EVR} ' containerd.io docker-ce docker-ce-cli",
}
BOOT = "cat /proc/sys/kernel/random/boot_id"
NAT = "iptables -t nat -S | grep -c -e MASQUERADE -e DOCKER"


@pytest.fixture(scope="module")
def hosts() -> Iterator[Machines]:
    """A new lab, which is removed after these tests."""
    name = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-distributions"
    lab = [str(LAB), "--name", name]
    run([*lab, "down"])
    try:
        run([*lab, "up", "--bare", "--nodes", "2", *PACKAGED_ENGINE], timeout=1200)
        machines = Machines(name)
        if not machines.shell(UBUNTU, "command -v nft", check=False):
            pytest.skip("Docker's packages need nftables, and the kernel of `make lab-kernel`")
        yield machines
    finally:
        run([*lab, "down"])


@pytest.fixture(scope="module")
def served(hosts: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The folder of a web server in the lab. Its link `current` selects the state of the repositories."""
    folder = tmp_path_factory.mktemp("served")
    hosts.fetch(ROCKY, "/var/lib/dpkg/status", folder / "status")
    python = hosts.shell(ROCKY, "python3 -c 'import sysconfig; print(sysconfig.get_python_version())'").strip()
    for path in repositories(folder / "status", python).iterdir():
        (folder / path.name).symlink_to(path)
    (folder / "current").symlink_to("released")
    command = ["ip", "netns", "exec", hosts.netns, sys.executable, "-m", "http.server", "--directory", str(folder), SERVER[-4:]]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            eventually(lambda: hosts.curl(SERVER), bool, 30, "the web server answers")
            yield folder
        finally:
            server.terminate()


@pytest.fixture(scope="module")
def reader(hosts: Machines, served: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Reader]:
    """The inventory is that of the page, with two hosts, their mirrors and a version."""
    for node, script in ((UBUNTU, AS_UBUNTU), (ROCKY, AS_ROCKY)):
        hosts.shell(node, "sh -e", stdin=script, timeout=600)
    inventory = yaml.safe_load(blocks("yaml")[0])
    inventory["swarm"]["vars"].update(VARIABLES)
    for group in inventory["swarm"]["children"].values():
        group["hosts"] = {name: {**own, **HOSTS[name]} for name, own in group["hosts"].items() if name in HOSTS}
    with reading(hosts, tmp_path_factory.mktemp("home"), "distributions") as user:
        (user.home / "inventory.yml").write_text(user.with_addresses(yaml.safe_dump(inventory)))
        yield user


@pytest.fixture(scope="module")
def outputs(reader: Reader) -> dict[str, str]:
    return {line: reader.follows(line, prompt) for prompt, line in commands()}


@pytest.fixture(scope="module")
def updated(outputs: dict[str, str], served: Path) -> None:
    (served / "current").unlink()
    (served / "current").symlink_to("updated")


def shows(output: str, text: str) -> bool:
    """Plans and warnings are wrapped."""
    return "".join(text.split()) in "".join(output.split())


def versions(hosts: Machines) -> dict[str, list[str]]:
    """Those of containerd.io, docker-ce and docker-ce-cli, without their releases."""
    return {node: re.findall(r"(\S+)-1\S* ", hosts.shell(node, line)) for node, line in INSTALLED.items()}


def assert_each_node_answers(hosts: Machines) -> None:
    for address in hosts.addresses.values():
        eventually(lambda address=address: hosts.curl(f"http://{address}:8080"), bool, 30, f"{address} answers")


def test_get_started_installs_the_version_and_the_service_answers(outputs: dict[str, str], hosts: Machines, reader: Reader) -> None:
    assert versions(hosts) == {UBUNTU: ["1.7.28", "5:28.5.1", "5:28.5.1"], ROCKY: ["1.7.28", "3:28.5.1", "1:28.5.1"]}
    assert [line.replace("*", "").split()[2] for line in outputs["docker node ls"].splitlines()[1:]] == ["Ready", "Ready"]
    assert_each_node_answers(hosts)
    assert hosts.shell(ROCKY, "/opt/meshwork-swarm/bin/python -c 'import docker; print(docker.__file__)'").startswith(
        "/opt/meshwork-swarm/"
    )
    assert shows(reader.types(f"{PLAYBOOK}site"), "Nothing to do")


def test_the_plan_has_named_each_removed_package(outputs: dict[str, str], hosts: Machines) -> None:
    assert shows(outputs[f"{PLAYBOOK}site --check"], "removes runc, podman-docker, and can remove needs-podman-docker")
    assert hosts.shell(ROCKY, "rpm --query --all '*podman*' runc") == ""


@pytest.mark.usefixtures("updated")
def test_updates_of_the_system_keep_the_engine_and_its_rules(hosts: Machines, reader: Reader) -> None:
    before, boots, rules = versions(hosts), hosts.everywhere(BOOT), hosts.shell(UBUNTU, NAT)
    # as the daily job of apt, which has the lock of the lists when the run starts
    holder = "import fcntl, time; fcntl.lockf(held := open('/var/lib/apt/lists/lock', 'w'), fcntl.LOCK_EX); time.sleep(45)"
    hosts.shell(UBUNTU, f'systemd-run python3 -c "{holder}"')
    output = reader.types(f"{PLAYBOOK}upgrade")
    assert shows(output, "restart Docker if nftables restarts") and shows(output, "containerd stays at 1.7.28")
    assert "story1" in hosts.shell(UBUNTU, "dpkg-query --show nftables") and hosts.shell(UBUNTU, NAT) == rules
    assert versions(hosts) == before
    assert [node for node, boot in hosts.everywhere(BOOT).items() if boot != boots[node]] == [ROCKY], "for glibc"
    assert_each_node_answers(hosts)


@pytest.mark.usefixtures("updated")
def test_a_held_engine_stays_with_a_warning(hosts: Machines, reader: Reader) -> None:
    hosts.shell(UBUNTU, "apt-mark hold docker-ce docker-ce-cli")
    hosts.shell(ROCKY, "dnf versionlock add docker-ce docker-ce-cli")
    try:
        output = reader.types(f"{PLAYBOOK}upgrade --check -e upgrade_scope=engine -e engine_version=")
    finally:
        hosts.shell(UBUNTU, "apt-mark unhold docker-ce docker-ce-cli")
        hosts.shell(ROCKY, "dnf versionlock clear")
    assert shows(output, "No host needs an upgrade") and shows(output, "keeps docker-ce, docker-ce-cli at the current version")


@pytest.mark.usefixtures("updated")
def test_the_next_engine_brings_the_next_containerd(hosts: Machines, reader: Reader) -> None:
    output = reader.types(f"{PLAYBOOK}upgrade -e upgrade_scope=engine -e engine_version=29")
    assert shows(output, "change containerd from 1.7.28 to 2.2.3") and shows(output, "default-ulimits")
    assert versions(hosts) == {UBUNTU: ["2.2.3", "5:29.2.1", "5:29.2.1"], ROCKY: ["2.2.3", "3:29.2.1", "1:29.2.1"]}
    assert_each_node_answers(hosts)
    assert shows(reader.types(f"{PLAYBOOK}upgrade --check -e engine_version=29"), "No host needs an upgrade")


@pytest.mark.usefixtures("updated")
def test_site_installs_an_older_version_on_a_member(hosts: Machines, reader: Reader) -> None:
    reader.types(f"{PLAYBOOK}site --tags engine -e engine_version=28.5.1")
    assert [found[1:] for found in versions(hosts).values()] == [["5:28.5.1", "5:28.5.1"], ["3:28.5.1", "1:28.5.1"]]
    assert_each_node_answers(hosts)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the images of providers lack for Docker: AppArmor's parser, and the modules of the next kernel."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system import distribution
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.installation import System, source_problems
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_system import denies_sockets, kernel_companions
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.role import Role
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.upgrade import Software, plan_upgrade
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor import notes

DEBIAN = {"/etc/os-release": 'ID=debian\nVERSION_ID="13"\n'}
ROCKY = {"/etc/os-release": 'ID=rocky\nID_LIKE="rhel centos fedora"\nVERSION_ID="10.1"\n'}
APPARMOR = {"/sys/kernel/security/apparmor": "", "/sys/module/apparmor/parameters/enabled": "Y\n"}
OLD, NEW = "6.12.0-55.9.1.el10_0.x86_64", "6.12.0-124.8.1.el10_1.x86_64"


class Server:
    """A host with these files, and with grubby if it has a `default` kernel."""

    def __init__(self, files, default=""):
        self.files, self.default = files, default

    def read(self, path):
        return self.files.get(path)

    def exists(self, path):
        return path in self.files

    def has(self, program):
        return program == "grubby" and bool(self.default)

    def run(self, command):
        return Finished(0, f"/boot/vmlinuz-{self.default}\n", "")


@pytest.mark.parametrize(("files", "packages"), [(APPARMOR, ["apparmor"]), ({**APPARMOR, "/sbin/apparmor_parser": ""}, []), ({}, [])])
def test_apparmor_comes_with_docker_if_the_kernel_has_it(files, packages):
    assert kernel_companions(Server({**DEBIAN, **files}), "apt", "6.12.48") == packages


def test_doctor_names_the_hosts_whose_containers_run_without_apparmor():
    servers = {"bare": APPARMOR, "complete": {**APPARMOR, "/sbin/apparmor_parser": ""}, "selinux": {}}
    hosts = []
    for name, files in servers.items():
        settings = {"lacks_apparmor": distribution.lacks_apparmor_parser(Server({**DEBIAN, **files}))}
        hosts.append(SimpleNamespace(name=name, evidence={"settings": settings}))
    (note,) = notes._unconfined(SimpleNamespace(active=hosts))
    assert note.host == "bare"
    assert "the package apparmor is missing" in note.text


@pytest.mark.parametrize(("default", "releases"), [("", [OLD, NEW]), (NEW, [OLD, NEW]), (OLD, [OLD])])
def test_the_kernel_that_boots_next_gets_its_modules(monkeypatch, default, releases):
    monkeypatch.setattr(distribution, "glob", lambda _pattern: [f"/boot/vmlinuz-{name}" for name in (NEW, OLD, "0-rescue-99")])
    assert kernel_companions(Server(ROCKY, default), "dnf", OLD) == [f"kernel-modules-extra-{release}" for release in releases]


def test_a_kernel_with_its_modules_needs_nothing():
    files = {**ROCKY, f"/lib/modules/{NEW}/modules.dep": "kernel/net/netfilter/xt_addrtype.ko.xz:\n"}
    assert kernel_companions(Server(files, NEW), "dnf", NEW) == []


def test_no_reboot_into_a_kernel_without_the_modules():
    (problem,) = plan_upgrade("always", (), Software(bare_kernel=NEW)).problems
    assert f"dnf install kernel-modules-extra-{NEW}" in str(problem)
    assert plan_upgrade("never", (), Software(bare_kernel=NEW)).problems == ()


@pytest.mark.parametrize(
    ("release", "files", "engine", "denies"),
    [
        ("6.17.8+deb13-amd64", APPARMOR, False, True),
        ("6.14.11-4-pve", {**APPARMOR, "/var/lib/dpkg/info/docker.io.list": ""}, True, True),
        ("6.12.48+deb13-cloud-amd64", APPARMOR, False, False),
        ("6.17.8+deb13-amd64", {}, False, False),
        ("6.17.8+deb13-amd64", APPARMOR, True, False),
    ],
    ids=["backports", "Proxmox", "Debian's kernel", "without AppArmor", "another Engine"],
)
def test_where_debians_engine_denies_unix_sockets(release, files, engine, denies):
    host = Server({**DEBIAN, **files})
    assert denies_sockets(host, System(distribution.read_distribution(host), "apt", engine), release) == denies


def test_the_problem_names_the_source_that_ends_it():
    system = System(distribution.read_distribution(Server(DEBIAN)), "apt", denies_sockets=True)
    assert "`engine_source: docker`" in str(source_problems(Role(), system)[0])
    assert source_problems(Role(source="docker"), system) == []


@pytest.mark.parametrize(("modules", "is_refused"), [("kernel/net/bridge/bridge.ko:", True), ("kernel/drivers/net/vxlan/vxlan.ko:", False)])
def test_no_reboot_into_an_ubuntu_kernel_without_vxlan(modules, is_refused):
    release = "5.15.0-1034-raspi"
    server = Server({"/etc/os-release": "ID=ubuntu", f"/lib/modules/{release}/modules.dep": modules}, release)
    problems = plan_upgrade("always", (), Software(without_vxlan=distribution.next_kernel_without_vxlan(server))).problems
    assert ["linux-modules-extra-raspi`" in problem.fix for problem in problems] == [True] * is_refused

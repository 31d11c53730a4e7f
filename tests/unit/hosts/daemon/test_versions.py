# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One way to write a version for each package manager and source, and what `site` and `upgrade` do with it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply_upgrade
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import read_offer as reading
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.offer import Offer, read_available, read_locked, read_offer
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.selection import PackageRequest, questions, select
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.upgrade import Software, describe, next_action, plan_upgrade
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.versions import Wanted, newest, parse_packages, with_version

NUMBERS = ("28.5.1", "28.5.10", "28.5.2", "28.50.0", "29.0.0~rc.1")
SOURCES = [
    ("apt", "5:{}-1~ubuntu.24.04~noble"),
    ("apt", "{}+dfsg1-9+b2"),
    ("apt", "{}-0ubuntu1~24.04.1"),
    ("apt", "5:{}~3-0~ubuntu-jammy"),
    ("dnf", "3:{}-1.el9"),
    ("dnf", "1:{}-1.el9"),
    ("dnf5", "{}-1.fc42"),
]
INSTALLED = {"docker-ce": ("3:28.5.1-1.el9",), "docker-ce-cli": ("1:28.5.1-1.el9",), "containerd.io": ("0:1.7.28-1.el9",)}
AVAILABLE = {
    "docker-ce": ("3:28.5.1-1.el9", "3:28.5.2-1.el9", "3:29.7.2-1.el9"),
    "docker-ce-cli": ("1:28.5.1-1.el9", "1:28.5.2-1.el9", "1:29.7.2-1.el9"),
    "containerd.io": ("1.7.28-1.el9", "1.7.29-1.el9", "2.2.3-1.el9"),
}


@pytest.mark.parametrize(("manager", "form"), SOURCES)
@pytest.mark.parametrize(
    ("requested", "chosen"),
    [("28.5", "28.5.10"), ("28.5.1", "28.5.1"), ("28", "28.50.0"), ("5:28.5.*", "28.5.10"), ("3:28.5.2", "28.5.2"), ("28.5.2*", "28.5.2")],
)
def test_a_version_means_the_same_everywhere(manager, form, requested, chosen):
    available = {"engine": [form.format(each) for each in NUMBERS]}
    assert Wanted("engine", requested).argument(manager, available) == f"engine{'=' if manager == 'apt' else '-'}{form.format(chosen)}"
    assert Wanted("engine", form.format("28.5.1")).among(available) == [form.format("28.5.1")]
    assert Wanted("engine", "29").among(available) == []


@pytest.mark.parametrize(
    ("older", "newer"),
    [("1.9-1", "1.10-1"), ("29.0.0~rc.1-1", "29.0.0-1"), ("2-9", "1:1-1"), ("1.7-9", "1.7.1-1"), ("26.1+dfsg1-9", "26.1+dfsg1-9+b2")],
)
def test_the_order_of_versions(older, newer):
    assert newest([older, newer]) == newest([newer, older]) == newer


@pytest.mark.parametrize(
    ("entries", "versions"),
    [
        ("docker-ce docker-ce-cli containerd.io docker-compose-plugin pigz", ["28", "28", "", "", ""]),
        ("docker-ce-28.5.1 docker-ce-cli=28.5.2 containerd.io-1.7* /tmp/tool-1.0-1.noarch.rpm", ["28.5.1", "28.5.2", "1.7*", ""]),
        ("our-engine our-engine-cli our-containerd", ["28", "28", ""]),
    ],
)
def test_only_the_packages_of_the_engine_get_its_version(entries, versions):
    assert [each.version for each in with_version(parse_packages(entries.split(), "dnf"), "28")] == versions


def selected(version="", scope="all", held=(), packages="", installed=INSTALLED):
    request = PackageRequest("dnf", scope, version, parse_packages(packages.split(), "dnf"))
    return select(request, installed, {name: AVAILABLE.get(name, ()) for name in questions(request, installed, held)}, held)


@pytest.mark.parametrize("version", ["28.5", "28.5*", "3:28.5.2-1.el9", "28.5.2"])
def test_under_a_pinned_engine_containerd_keeps_its_major_version(version):
    others, pinned = selected(version).commands("dnf")
    assert pinned.argv[3:] == ("docker-ce-3:28.5.2-1.el9", "docker-ce-cli-1:28.5.2-1.el9", "containerd.io-1.7.29-1.el9")
    assert "--exclude=containerd.io" in others.argv


def test_containerd_moves_without_a_pin_or_with_its_own():
    assert [command.argv for command in selected().commands("dnf")] == [("dnf", "upgrade", "--assumeyes")]
    own = selected(packages="docker-ce-28.5.1 containerd.io=2")
    assert (own.pins, own.containerd) == ({"docker-ce": "docker-ce-3:28.5.1-1.el9", "containerd.io": "containerd.io-2.2.3-1.el9"}, {})


@pytest.mark.parametrize("scope", ["all", "engine"])
def test_a_held_engine_stays_and_is_named(scope):
    held = ("docker-ce", "docker-ce-cli")
    found = selected(scope=scope, held=held)
    assert (found.kept, found.pins, found.containerd, found.problems) == (held, {}, {"containerd.io": "1.7.29-1.el9"}, ())
    assert not set(held) & set(found.only or ()) and selected("28.5.1", scope, held).kept == ()
    assert "held at 28.5.1, but the requested version is 29" in str(selected("29", scope, held).problems[0])


def test_a_version_is_never_ignored():
    assert "its repositories have 29.7.2, 28.5.2, 28.5.1" in str(selected("27").problems[0])
    assert "no package of Docker" in str(selected("25.0.8", installed={"containerd": ("1.7.0-1",)}).problems[0])
    assert selected("25.0.8", installed={"docker": ("0:25.0.8-1.amzn2023",)}).pins == {"docker": "docker-25.0.8-1.amzn2023"}


@pytest.mark.parametrize(
    ("newest_one", "unquoted", "refused"), [("29.10.0", True, True), ("29.10.0", False, False), ("29.7.2", True, False)]
)
def test_a_number_that_can_mean_two_versions_is_refused(newest_one, unquoted, refused):
    available = dict.fromkeys(("docker-ce", "docker-ce-cli"), ("29.1.3-1", f"{newest_one}-1"))
    problems = select(PackageRequest("apt", "all", "29.1", unquoted=unquoted), INSTALLED, available, ()).problems
    assert ["Put the version in quotes" in str(each) for each in problems] == [True] * refused


def test_the_plan_names_removed_packages_and_the_next_containerd():
    found = Software(Offer({"containerd.io": "2.2.3-1.el9"}, removed=("runc",)), installed=INSTALLED)
    assert describe("never", found) == "upgrade 1 package (containerd.io), remove runc, change containerd from 1.7.28 to 2.2.3"
    (warning,) = plan_upgrade("never", (), found).warnings
    assert "from 1048576 to 1024" in warning and "default-ulimits" in warning


def test_the_answers_of_the_package_managers_are_read():
    dnf = (
        "Installing:\n kernel   x86_64 5.14-2 baseos 1 M\n containerd.io  x86_64 1.7.28-1.el9 docker 4 M\n"
        "     replacing  runc.x86_64 1.0-1\n"
        "Removing:\n kernel   x86_64 5.14-0 @baseos 0\nRemoving dependent packages:\n podman-docker\n   noarch 5.4-1 @baseos 0\n\n"
    )
    assert read_offer("dnf", Finished(1, dnf, "Operation aborted.")).removed == ("kernel-5.14-0", "podman-docker", "runc")
    assert read_offer("apt", Finished(0, "Remv docker-ce [5:28.5.2-1]\nInst docker.io (29.1.3-0 noble [amd64])\n", "")).removed == (
        "docker-ce",
    )
    madison = " docker-ce | 5:28.5.1-1 | file:/r stable amd64 Packages\n docker-ce | 5:29.0.0-1 | file:/r stable Sources\n"
    assert read_available("apt", madison) == {"docker-ce": ("5:28.5.1-1",)}
    assert read_available("dnf", "runc 0:1.2-1\n\nrunc 4:1.3-1\n") == {"runc": ("1.2-1", "4:1.3-1")}
    locks = '# Added lock on a-b-c\ndocker-ce-cli-1:28.5.1-1.el9.*\n!runc-0:1.2-1.*\n[[packages]]\nname = "moby-engine"\n'
    assert read_locked(locks) == ["moby-engine", "docker-ce-cli"]


class Answering(Host):
    """Each program gives the next answer."""

    def __init__(self, *answers):
        super().__init__()
        self.answers = list(answers)

    def run(self, command):
        return self.answers.pop(0)

    def read(self, path):
        return "0.0 0.0"

    def exists(self, path):
        return False


def test_apt_runs_again_only_for_a_lock():
    host = Answering(Finished(100, "", "E: Could not get lock /var/cache/apt/archives/lock"), Finished(100, "", "E: Broken packages"))
    with pytest.raises(CommandFailed, match="Broken packages"):
        reading.run_when_free(host, Command(("apt-get",)))


@pytest.mark.parametrize(
    ("answers", "reason"),
    [
        ([Finished(0, "Reboot should not be necessary.\n", ""), Finished(0, "glibc 1\n", "")], ""),
        ([Finished(1, "updated since boot-up:\n  * systemd\n  * glibc\n", ""), Finished(0, "", "")], "glibc, systemd"),
        ([Finished(1, "", "No such command"), Finished(1, "glibc 9999999999\nsystemd 1\npackage dbus is not installed\n", "")], "glibc"),
    ],
)
def test_a_host_with_dnf_reboots_for_core_packages(answers, reason):
    assert apply_upgrade.reboot_reason(Answering(*answers), "dnf") == reason


@pytest.mark.parametrize(("started", "later"), [(5, False), (50, True)])
def test_a_firewall_that_has_started_after_docker_is_found(started, later):
    unit = "ExecMainStartTimestampMonotonic={1}\nActiveState={0}\nActiveEnterTimestampMonotonic={1}\n"
    shown = "\n".join(unit.format(*each) for each in [("active", 10), ("active", started), *[("inactive", 0)] * 3])
    assert apply_upgrade.read_firewalls(Answering(Finished(0, shown, ""))) == {"nftables": later}


def test_docker_restarts_after_its_rules_were_removed():
    assert describe("never", Software(Offer({"nftables": "1"}), firewalls=("nftables",))).endswith("restart Docker if nftables restarts")
    flushed = Software(flushed_by="the start of nftables")
    assert next_action("needed", flushed) == "restart"
    assert describe("needed", flushed) == "restart Docker, whose firewall rules the start of nftables has removed"

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""engine_users and engine_hold are steps of the plan, and an upgrade passes through the holds."""

import grp
import pwd
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply_upgrade, read_system
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan_role import role_results
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_offer import DPKG_STATUS, VERSION_LOCKS
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.role import Role, parse_role
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.upgrade import plan_upgrade
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_digests
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine
from fakes.site import report, run_of

from .test_plan_role import bare, planned, running


def steps(found: Any, checking: bool = True, **variables: Any) -> list[str]:
    return [step.description for step in planned(found, checking, **variables).steps]


def test_only_a_new_member_is_a_step_and_ansible_applies_it() -> None:
    found, users = running(users={"deploy": False, "admin": True}), ("deploy", "admin")
    assert steps(found, users=users) == ["add user deploy to the group docker"]
    assert steps(found, False, users=users) == []
    assert role_results(Role(users=users), found)["_users"] == ["deploy"]


def test_a_user_that_does_not_exist_is_refused() -> None:
    (problem,) = planned(running(), users=["deplyo"]).problems
    assert problem.item == "engine_users" and "deplyo" in problem.reason and "create the user" in problem.fix


def test_check_mode_after_tasks_of_the_user_plans_a_user_that_they_can_create() -> None:
    plan = planned(running(), users=["deploy"], _users_can_follow=True)
    (step,) = [step for step in plan.steps if step.item == "user deploy"]
    assert not plan.problems and "an earlier task creates this user" in step.impact


@pytest.mark.parametrize(("group", "is_member"), [(grp.getgrgid(pwd.getpwnam("root").pw_gid).gr_name, True), ("no-such-group", False)])
def test_the_users_are_read_also_without_the_group(monkeypatch: pytest.MonkeyPatch, group: str, is_member: bool) -> None:
    monkeypatch.setattr(read_system, "GROUP", group)
    assert read_system.read_users(["root", "no-such-user"]) == {"root": is_member}


@pytest.mark.parametrize(("hold", "step"), [(True, "hold containerd"), (False, "release the hold of docker.io")])
def test_the_holds_follow_the_variable(hold: bool, step: str) -> None:
    found = running(holds={"docker.io": True, "containerd": False})
    assert steps(found, hold=hold) == [step]
    assert role_results(Role(hold=hold), found)["_holds"]["packages"] == [step.split()[-1]]
    assert steps(running(holds={"docker.io": hold}), hold=hold) == []


def test_a_new_host_gets_the_hold_after_the_installation() -> None:
    assert steps(bare(), hold=True)[-1] == "hold the packages of Docker"


def test_an_engine_without_a_package_cannot_be_held() -> None:
    assert [problem.item for problem in planned(running(), hold=True).problems] == ["engine_hold"]


def test_a_new_version_releases_the_held_packages() -> None:
    found = running(member=True, holds={"docker.io": True})
    assert role_results(Role(hold=True, version="28.5"), found)["_install"]["held"] == ["docker.io"]


class Packages(Host):
    """A host with version 1 of Docker and of the kernel. Both are held, and the repository has version 2."""

    def __init__(self, manager: str, fails: bool = False) -> None:
        super().__init__()
        self.manager, self.fails = manager, fails
        self.versions = {"docker-ce": 1, "kernel": 1}
        self.held = set(self.versions)

    def has(self, program: str) -> bool:
        return program in (("apt-get", "dpkg-query") if self.manager == "apt" else (self.manager, "rpm"))

    def exists(self, path: str) -> bool:
        return True

    def read(self, path: str) -> str | None:
        if path == DPKG_STATUS:
            return "".join(f"Package: {name}\nStatus: hold ok installed\n\n" for name in self.held)
        return "".join(f"{name}-0:{self.versions[name]}-1.*\n" for name in self.held) if path == VERSION_LOCKS[0] else None

    def run(self, command: Command) -> Finished:
        words = command.argv
        names = [name for name in self.versions if name in words]
        lines = []
        if words[0] in ("dpkg-query", "rpm"):
            form = "installed {} {}-1" if self.manager == "apt" else "installed {} (none) {} 1"
            lines = [form.format(name, self.versions[name]) for name in names]
        elif "madison" in words or "repoquery" in words:
            lines = [f"{name} | 2-1 | url Packages" if self.manager == "apt" else f"{name} 0:2-1" for name in names]
        elif "showhold" in words:
            lines = sorted(self.held)
        elif {"hold", "add"} & set(words):
            self.held.update(names)
        elif {"unhold", "delete"} & set(words):
            self.held.difference_update(names)
        elif "--simulate" in words:
            copies = [Path(word.partition("status=")[2]).read_text() for word in words if "State::status=" in word]
            lines = [f"Inst {name} [1-1] (2-1 url)" for name in self.versions if f"{name}\nStatus: install ok" in "".join(copies)]
        elif "--assumeno" not in words:
            self.versions.update(dict.fromkeys(() if self.fails else self.versions.keys() - self.held, 2))
            return Finished(int(self.fails), "", "")
        return Finished(0, "".join(f"{line}\n" for line in lines), "")


def upgrade(host: Packages, monkeypatch: pytest.MonkeyPatch, **options: Any) -> list[str]:
    """Apply the plan for the packages, and return the packages in it."""
    monkeypatch.setattr(apply_upgrade, "Host", lambda _seconds: host)
    params = {"package_timeout": 1, "reboot": "never", "plan_only": False, "engine_version": "", "engine_packages": [], **options}
    work = apply_upgrade.UpgradeWork(SimpleNamespace(params=params, check_mode=False), lambda _host: set())
    found = work._read_packages()
    plan = plan_upgrade("never", work._commands, found)
    assert plan.problems == ()
    for step in plan.steps:
        work.apply(step)
    return list(found.offer.packages)


@pytest.mark.parametrize("manager", ["apt", "dnf", "dnf5"])
@pytest.mark.parametrize(("scope", "version"), [("all", ""), ("engine", ""), ("all", "2")])
def test_an_upgrade_changes_only_the_held_engine_and_leaves_it_held(monkeypatch, manager: str, scope: str, version: str) -> None:
    host = Packages(manager)
    assert upgrade(host, monkeypatch, scope=scope, engine_version=version, engine_hold=True) == ["docker-ce"]
    assert (host.versions, host.held) == ({"docker-ce": 2, "kernel": 1}, {"docker-ce", "kernel"})


@pytest.mark.parametrize("manager", ["apt", "dnf"])
def test_a_failed_upgrade_leaves_the_engine_held(monkeypatch: pytest.MonkeyPatch, manager: str) -> None:
    host = Packages(manager, fails=True)
    with pytest.raises(CommandFailed):
        upgrade(host, monkeypatch, scope="all", engine_hold=True)
    assert host.held == {"docker-ce", "kernel"}


@pytest.mark.parametrize("manager", ["apt", "dnf"])
def test_without_the_variable_a_hold_is_that_of_the_administrator(monkeypatch: pytest.MonkeyPatch, manager: str) -> None:
    assert upgrade(Packages(manager), monkeypatch, scope="all", engine_hold=False) == []


@pytest.mark.parametrize(("checks", "has_own_plays", "can_follow"), [(True, True, True), (False, True, False), (True, False, False)])
def test_only_a_check_of_an_own_playbook_can_lack_a_user(checks: bool, has_own_plays: bool, can_follow: bool) -> None:
    variables = {"engine_users": ["deploy"], "ansible_check_mode": checks, "live_manager_info": report(1, "manager")}
    run = run_of({"m1": variables}, check_mode=True, has_own_plays=lambda: has_own_plays)
    assert parse_role(configure_engine(run)["_role"]).users_can_follow is can_follow


def test_a_plan_from_check_mode_approves_the_real_run_of_an_own_playbook(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_digests, "_read_key", lambda _engine: b"key")
    plan = planned(running(users={"deploy": False}), users=["deploy"])

    def digests(is_check: bool) -> list[dict[str, Any]]:
        variables = {"engine_users": ["deploy"], "ansible_check_mode": is_check, "live_manager_info": report(1, "manager")}
        options = configure_engine(run_of({"m1": variables}, planning=True, has_own_plays=lambda: True))
        work: Any = SimpleNamespace(show=lambda _state: {})
        return read_digests.step_digests("daemon_config", options, work, plan, None)

    assert digests(True) == digests(False) != []

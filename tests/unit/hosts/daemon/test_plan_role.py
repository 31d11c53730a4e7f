# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role engine installs and refuses on each distribution, and when it starts Docker."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.distribution import parse_distribution
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.config_file import DEFAULT_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.installation import Python, System, relevant_packages
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.offer import Offer
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan_role import plan_role, role_results
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.role import VARIABLES, Role, parse_role

RELEASES = {
    "debian12": ("apt", 'NAME="Debian GNU/Linux"\nID=debian\nVERSION_ID="12"\nVERSION_CODENAME=bookworm'),
    "debian13": ("apt", 'NAME="Debian GNU/Linux"\nID=debian\nVERSION_ID="13"\nVERSION_CODENAME=trixie'),
    "sid": ("apt", "ID=debian\nVERSION_CODENAME=forky"),
    "ubuntu": ("apt", 'ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"'),
    "fedora": ("dnf5", "ID=fedora\nVERSION_ID=42"),
    "rhel": ("dnf", 'ID="rhel"\nID_LIKE="fedora"\nVERSION_ID="9.6"'),
    "rocky": ("dnf", 'ID="rocky"\nID_LIKE="rhel centos fedora"\nVERSION_ID="10.0"'),
    "alma": ("dnf", 'ID="almalinux"\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.6"'),
    "mint": ("apt", 'NAME="Linux Mint"\nID=linuxmint\nID_LIKE="ubuntu debian"'),
    "amazon": ("dnf", 'NAME="Amazon Linux"\nID="amzn"\nID_LIKE="fedora"\nVERSION_ID="2023"'),
    "arch": ("", 'NAME="Arch Linux"\nID=arch'),
}
READY = Python(libraries={"docker": "7.1.0", "pyroute2": "0.7.7", "packaging": "25.0"})
BROKEN = Python(libraries={**READY.libraries, "docker": "5.0.3"}, error="Not supported URL scheme http+docker")
LIBRARIES = ["python3-docker", "python3-pyroute2"]
OF_DOCKER = ["docker-ce", "docker-ce-cli", "containerd.io"]


def bare(name: str = "debian13", **values: Any) -> Daemon:
    manager, release = RELEASES[name]
    return Daemon(installed=False, system=System(parse_distribution(release), manager, **values))


def running(name: str = "debian13", member: bool = False, **values: Any) -> Daemon:
    has = {"engine": True, "cli": True, "python": READY, "packages": {"docker.io": ("26.1.5",)}, **values}
    return replace(bare(name, **has), installed=True, running=True, enabled=True, member=member)


def planned(found: Daemon, checking: bool = True, settings: dict[str, Any] | None = None, **variables: Any) -> Plan[Daemon]:
    return plan_role(parse_role(variables, variables.get("installed")), RequestedDaemon(DEFAULT_FILE, settings or {}), found, checking)


def install(found: Daemon, **variables: Any) -> dict[str, Any]:
    assert planned(found, **variables).problems == ()
    work: dict[str, Any] = role_results(parse_role(variables), found)["_install"]
    return work


def test_the_defaults_are_those_of_the_role() -> None:
    defaults = yaml.safe_load((Path(__file__).resolve().parents[4] / "roles/engine/defaults/main.yml").read_text())
    assert parse_role({name: defaults.get(f"engine_{name}") for name in VARIABLES}) == Role()


@pytest.mark.parametrize(
    ("name", "engine"),
    [
        ("debian12", ["docker.io"]),
        ("debian13", ["docker.io", "docker-cli"]),
        ("sid", ["docker.io", "docker-cli"]),
        ("ubuntu", ["docker.io"]),
        ("fedora", ["moby-engine"]),
    ],
)
def test_a_distribution_with_docker_uses_its_own_packages(name: str, engine: list[str]) -> None:
    work = install(bare(name))
    assert (work["packages"], work["repository"], work["venv"]) == ([*LIBRARIES, *engine], "", False)
    assert [step.description for step in planned(bare(name)).steps] == [f"install {', '.join(work['packages'])}"]


@pytest.mark.parametrize(("name", "folder"), [("rhel", "rhel"), ("rocky", "centos"), ("alma", "centos")])
def test_rhel_and_its_relatives_need_no_variable(name: str, folder: str) -> None:
    work = install(bare(name, companions=("kernel-modules-extra-6.12",)))
    assert work["packages"] == ["python3-pip", "python3-packaging", "kernel-modules-extra-6.12", *OF_DOCKER]
    assert (work["repository"], work["venv"]) == (f"https://download.docker.com/linux/{folder}", True)


@pytest.mark.parametrize("name", RELEASES)
def test_any_installed_engine_stays_without_a_question_to_the_package_manager(name: str) -> None:
    found = running(name, packages={})
    assert (planned(found).steps, install(found), relevant_packages(Role(), found.system)) == ((), {}, ())


def test_a_member_gets_the_command_docker_without_a_restart() -> None:
    found = running(member=True, cli=False)
    assert install(found)["packages"] == ["docker-cli"] and install(found, version="26.*")["packages"] == ["docker-cli=26.*"]
    assert role_results(Role(version="26.*"), found)["_restart_reason"] == ""
    assert install(running(cli=False, packages={})) == {}, "the Engine is not from docker.io"


def test_the_engine_of_a_member_is_upgraded_at_its_restart() -> None:
    found = running("fedora", member=True, packages={"moby-engine": ("27.5",), "containerd": ("2",)}, bindings=("python3-libdnf5",))
    role = {"source": "docker", "version": "3:28.5.1"}
    work = install(found, **role)
    assert work["upgrade"] == ["docker-ce-28.5.1", "docker-ce-cli-28.5.1", "containerd.io"] and work["replace"]
    assert work["packages"] == work["prerequisites"] == ["python3-libdnf5"]
    assert planned(found, **role).steps[-1].impact == "removes moby-engine, containerd"
    assert role_results(parse_role(role), found)["_restart_reason"] == f"the packages {' '.join(work['upgrade'])}"
    assert role_results(parse_role(role, "up_to_date"), found)["_restart_reason"] == ""


CE = {"docker-ce": ("5:28.5.2-1",), "docker-ce-cli": ("5:28.5.2-1",), "containerd.io": ("1.7.28-1",)}


@pytest.mark.parametrize("name", ["ubuntu", "mint"])
def test_a_version_applies_to_the_installed_engine(name: str) -> None:
    available = dict.fromkeys(("docker-ce", "docker-ce-cli"), ("5:29.1.3-1", "5:29.2.1-1"))
    found = running(name, member=True, packages=CE, available=available, has_source=True)
    assert install(found, version="28.5") == install(found, version="5:28.5.*") == {}
    assert install(found, version="29.*")["upgrade"] == ["docker-ce=5:29.2.1-1", "docker-ce-cli=5:29.2.1-1"]
    assert install(running(name, packages={"moby-engine": ("27.5.1-1",)}), version="28")["packages"] == ["moby-engine=28"]


@pytest.mark.parametrize(
    ("offer", "source", "impact"),
    [
        (Offer({"docker.io": "29.1.3"}, removed=("docker-ce", "docker-ce-cli")), "distribution", "removes docker-ce, docker-ce-cli"),
        (Offer(removed=("docker-buildx", "docker.io")), "docker", "removes docker.io, and can remove docker-buildx"),
    ],
)
def test_the_plan_names_each_removed_package(offer: Offer, source: str, impact: str) -> None:
    found = running("ubuntu", member=True, offer=offer, **({"packages": CE} if source == "distribution" else {}))
    assert planned(found, source=source, version="29.7").steps[-1].impact == impact


def test_packages_of_docker_bring_its_repository() -> None:
    work = install(bare("rocky"), packages=["docker-ce", "docker-compose-plugin"], version="28.5")
    assert work["packages"][-2:] == ["docker-ce-28.5", "docker-compose-plugin"] and work["repository"]
    assert install(running("rocky", packages={"docker-ce": ("28.5.1", "3:28.5.1-1.el9")}), packages=["docker-ce-28.5.1"]) == {}


def test_amazon_linux_gets_its_own_package_and_a_virtual_environment() -> None:
    work = install(bare("amazon"))
    assert (work["packages"], work["venv"]) == (["python3-pip", "python3-packaging", "docker"], True)


@pytest.mark.parametrize(
    "python", [BROKEN, Python(libraries={"docker": "4.1.0"}), Python("/usr/bin/python3.14", "python3.14", packaged=False)]
)
def test_a_python_that_packages_cannot_help_gets_a_virtual_environment(python: Python) -> None:
    work = install(running(python=python))
    assert work["venv"] and work["packages"][0] == f"{python.name}-venv"


@pytest.mark.parametrize("choice", ["auto", "venv"])
def test_a_virtual_environment_does_not_keep_an_sdk_that_cannot_connect(choice: str) -> None:
    found = running(python=replace(BROKEN, venv=True))
    assert install(found, python=choice)["more_requirements"] == ["docker>=7.1"]
    assert "docker>=7.1" in planned(found, python=choice).steps[-1].description


def test_the_path_of_another_virtual_environment_is_recorded_once() -> None:
    plan = planned(running(python=replace(READY, venv=True)), False, venv="/srv/venv")
    assert [step.description for step in plan.steps] == ["use the libraries in /srv/venv for all playbooks"]
    assert planned(plan.after, False, venv="/srv/venv").steps == ()


@pytest.mark.parametrize(
    ("found", "variables", "message"),
    [
        (bare(), {"source": "present"}, "this host has no Docker Engine"),
        (running(), {"source": "present", "version": 28.5}, "the version is 28.5, but engine_source is present"),
        (bare(snaps=("/snap/docker/current",)), {}, "snap remove docker"),
        (bare(snaps=("/snap/docker/current",)), {"source": "docker"}, "Docker is on this host as a snap"),
        (bare("rocky"), {"source": "distribution"}, "has no package of the Docker Engine"),
        (bare("mint"), {}, "Linux Mint has no package of the Docker Engine that the role knows. Set engine_packages."),
        (bare(available={"docker.io": ("26.1.5+dfsg1-9",)}), {"version": "28.5"}, "docker.io=28.5: this host cannot install"),
        (
            bare(
                "rocky", companions=("kernel-modules-extra-6.12.0-1.el10.x86_64",), available={"kernel-modules-extra": ("6.12.0-2.el10",)}
            ),
            {},
            "Run `dnf upgrade 'kernel*'` on this host, reboot it",
        ),
        (bare("mint"), {"source": "docker"}, "Docker has no repository for Linux Mint"),
        (bare("arch"), {"packages": "docker"}, "neither apt nor dnf, so the role cannot install docker"),
        (bare(), {"python": "present"}, "/usr/bin/python3 does not have docker 5.0 or newer and pyroute2"),
        (running(python=BROKEN), {"python": "packages"}, "Docker SDK 5.0.3 of /usr/bin/python3 does not work"),
        (running(python=Python()), {"installed": "done"}, "does not have docker 5.0"),
        (bare(python=READY), {"installed": "done", "packages": ["vim"]}, "contain no Docker Engine"),
    ],
)
@pytest.mark.parametrize("checking", [True, False])
def test_refusals(found: Daemon, variables: dict[str, Any], message: str, checking: bool) -> None:
    (problem,) = planned(found, checking, **variables).problems
    assert message in str(problem)


def test_a_real_run_changes_nothing_before_the_installation() -> None:
    assert planned(bare(), False, {"debug": True}).steps == ()
    assert "live-restore" in str(planned(bare(), False, {"live-restore": True}).problems[0])


@pytest.mark.parametrize(
    ("member", "restart", "actions", "reason", "warned"),
    [
        (False, "drained", ["write", "restart"], "", False),
        (True, "drained", ["write"], "log-driver", False),
        (False, "never", ["write"], "", True),
        (True, "never", ["write"], "", True),
    ],
)
def test_the_module_restarts_only_an_engine_outside_a_swarm(
    member: bool, restart: str, actions: list[str], reason: str, warned: bool
) -> None:
    plan = planned(running(member=member), False, {"log-driver": "local"}, restart=restart)
    assert [step.action for step in plan.steps] == actions
    assert role_results(Role(restart=restart), plan.after)["_restart_reason"] == reason
    assert any("Docker must restart for log-driver" in warning for warning in plan.warnings) == warned
    assert planned(plan.after, False, {"log-driver": "local"}, restart=restart).steps == ()


def test_a_stopped_engine_is_started_now_and_at_boot() -> None:
    plan = planned(replace(running(member=True), running=False, enabled=False, disabled=True), False)
    assert [step.description for step in plan.steps] == ["start Docker at boot", "start the Engine"]
    assert planned(plan.after, False).steps == ()


@pytest.mark.parametrize(("source", "is_refused"), [("auto", True), ("distribution", False), ("docker", False)])
def test_an_engine_that_denies_unix_sockets_is_installed_only_on_request(source: str, is_refused: bool) -> None:
    assert bool(planned(bare(denies_sockets=True), source=source).problems) == is_refused
    assert not planned(running(denies_sockets=True)).problems

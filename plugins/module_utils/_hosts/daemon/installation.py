# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the role `engine` must install on a host: the repository, the packages and the virtual environment."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.distribution import Distribution
from ..._base.core.plan import Problem
from .offer import Offer
from .packages import Versions, missing_libraries, missing_packages
from .role import Role
from .versions import WITH_ENGINE, Wanted, engines, parse_packages, unavailable, with_version

OF_DISTRIBUTION = {"debian": "docker.io", "ubuntu": "docker.io", "fedora": "moby-engine", "amzn": "docker"}
DEBIAN_CLI = "docker-cli"
"""Since Debian 13, docker.io only recommends the command docker."""
OF_DOCKER = ("docker-ce", "docker-ce-cli", "containerd.io")
ONLY_AT_DOCKER = re.compile(r"docker-ce|containerd\.io|docker-\w+-plugin")
DOCKER_FOLDERS = {name: name for name in ("debian", "ubuntu", "fedora", "rhel", "centos")} | dict.fromkeys(
    ("rocky", "almalinux", "ol"), "centos"
)
"""The directories in Docker's repository."""
REPLACED = ("docker.io", "moby-engine", DEBIAN_CLI, "containerd", "runc", "podman-docker")
"""The packages that conflict with those of Docker's repository."""
LIBRARY_PACKAGES = ("python3-docker", "python3-pyroute2")
WORKING_SDK = "docker>=7.1"
"""The first Docker SDK that works with requests 2.32 and urllib3 2."""


@dataclass(frozen=True)
class Python:
    """The Python that runs the module.

    `libraries` are the versions of those that it finds, `error` is why its Docker SDK cannot connect. `packaged`: it gets its libraries
    only from packages of the distribution. `name` begins the names of its packages. `venv`: the virtual environment exists.
    """

    path: str = "/usr/bin/python3"
    name: str = "python3"
    libraries: Mapping[str, str] = field(default_factory=dict)
    error: str = ""
    packaged: bool = True
    venv: bool = False

    @property
    def ready(self) -> bool:
        """Return whether the modules of this collection can run."""
        return not self.error and not missing_libraries(self.libraries)


@dataclass(frozen=True)
class System:
    """The software of a host. `manager` is apt, dnf, dnf5 or "". `engine` and `cli` say whether dockerd and docker exist.

    `packages` are the installed ones of `relevant_packages`. `bindings` is the missing package that Ansible needs for the package manager.
    `companions` are missing packages that Docker needs but does not depend on. `has_source`: the host has its own source for docker-ce.
    `available` are the versions in the repositories, and `offer` is what the installation would do, as far as they were asked.
    """

    distribution: Distribution = field(default_factory=Distribution)
    manager: str = ""
    engine: bool = False
    cli: bool = False
    python: Python = field(default_factory=Python)
    packages: Versions = field(default_factory=dict)
    bindings: tuple[str, ...] = ()
    companions: tuple[str, ...] = ()
    snaps: tuple[str, ...] = ()
    has_source: bool = False
    available: Versions = field(default_factory=dict)
    offer: Offer = field(default_factory=Offer)
    denies_sockets: bool = False
    """Whether containers of the distribution's Engine cannot use Unix sockets with this kernel."""
    candidate: str = ""
    """The version of the distribution's Engine, if a host without Docker could get it."""
    holds: Mapping[str, bool] = field(default_factory=dict)
    """Whether each installed package of the Engine is held. Read only if engine_hold is set."""
    users: Mapping[str, bool] = field(default_factory=dict)
    """Whether each of engine_users is in the group docker. One that does not exist is left out."""

    @property
    def held(self) -> list[str]:
        return [name for name, is_held in self.holds.items() if is_held]


@dataclass(frozen=True)
class Installation:
    """The work for the package manager and for pip.

    The role installs `packages` at once, and `upgrade` after it has drained the node. `engine` says whether `packages` contain the
    Engine. `replaces` are the packages that must go for Docker's. `repository` is the URL of Docker's repository, if the role needs it.
    `requirements` are for pip. `wanted` are the packages for the Engine, with their versions as the user has written them.
    """

    packages: tuple[str, ...] = ()
    upgrade: tuple[str, ...] = ()
    engine: bool = False
    replaces: tuple[str, ...] = ()
    repository: str = ""
    requirements: tuple[str, ...] = ()
    problems: tuple[Problem, ...] = ()
    wanted: tuple[Wanted, ...] = ()


def source_of(role: Role, system: System) -> str:
    """Return where Docker comes from.

    With auto, it is Docker's repository if its packages are requested or installed, or are the only ones.
    """
    if role.source != "auto":
        return role.source
    if role.packages:
        names = {package.name for package in parse_packages(role.packages, system.manager)}
        return "docker" if any(map(ONLY_AT_DOCKER.match, names)) and names.isdisjoint(OF_DISTRIBUTION.values()) else "distribution"
    without_package = system.distribution.id in DOCKER_FOLDERS and system.distribution.id not in OF_DISTRIBUTION
    engine = installed_engine(system)
    return "docker" if engine == OF_DOCKER[0] or (without_package and not engine) else "distribution"


def source_problems(role: Role, system: System) -> list[Problem]:
    """Return a problem if the host keeps or gets an Engine that does not work with its kernel."""
    gets_other_engine = source_of(role, system) == "docker" and role.source != "present"
    if not system.denies_sockets or gets_other_engine:
        return []
    reason = "with this kernel, the AppArmor profile of Debian's docker.io denies Unix sockets in containers"
    fix = "set `engine_source: docker`: Docker 29.4.3 has corrected the profile"
    return [Problem("engine_source", f"{reason}, so PostgreSQL and other programs do not start", fix)]


def installed_engine(system: System) -> str:
    """Return the installed package with dockerd, "" if there is none that the role knows."""
    return next((name for name in engines(system.manager) if name in system.packages), "")


def repository_url(role: Role, distribution: Distribution) -> str:
    """Return the URL of Docker's repository for a distribution, "" if there is none."""
    folder = DOCKER_FOLDERS.get(distribution.id)
    return role.repository_url or (f"https://download.docker.com/linux/{folder}" if folder else "")


def relevant_packages(role: Role, system: System) -> tuple[str, ...]:
    """Return the packages that the plan asks about. None on most hosts that have everything, which saves a run of the package manager."""
    if system.engine and system.cli and system.python.ready and role.python != "venv" and not _asks_for_packages(role):
        return ()
    others = (*engines(system.manager), *WITH_ENGINE, *OF_DOCKER, *REPLACED, *LIBRARY_PACKAGES, *role.python_packages)
    entries = (*_engine_packages(role, system), *others, *_venv_packages(role, system))
    return tuple(dict.fromkeys(package.name for package in parse_packages(entries, system.manager)))


def plan_installation(role: Role, system: System, member: bool) -> Installation:
    """Return what is missing. The Engine of a `member` of a swarm is upgraded later, since that restarts it."""
    engine, python = _plan_engine(role, system, member), _plan_python(role, system)
    packages = (*python.packages, *engine.packages)
    problems = (*engine.problems, *python.problems)
    if (packages or engine.upgrade) and not system.manager:
        reason = f"this host has neither apt nor dnf, so the role cannot install {', '.join((*packages, *engine.upgrade))}"
        problems += (Problem("engine_source", reason, "install them yourself, and set engine_source: present"),)
    if packages or engine.upgrade:
        packages = (*system.bindings, *packages)
    return replace(engine, packages=packages, requirements=python.requirements, problems=problems)


def _asks_for_packages(role: Role) -> bool:
    """Return whether only certain packages will do. Otherwise, any installed Engine stays."""
    return role.source != "present" and bool(role.version or role.packages or role.source == "docker")


def _engine_packages(role: Role, system: System) -> tuple[str, ...]:
    found, engine = system.distribution, installed_engine(system)
    if role.packages or source_of(role, system) == "docker":
        return role.packages or OF_DOCKER
    if role.source == "auto" and engine and engine != OF_DISTRIBUTION.get(found.id):
        return (engine, *(name for name in WITH_ENGINE if name in system.packages))
    cli = (DEBIAN_CLI,) if found.id == "debian" and not 0 < found.major < 13 else ()
    return (OF_DISTRIBUTION[found.id], *cli) if found.id in OF_DISTRIBUTION else ()


def _arguments(wanted: Sequence[Wanted], system: System) -> tuple[str, ...]:
    return tuple(package.argument(system.manager, system.available) for package in wanted)


def _plan_engine(role: Role, system: System, member: bool) -> Installation:
    if role.source == "present":
        return Installation(problems=_refuse_present(role, system))
    wanted = with_version(parse_packages(_engine_packages(role, system), system.manager), role.version)
    names = [package.name for package in wanted]
    # the command docker can be added while the Engine runs
    cli = tuple(package for package in wanted if package.name == DEBIAN_CLI and not role.packages)
    missing = [package for package in wanted if package not in cli and not package.among(system.packages)]
    if system.engine and not (_asks_for_packages(role) and (not names or missing)):
        cli = cli if "docker.io" in system.packages and not system.cli else ()
        return Installation(_arguments(cli, system), wanted=cli)
    from_docker = source_of(role, system) == "docker"
    later = member and system.engine
    companions = [] if later else parse_packages(system.companions, system.manager)
    # apt and dnf would upgrade an installed containerd, which has no requested version
    needed = [package for package in wanted if package.version or package.name not in system.packages] if system.engine else wanted
    packages = _arguments(needed, system)
    replaces = tuple(name for name in REPLACED if from_docker and name in system.packages and name not in names)
    repository = repository_url(role, system.distribution) if from_docker else ""
    problems = _refuse_source(role, system, names, from_docker)
    if not problems:
        problems = (*unavailable(needed, system.available, system.packages), *_refuse_kernel(companions, system))
    install_now = () if later else (*system.companions, *packages)
    upgrade_later = packages if later and not role.up_to_date else ()
    return Installation(
        packages=install_now,
        upgrade=upgrade_later,
        engine=not later,
        replaces=replaces,
        repository=repository,
        problems=problems,
        wanted=(*companions, *needed),
    )


def _refuse_kernel(companions: Sequence[Wanted], system: System) -> tuple[Problem, ...]:
    """Return a problem if the kernel's modules cannot be installed.

    The repositories of a new minor release lack the kernel of an older image.
    """
    reason = "Docker needs these modules for the running kernel, but the repositories have them only for other kernels"
    fix = "run `dnf upgrade 'kernel*'` on this host, reboot it, and run again"
    return tuple(Problem(problem.item, reason, fix) for problem in unavailable(companions, system.available, {}))


def _refuse_present(role: Role, system: System) -> tuple[Problem, ...]:
    problems = []
    if role.version:
        reason = f"the version is {role.version}, but engine_source is present, so the role installs no packages"
        problems.append(Problem("engine_version", reason, "remove engine_version, or set another engine_source"))
    if not system.engine:
        reason = "the value is present, but this host has no Docker Engine (dockerd)"
        problems.append(Problem("engine_source", reason, "install Docker, or remove engine_source"))
    return tuple(problems)


def _refuse_source(role: Role, system: System, names: Sequence[str], from_docker: bool) -> tuple[Problem, ...]:
    name = system.distribution.name
    if system.snaps:
        reason = "Docker is on this host as a snap. A Docker package cannot run next to it, since both use the same socket and interfaces"
        fix = "save the data of your containers and volumes, run `snap remove docker`, which deletes them and the images, and run again"
        return (Problem(system.snaps[0], reason, fix),)
    if not names:
        other = "engine_source: docker for Docker's repository, or set " if repository_url(role, system.distribution) else ""
        fix = f"set {other}engine_packages. If you install Docker yourself, set engine_source: present"
        return (Problem("engine_source", f"{name} has no package of the Docker Engine that the role knows", fix),)
    if from_docker and not repository_url(role, system.distribution) and not system.has_source:
        fix = "set engine_repository_url and engine_repository_release to a compatible repository, or set engine_source: present"
        return (Problem("engine_source", f"Docker has no repository for {name}", fix),)
    return ()


def _venv_packages(role: Role, system: System) -> tuple[str, ...]:
    """Return the packages that create a virtual environment.

    The module ansible.builtin.pip also needs the library packaging, or setuptools.
    """
    name = system.python.name
    if role.python_packages or not system.manager:
        return role.python_packages
    packaging = ("python3-packaging",) if name == "python3" and "packaging" not in system.python.libraries else ()
    return (f"{name}-venv" if system.manager == "apt" else f"{name}-pip", *packaging)


def _plan_python(role: Role, system: System) -> Installation:
    python = system.python
    if role.python == "venv" or (role.python == "auto" and not python.ready and not _packages_help(role, system)):
        packages = () if python.venv and python.ready else missing_packages(_venv_packages(role, system), system.packages)
        requirements = tuple(role.python_requirements)
        if python.error:
            # pip would accept the SDK of the system, which the virtual environment also sees
            requirements += (WORKING_SDK,)
        return Installation(packages, requirements=requirements)
    if python.ready:
        return Installation()
    if role.python == "present" or python.error:
        return Installation(problems=refuse_python(role, python))
    return Installation(role.python_packages or LIBRARY_PACKAGES)


def _packages_help(role: Role, system: System) -> bool:
    """Return whether packages would give this Python working libraries. RHEL and Amazon Linux have none, and a broken SDK would stay."""
    python = system.python
    unusable = python.error or ("docker" in python.libraries and missing_libraries({**python.libraries, "pyroute2": ""}))
    available = system.manager and python.packaged and not system.distribution.enterprise and system.distribution.id != "amzn"
    return bool(role.python_packages or available) and not unusable and not python.venv


def refuse_python(role: Role, python: Python) -> tuple[Problem, ...]:
    """Return the problem of a Python without working libraries."""
    if python.ready:
        return ()
    reason = f"{python.path} does not have {' and '.join(missing_libraries(python.libraries))}"
    if python.error:
        reason = f"the Docker SDK {python.libraries['docker']} of {python.path} does not work with its other libraries ({python.error})"
    fix = "install the libraries for this Python, set ansible_python_interpreter to another Python, or set engine_python: auto"
    if python.venv:
        fix = f"delete {role.venv}, check engine_python_requirements, and run again with engine_python: auto"
    elif role.python == "auto":
        fix = "set engine_python: venv"
    return (Problem("engine_python", reason, fix),)

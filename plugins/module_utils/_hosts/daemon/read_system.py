# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the software of a host for the role `engine`."""

from __future__ import annotations

import grp
import os
import pwd
import re
import sys
import tempfile
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from glob import glob
from typing import TYPE_CHECKING, TypeVar

from ..._base.core.distribution import enterprise_modules_package
from ..._base.core.errors import CommandFailed
from ..._base.core.venv import use_venv
from ..._base.system.distribution import (
    has_apparmor,
    lacks_apparmor_parser,
    lacks_extra_modules,
    next_kernel_without_modules,
    read_distribution,
    release_numbers,
)
from ..._base.system.host import Host
from ..._base.system.packages import installed, libraries
from .holds import holdable
from .installation import (
    OF_DISTRIBUTION,
    OF_DOCKER,
    ONLY_AT_DOCKER,
    REPLACED,
    Python,
    System,
    plan_installation,
    relevant_packages,
    repository_url,
    source_of,
)
from .offer import Offer, install, removal
from .packages import LIBRARIES
from .role import GROUP, Role
from .versions import parse_packages, unavailable

if TYPE_CHECKING:
    from .read_offer import Lists

Answer = TypeVar("Answer")

SNAPS = ("/snap/docker/current", "/var/lib/snapd/snap/docker/current")
"""On Ubuntu and on other distributions. The dockerd of a snap is not in the PATH."""
BINDINGS = {"apt": ("python3-apt",), "dnf5": ("python3-libdnf5",)}
OWN_SOURCE = "/etc/apt/sources.list.d/docker.sources"
OWN_REPOSITORY = "/etc/yum.repos.d/docker-ce.repo"
OWN_DESCRIPTION = "Packages of the Docker Engine from Docker"
"""The name that roles/engine/tasks/repository.yml gives to the repository."""


def package_manager(host: Host) -> str:
    """Return apt, dnf5, dnf or ""."""
    return "apt" if host.has("apt-get") and host.exists("/etc/debian_version") else next(filter(host.has, ("dnf5", "dnf")), "")


def read_system(host: Host, role: Role) -> System:
    """Return the distribution, and what it has of Docker and of the Python libraries."""
    manager = package_manager(host)
    system = System(read_distribution(host), manager, host.has("dockerd"), host.has("docker"), read_python(role))
    system = replace(system, denies_sockets=denies_sockets(host, system, os.uname().release))
    system = replace(system, holds=read_holds(host, role, manager), users=read_users(role.users))
    names = relevant_packages(role, system)
    if not names:
        return system
    bindings = BINDINGS.get(manager, ())
    certificates = ("ca-certificates",) if manager == "apt" else ()
    packages = installed(host, (*names, *bindings, *certificates))
    companions = [name for name in certificates if name not in packages]
    companions += kernel_companions(host, manager, os.uname().release)
    return replace(
        system,
        packages=packages,
        bindings=tuple(name for name in bindings if name not in packages),
        companions=tuple(companions),
        snaps=tuple(path for path in SNAPS if host.exists(path)),
        has_source=_has_source(host, repository_url(role, system.distribution)),
    )


def read_holds(host: Host, role: Role, manager: str) -> dict[str, bool]:
    """Return whether each installed package of the Engine is held."""
    if role.hold is None or not manager:
        return {}
    from .read_offer import read_held

    held = read_held(host, manager)
    return {name: name in held for name in installed(host, holdable(manager, parse_packages(role.packages, manager)))}


def read_users(names: Sequence[str]) -> dict[str, bool]:
    """Return whether each user that exists is in the group docker."""
    users = {}
    for name in names:
        with suppress(KeyError):
            primary = pwd.getpwnam(name).pw_gid
            users[name] = False
            users[name] = grp.getgrnam(GROUP).gr_gid in os.getgrouplist(name, primary)
    return users


def kernel_companions(host: Host, manager: str, running: str) -> list[str]:
    """Return the missing packages with which Docker uses the running kernel, and the one that boots next."""
    if manager == "apt":
        return ["apparmor"] if lacks_apparmor_parser(host) else []
    releases = (running if lacks_extra_modules(host, running) else "", next_kernel_without_modules(host))
    return [enterprise_modules_package(release) for release in dict.fromkeys(releases) if release]


def denies_sockets(host: Host, system: System, release: str) -> bool:
    """Return whether the AppArmor profile of Debian's docker.io denies Unix sockets on this host (containerd/containerd#12726).

    The profile declares no ABI. That matters with the parser of Debian 13, and a kernel that mediates these sockets.
    """
    if (system.distribution.id, system.distribution.major) != ("debian", 13):
        return False
    mediates = release_numbers(release) >= [6, 17] or release.endswith("-pve")
    has_other_engine = system.engine and not host.exists("/var/lib/dpkg/info/docker.io.list")
    return mediates and has_apparmor(host) and not has_other_engine


def read_repositories(host: Host, role: Role, system: System, member: bool, checking: bool) -> System:
    """Return the system with the answers of the package manager, if something is missing and its version or a removal depends on them."""
    wanted = plan_installation(role, system, member).wanted
    conflicts = system.engine or any(name in system.packages for name in REPLACED + OF_DOCKER)
    needs_answers = conflicts or role.packages or any(package.version for package in wanted)
    if not wanted or not system.manager or system.snaps or not (needs_answers or _has_users_repository(host, system)):
        return system
    return _ask(host, role, system, checking, lambda lists: _with_answers(host, lists, role, system, member))


def read_candidate(host: Host, role: Role, system: System, checking: bool) -> System:
    """Return the system with the version of the Engine that a new host would get from its distribution."""
    package = OF_DISTRIBUTION.get(system.distribution.id)
    is_chosen = source_of(role, system) == "distribution" and not role.packages
    if system.engine or not (is_chosen and package and system.manager):
        return system
    command = install(system.manager, [package])
    offer = _ask(host, role, system, checking, lambda lists: lists.ask([command]))
    return replace(system, candidate=offer.engine_version)


def _ask(host: Host, role: Role, system: System, checking: bool, question: Callable[[Lists], Answer]) -> Answer:
    from .read_offer import open_lists

    # if a repository does not answer, the lists that the host has can be enough
    with suppress(CommandFailed), open_lists(host, system.manager, checking, system.held) as lists:
        if not role.installed:
            lists.update()
        return question(lists)
    with open_lists(host, system.manager, released=system.held) as lists:
        return question(lists)


def _with_answers(host: Host, lists: Lists, role: Role, system: System, member: bool) -> System:
    installation = plan_installation(role, system, member)
    available = lists.available([package.name for package in installation.wanted])
    # the user has chosen Docker's packages, and can get them from any mirror
    chosen = role.source == "auto" and bool(role.packages or system.engine)
    # Docker's repositories for Rocky Linux, AlmaLinux and Oracle Linux can lack the older versions of that for CentOS
    chosen = chosen or (_has_users_repository(host, system) and not unavailable(installation.wanted, available, system.packages))
    chosen = chosen and not (role.repository_url or role.repository_release) and role.repository_channel == Role.repository_channel
    mirrored = chosen and all(package.name in available for package in installation.wanted if ONLY_AT_DOCKER.match(package.name))
    system = replace(system, has_source=system.has_source or mirrored)
    own = host.read(OWN_SOURCE if system.manager == "apt" else OWN_REPOSITORY) or ""
    known = system.has_source or all(text in own for text in (installation.repository, role.repository_channel, role.repository_release))
    if installation.repository and not known:
        others = {name: versions for name, versions in available.items() if not ONLY_AT_DOCKER.match(name)}
        removed = lists.ask([removal(system.manager, installation.replaces)]).removed if installation.replaces else ()
        return replace(system, available=others, offer=Offer(removed=removed))
    system = replace(system, available=available)
    installation = plan_installation(role, system, member)
    packages = installation.upgrade or installation.packages
    erasing = ["--allowerasing"] if installation.replaces and system.manager != "apt" else []
    # dnf cannot simulate the change of a locked package
    if not packages or installation.problems or (system.held and system.manager != "apt"):
        return system
    command = install(system.manager, [*packages, *erasing])
    return replace(system, offer=lists.ask([command]))


def _has_users_repository(host: Host, system: System) -> bool:
    """Return whether the file of dnf that the role would change is one of the user."""
    text = host.read(OWN_REPOSITORY) if system.manager != "apt" else ""
    return bool(text and OWN_DESCRIPTION not in text)


def _has_source(host: Host, url: str) -> bool:
    """Return whether the host already has this repository.

    apt refuses all sources if two of them have the same address and different keys.
    """
    paths = ("/etc/apt/sources.list", *glob("/etc/apt/sources.list.d/*.list"), *glob("/etc/apt/sources.list.d/*.sources"))
    line = re.compile(rf"^[^#\n]*{re.escape(url)}", re.MULTILINE)
    return bool(url) and any(line.search(host.read(path) or "") for path in paths if path != OWN_SOURCE)


def read_python(role: Role) -> Python:
    """Return this Python, with the libraries of the virtual environment."""
    use_venv(role.venv)
    found = libraries((*LIBRARIES, "packaging"), sys.path)
    default = os.path.realpath(sys.executable) == os.path.realpath("/usr/bin/python3")
    from_pip = libraries(("requests", "urllib3"), [folder for folder in sys.path if not folder.startswith("/usr/lib")])
    version = [int(number) for number in re.findall(r"\d+", found.get("docker", ""))]
    return Python(
        path=sys.executable,
        name="python3" if default else f"python{sys.version_info[0]}.{sys.version_info[1]}",
        libraries=found,
        error=sdk_error() if "docker" in found and version < [7, 1] else "",
        packaged=default and sys.prefix == sys.base_prefix and not from_pip,
        venv=os.path.exists(f"{role.venv}/bin/python"),
    )


def sdk_error() -> str:
    """Return why the Docker SDK cannot send a request, "" if it can. Versions do not show this, since distributions patch the SDK.

    The socket does not exist. An SDK that works fails only when it connects.
    """
    try:
        from docker import APIClient

        with tempfile.TemporaryDirectory() as folder:
            APIClient(base_url=f"unix://{folder}/none", version="1.41", timeout=5).ping()
    except (ImportError, ValueError, TypeError, AttributeError) as error:
        return str(error)
    except OSError:
        pass
    return ""

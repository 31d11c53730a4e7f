# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the role `engine` for one host: the installation, the settings, the certificates, and the start of Docker."""

from __future__ import annotations

import re
import ssl
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from ..._base.core import venv
from ..._base.core.commands import Command, Commands, RemoveFile, Work, WriteFile
from ..._base.core.engine_changes import LATEST, has_other_spi
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.private import mask
from .data_folder import stranded_problem
from .installation import (
    Installation,
    System,
    installed_engine,
    plan_installation,
    refuse_python,
    repository_url,
    source_of,
    source_problems,
)
from .model import merge, same_settings
from .offer import containerd_warnings, plain_version
from .own_keys import RECORD_FILE
from .plan import SERVICE, Daemon, RequestedDaemon, plan_daemon, with_impacts, write_step
from .plan_users_and_holds import user_and_hold_problems, user_and_hold_results, user_and_hold_steps
from .role import Role, SwarmEngines
from .series import release, untested_lines
from .start_order import plan_start_order
from .versions import ENGINES, major, matches, newest, upstream

CERTIFICATE_FILE = "/etc/docker/certs.d/{}/ca.crt"
_REGISTRY = re.compile(r"([a-z0-9]([a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])(:\d{1,5})?", re.IGNORECASE)
ONLY_AS_SOURCE = 25
"""Docker's repository does not have the late releases of this series."""


def plan_role(role: Role, requested: RequestedDaemon, found: Daemon, checking: bool) -> Plan[Daemon]:
    """Return the steps of the role. Those of the installation, the users and the holds are only shown, in check mode.

    In a real run, the plan has only the subnet of docker0 while something is missing: the role installs it, and runs the module again.
    """
    installation = plan_installation(role, found.system, found.member)
    installs = () if role.installed else tuple(_installation_steps(role, installation, found))
    new_engine = _new_engine(role, installation, found.system)
    requested = replace(requested, next_version=release(new_engine))
    settings = plan_daemon(requested, found, True)
    pending = bool(settings.after.restart) and not found.member and role.restart != "never"
    if found.installed and (pending or not found.running):
        settings = plan_daemon(replace(requested, restart=True), found, True)
    steps, problems = plan_certificates(role.registry_cas, found.files)
    order, warnings, faults = plan_start_order(found.order, found.files)
    steps += [*order, *_other_steps(role, installation, found)]
    package_problems = _still_missing(role, found.system) if role.installed else installation.problems
    problems = [*package_problems, *settings.problems, *problems, *user_and_hold_problems(role, found.system)]
    if checking:
        problems += _unavailable(installation, found.system)
    if found.stranded and requested.swarm:
        problems.append(stranded_problem(requested.path, found.next_folder.path, found.stranded))
    unfit = source_problems(role, found.system)
    if role.source == "auto" and not found.system.engine:
        problems += unfit
    else:
        warnings += map(str, unfit)
    installs = _with_engine_impacts(installs, role, installation, found.system)
    if installs and not checking:
        # the Engine that the role is about to install decides which settings are valid
        if found.objection:
            problems = [problem for problem in problems if problem not in settings.problems]
        return replace(_before_installation(requested.path, found), problems=tuple(problems), warnings=tuple(warnings))
    after = replace(settings.after, files=_files_after(found.files, steps), enabled=found.enabled or found.disabled, disabled=False)
    reason = _reason(installation, after) if role.restart == "never" else ""
    if reason:
        warnings.append(f"Docker must restart for {reason}, but engine_restart is never. Run again with engine_restart: drained.")
    record = requested.record
    all_steps = (*installs, *steps, *_with_record(settings.steps, found.record != record))
    if checking:
        all_steps += tuple(user_and_hold_steps(role, installation, found.system))
    return Plan(
        found, replace(after, record=record), all_steps, tuple(problems), (*settings.warnings, *warnings), (*settings.faults, *faults)
    )


def _with_engine_impacts(installs: Sequence[Step], role: Role, installation: Installation, system: System) -> tuple[Step, ...]:
    """Add what the new version brings to the last step that installs packages."""
    impacts = [*containerd_warnings(system.offer, system.packages), *first_engine_impacts(role, installation, system)]
    impacts += untested_lines([_new_engine(role, installation, system)])
    last = next((step for step in reversed(installs) if step.item == "packages"), None)
    return tuple(with_impacts(step, impacts) if step is last else step for step in installs)


def _with_record(steps: Sequence[Step], is_outdated: bool) -> Sequence[Step]:
    """Add a step for the record of our keys, unless the step that writes the settings takes care of it."""
    if not is_outdated or any(step.action == "write" for step in steps):
        return steps
    return (Step("record", RECORD_FILE, "record which keys of daemon.json are from engine_daemon", Work(f"write {RECORD_FILE}")), *steps)


def _new_engine(role: Role, installation: Installation, system: System) -> str:
    """Return the version of the Engine that the role installs, "" if the Engine stays or the version is not known."""
    installs = installation.engine or (installation.upgrade and role.restart != "never")
    has_engine = any(package.name in ENGINES for package in installation.wanted)
    return next_engine(installation, system) if installs and has_engine else ""


def starts_engine(role: Role, state: Daemon) -> bool:
    """Return whether the role starts Docker after the plan with this result: with its packages, or on the drained node."""
    installation = plan_installation(role, state.system, state.member)
    return installation.engine or (role.restart != "never" and bool(_reason(installation, state)))


def _before_installation(path: str, found: Daemon) -> Plan[Daemon]:
    """Write the subnet of docker0, since the packages of Debian and Ubuntu start Docker."""
    before = found.settings or {}
    after = merge(before, found.bridge.early)
    if found.running or same_settings(before, after):
        return Plan(found, found)
    return Plan(found, replace(found, settings=after), (write_step(path, before, after),))


def _unavailable(installation: Installation, system: System) -> tuple[Problem, ...]:
    reason = f"this host cannot install these packages ({system.offer.error})"
    fix = "correct engine_version or engine_packages, or add a repository. The Engine was not changed"
    return (Problem(" ".join(installation.upgrade or installation.packages), reason, fix),) if system.offer.error else ()


def _still_missing(role: Role, system: System) -> tuple[Problem, ...]:
    python_problems = refuse_python(role, system.python)
    if system.engine:
        return python_problems
    no_engine = Problem("engine_packages", "the installed packages contain no Docker Engine (dockerd)", "add the package of the Engine")
    return (no_engine, *python_problems)


def _installation_steps(role: Role, installation: Installation, found: Daemon) -> Iterator[Step]:
    manager, python = found.system.manager, found.system.python
    removes = _removals(installation, found.system)
    if installation.repository and not found.system.has_source:
        yield Step("install", "repository", f"use Docker's repository {mask(installation.repository)}", Work(f"add a source to {manager}"))
    if installation.packages:
        impacts = (
            "" if installation.upgrade else removes,
            "the containers of this host stop" if found.running and installation.engine else "",
        )
        description = f"install {', '.join(installation.packages)}"
        yield Step("install", "packages", description, Work(f"{manager} install"), "; ".join(filter(None, impacts)))
    if installation.upgrade:
        description = f"install {', '.join(installation.upgrade)} at the restart of Docker"
        yield Step("upgrade", "packages", description, Work(f"{manager} install"), removes)
    if installation.requirements and not (python.venv and python.ready):
        description = f"install {', '.join(mask(installation.requirements))} in the virtual environment {role.venv}"
        yield Step("install", role.venv, description, Work("pip install"))


def _removals(installation: Installation, system: System) -> str:
    """Describe which packages the installation removes.

    Until the host has Docker's repository, it is not known whether its packages satisfy those that depend on the replaced ones.
    """
    certain = system.offer.removed if system.offer.packages else installation.replaces
    possible = [name for name in system.offer.removed if name not in certain]
    return ", and ".join(f"{verb} {', '.join(names)}" for verb, names in (("removes", certain), ("can remove", possible)) if names)


def _other_steps(role: Role, installation: Installation, found: Daemon) -> Iterator[Step]:
    recorded = (found.files.get(venv.POINTER) or venv.DEFAULT).strip()
    if (installation.requirements or found.system.python.venv) and recorded != role.venv:
        write = Commands((WriteFile(venv.POINTER, role.venv + "\n"),))
        yield Step("write", venv.POINTER, f"use the libraries in {role.venv} for all playbooks", write)
    if found.disabled:
        yield Step("enable", SERVICE, "start Docker at boot", Commands((Command(("systemctl", "enable", SERVICE)),)))


def _files_after(files: Mapping[str, str | None], steps: list[Step]) -> dict[str, str | None]:
    after = dict(files)
    for step in steps:
        for action in step.call.actions:
            if isinstance(action, WriteFile):
                after[action.path] = action.text
            elif isinstance(action, RemoveFile):
                after[action.path] = None
    return after


def _reason(installation: Installation, state: Daemon) -> str:
    packages = f"the packages {' '.join(installation.upgrade)}" if installation.upgrade else ""
    return "; ".join(filter(None, (packages, ", ".join(state.restart))))


def role_results(role: Role, state: Daemon) -> dict[str, Any]:
    """Return the private return values: what the role must install, and why it must restart this node of a swarm."""
    system = state.system
    installation = plan_installation(role, system, state.member)
    prerequisites = [name for name in installation.packages if name in system.bindings or name == "ca-certificates"]
    has_versions = any(package.version for package in installation.wanted)
    install = {
        "manager": system.manager,
        "packages": list(installation.packages),
        "upgrade": list(installation.upgrade),
        "allow_downgrade": bool(has_versions or role.packages or installation.upgrade),
        "held": system.held if installation.engine or installation.upgrade else [],
        "replace": bool(installation.replaces),
        "repository": "" if system.has_source else installation.repository,
        "codename": system.distribution.codename,
        "prerequisites": prerequisites,
        "venv": bool(installation.requirements),
        "more_requirements": list(installation.requirements[len(role.python_requirements) :]),
    }
    if not (installation.packages or installation.upgrade or installation.requirements):
        install = {}
    engine_version = ""
    if installation.upgrade:
        engine_version = system.offer.engine_version or plain_version(role.version)
    restart_reason = _reason(installation, state) if state.member and role.restart != "never" else ""
    # a running Engine can be older than its package
    is_replaced = bool(restart_reason) if state.member else installation.engine or role.installed
    return {
        "_install": install,
        "_engine_version": engine_version,
        "_next_engine": next_engine(installation, system) if is_replaced or not state.running else "",
        "_restart_reason": restart_reason,
        "_trust": asdict(state.trust),
        **user_and_hold_results(role, system),
    }


def follow_swarm(role: Role, system: System, swarm: SwarmEngines) -> Role:
    """Return the role with the source and the version that `auto` means for a new host.

    A host without Docker gets an Engine that works with the nodes of its swarm.
    """
    # Debian testing has no number, and no repository at Docker
    has_repository = repository_url(role, system.distribution) and system.distribution.major
    if system.engine or role.source != "auto" or role.packages or not has_repository:
        return role
    from_docker = replace(role, source="docker")
    if role.version:
        is_in_distribution = matches(upstream(role.version), system.candidate)
        return from_docker if swarm.from_docker and not is_in_distribution else role
    kinds = set(map(has_other_spi, swarm.versions))
    would_split = swarm.encrypted and kinds and has_other_spi(system.candidate) not in kinds
    is_known = system.candidate or source_of(role, system) == "docker"
    if not (swarm.from_docker or (would_split and is_known)):
        return role
    if kinds != {True}:
        return from_docker
    version = upstream(newest(swarm.versions))
    return role if major(version) == ONLY_AS_SOURCE else replace(from_docker, version=version)


def next_engine(installation: Installation, system: System) -> str:
    """Return the version of the Engine after the installation, "" if the packages do not show it."""
    wanted = next((package for package in installation.wanted if package.name in ENGINES), None)
    if not wanted:
        return upstream(newest(system.packages.get(installed_engine(system), ())))
    requested = upstream(newest(wanted.among(system.available)) or wanted.version)
    default = LATEST if installation.repository else system.candidate
    return system.offer.engine_version or requested or default


def first_engine_impacts(role: Role, installation: Installation, system: System) -> list[str]:
    """Name an Engine with other SPIs that the user has not asked for."""
    version = next_engine(installation, system)
    if system.engine or role.version or not has_other_spi(version):
        return []
    return [
        f"The run installs Docker {version}, whose encrypted networks do not work with 29.2.1 or newer (moby/moby#51798). "
        "So a later upgrade interrupts them. For a new swarm, set `engine_source: docker`."
    ]


def certificate_files(requested: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the files of the registries with a valid name."""
    return tuple(CERTIFICATE_FILE.format(name) for name in requested if _REGISTRY.fullmatch(name))


def plan_certificates(requested: Mapping[str, Any], files: Mapping[str, str | None]) -> tuple[list[Step], list[Problem]]:
    """Return the steps and the problems. `files` has the content of `certificate_files`. None removes a certificate.

    Docker reads the CA certificates of private registries for each connection, so they need no restart.
    """
    steps, problems = [], []
    for name, text in requested.items():
        path, problem = CERTIFICATE_FILE.format(name), _certificate_problem(name, text)
        current = files.get(path)
        if problem:
            problems.append(problem)
        elif text is None and current is not None:
            impact = "Docker can no longer pull from it, unless the system trusts its CA"
            steps.append(Step("remove", path, f"remove the CA certificate of registry {name}", Commands((RemoveFile(path),)), impact))
        elif text is not None and (current or "").strip() != text.strip():
            description = f"{'install' if current is None else 'replace'} the CA certificate of registry {name}"
            steps.append(Step("write", path, description, Commands((WriteFile(path, text.strip() + "\n"),))))
    return steps, problems


def _certificate_problem(name: str, text: Any) -> Problem | None:
    where = f"engine_registry_cas[{name}]"
    if not _REGISTRY.fullmatch(name):
        return Problem(where, "this is not the name of a registry", "use HOST or HOST:PORT, as in the names of its images")
    if text is None:
        return None
    if "PRIVATE KEY" in str(text):
        return Problem(where, "the value contains a private key", "use only the certificate of the CA")
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=text)
    except (ssl.SSLError, TypeError, ValueError):
        return Problem(where, "the value is not a certificate in PEM format", "use the content of the file, as from the lookup `file`")
    return None

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan for the Engine's configuration file: the merged settings, the reload or restart, and the settings that do not work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.commands import Work
from ..._base.core.own_keys import Record
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.private import mask
from .config_file import DEFAULT_FILE, Settings, argument
from .data_folder import Container, DataFolder, move_problem
from .default_bridge import DefaultBridge
from .firewall_backend import SETTING, BackendFacts, backend_impacts, obstacles, prepare_steps, return_steps, selects_nftables
from .image_store import NestedOverlay, check_overlay, check_store, read_choice
from .installation import System
from .local_registries import RegistryTrust
from .model import DIAGNOSTIC_PORT, changes, effects, flag_keys, merge, same_settings
from .packages import Versions, missing_libraries, missing_packages
from .start_order import StartOrder
from .zones import Zones

SERVICE = "docker.service"
NFTABLES_REFUSED = ((29, 0), (29, 9))
"""These Engines refuse swarm mode with firewall-backend nftables (moby daemon/config IsSwarmCompatible, until #53125)."""
LIVE_RESTORE = ("--live-restore", "--live-restore=true")
INCOMPATIBLE = "--live-restore daemon configuration is incompatible with swarm mode"
"""The error of dockerd."""
EXPERIMENTAL_NFTABLES = (
    "firewall-backend is nftables, which is experimental in swarm mode. "
    "If Docker does not start with it, set firewall-backend: iptables on all hosts."
)
WITHOUT_IPTABLES = "iptables is false, so after the next boot no published port answers, and no container reaches another host"


@dataclass(frozen=True)
class RequestedDaemon:
    """The requested settings. With `swarm`, they must work in a swarm. With `restart`, the module restarts the Engine.

    The `packages` and, with `libraries`, the Python libraries of this collection must be installed before anything changes.
    """

    path: str
    settings: Settings
    swarm: bool = True
    packages: tuple[str, ...] = ()
    libraries: bool = False
    restart: bool = False
    next_version: tuple[int, ...] = ()
    """The version of the Engine that the role is about to install."""
    record: Record = field(default_factory=dict)
    """The keys among the settings that the role records as its own."""


@dataclass(frozen=True)
class Daemon:
    """The settings in the file (None without a file), and the Engine that reads it.

    `member`: the Engine starts as a member of a swarm. `arguments` are those of dockerd, `version` is its (major, minor) or ().
    `objection` is the error of `dockerd --validate` for the merged settings. `reload` and `restart` are the changed keys that wait for a
    reload or a restart. `saved_availability` is the availability that an interrupted run has saved for the node `saved_node_id`.
    `packages` are the installed ones of the requested packages, `libraries` the versions of those that `python` finds. `has_previous`: the
    previous file is saved for a rollback. `restarted`: this run has restarted the Engine. Only the role needs the last four: `disabled`
    says that the service can be enabled, `files` has the content of its other files.

    `folder` is the current data folder, and `next_folder` that of the requested settings. `containers` are read only if the folder or
    the image store changes. `stranded` is another folder with the state of a swarm, if `next_folder` has none.
    """

    settings: Settings | None = None
    installed: bool = True
    running: bool = False
    enabled: bool = False
    member: bool = False
    version: tuple[int, ...] = ()
    arguments: tuple[str, ...] = ()
    objection: str = ""
    reload: tuple[str, ...] = ()
    restart: tuple[str, ...] = ()
    saved_availability: str = ""
    saved_node_id: str = ""
    packages: Versions = field(default_factory=dict)
    libraries: Mapping[str, str] = field(default_factory=dict)
    python: str = ""
    has_previous: bool = False
    restarted: bool = False
    folder: DataFolder = field(default_factory=DataFolder)
    next_folder: DataFolder = field(default_factory=DataFolder)
    containers: tuple[Container, ...] = ()
    stranded: str = ""
    overlay: NestedOverlay | None = None
    disabled: bool = False
    files: Mapping[str, str | None] = field(default_factory=dict)
    system: System = field(default_factory=System)
    order: StartOrder = field(default_factory=StartOrder)
    bridge: DefaultBridge = field(default_factory=DefaultBridge)
    trust: RegistryTrust = field(default_factory=RegistryTrust)
    zones: Zones = field(default_factory=Zones)
    """Read only if the Engine is about to start."""
    backend: BackendFacts | None = None
    """Read only if Docker is to use nftables, or has used it."""
    record: Record = field(default_factory=dict)
    """The keys that the role has set."""
    later: Settings = field(default_factory=dict)
    """The requested settings that are not worth a restart. They wait for the next one."""


@dataclass(frozen=True)
class _Part:
    """What one rule adds to the plan. The `impacts` are those of writing the settings."""

    steps: Sequence[Step] = ()
    problems: Sequence[Problem] = ()
    faults: Sequence[Problem] = ()
    impacts: Sequence[str] = ()
    warnings: Sequence[str] = ()


def missing(requested: RequestedDaemon, found: Daemon) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the required packages and libraries that are not installed."""
    return missing_packages(requested.packages, found.packages), missing_libraries(found.libraries) if requested.libraries else ()


def plan_daemon(requested: RequestedDaemon, found: Daemon, checking: bool = False) -> Plan[Daemon]:
    """Write the merged settings, and reload the Engine if that is enough. The Engine restarts only if that is requested."""
    before = found.settings or {}
    after = merge(before, {**requested.settings, **found.bridge.added})
    differ = not same_settings(before, after)
    reload, restart = effects(merge(before, found.later), after) if found.running else ((), ())
    reload, restart = _union(found.reload, reload), _union(found.restart, restart)
    steps = []
    if differ:
        steps.append(write_step(requested.path, before, after))
    restarts = requested.restart and not found.restarted
    if restarts:
        description = "restart the Engine" if found.running else "start the Engine"
        impact = "the containers of this host stop" if found.running else ""
        steps.append(Step("restart", SERVICE, description, Work(f"systemctl restart {SERVICE}"), impact))
    elif reload:
        steps.append(Step("reload", SERVICE, f"reload the Engine, which applies {', '.join(reload)}", Work(f"systemctl reload {SERVICE}")))
    waits = found.running and not restarts and bool(restart)
    if found.has_previous and found.running and not waits and not restarts:
        description = "delete the saved previous settings, since the Engine runs with the current ones"
        steps.append(Step("delete_previous", requested.path, description, Work("delete the copy of the file")))
    backend = _plan_backend(requested.path, found, after, SETTING in restart, waits)
    # a restart that fails leaves the rules for nftables, which suit both backends
    steps = [*backend.steps, *steps] if selects_nftables(after, found.arguments) else [*steps, *backend.steps]
    problems = [] if checking else _missing(requested, found)
    problems += _other_file(requested, found)
    problems += _unfit_for_swarm(requested, found, after) or backend.problems
    if reload and not restarts:
        problems += reload_problems(requested.path, found.arguments)
    problems += _set_twice(requested, found, after)
    state = _check_state(requested.path, found, after, bool(differ or restart or restarts))
    rules = _check_rules(requested, found, after)
    overlay = _check_overlay(requested, found, after)
    zones = found.zones.problems(next_version=requested.next_version)
    problems += [*state.problems, *found.bridge.problems, *zones, *rules.problems, *overlay.problems]
    impacts = (*state.impacts, *_experimental(found, after), *backend.impacts)
    steps = [with_impacts(step, impacts) if step.action == "write" and step.item == requested.path else step for step in steps]
    warnings = (*found.bridge.warnings, *overlay.warnings, *_diagnostic_server(requested.path, after))
    # an old flaw stops no restart in an incident
    faults = () if requested.restart else (*state.faults, *rules.faults, *backend.faults)
    if found.objection and not problems:
        problems.append(Problem(requested.path, f"dockerd refuses the settings: {found.objection}", "correct the settings"))
    keeps_previous = found.has_previous and (waits or not (found.running or restarts))
    saves_previous = waits and differ
    outcome = replace(
        found,
        settings=after if differ else found.settings,
        running=found.running or restarts,
        reload=(),
        restart=() if restarts else restart,
        objection="",
        later={},
        backend=None,
        has_previous=keeps_previous or saves_previous,
        restarted=found.restarted or restarts,
    )
    return Plan(found, outcome, tuple(steps), tuple(problems), warnings, faults)


def with_impacts(step: Step, impacts: Sequence[str]) -> Step:
    """Return the step with further impacts."""
    return replace(step, impact=". ".join(text.rstrip(".") for text in (step.impact, *impacts) if text))


def _plan_backend(path: str, found: Daemon, after: Settings, needs_restart: bool, waits: bool) -> _Part:
    """Plan the host for Docker's firewall backend. An obstacle stops only a change: a host that has nftables gets no worse."""
    facts = found.backend
    if facts is None:
        return _Part()
    if not selects_nftables(after, found.arguments):
        return _Part(steps=() if needs_restart and waits else tuple(return_steps(facts)))
    is_new = needs_restart or not selects_nftables(found.settings or {}, found.arguments)
    steps, problems = tuple(prepare_steps(facts, after, is_new)), tuple(obstacles(path, facts))
    return _Part(steps, problems, impacts=tuple(backend_impacts(facts, after))) if is_new else _Part(steps, faults=problems)


def write_step(path: str, before: Settings, after: Settings) -> Step:
    """Return the step that writes the settings."""
    return Step("write", path, f"{path}: {'; '.join(changes(before, after))}", Work(f"write {path}"))


def _check_overlay(requested: RequestedDaemon, found: Daemon, after: Settings) -> _Part:
    """Return the problem or the warning for a data folder on overlayfs. A manager without tasks works with it."""
    if not found.overlay:
        return _Part()
    choice = read_choice(after)
    driver = argument(found.arguments, "--storage-driver") or argument(found.arguments, "-s") or choice.driver
    problem, is_fatal = check_overlay(found.overlay, choice._replace(driver=driver), requested.next_version or found.version)
    if not problem:
        return _Part()
    return _Part(problems=[problem]) if is_fatal and not found.member else _Part(warnings=[str(problem)])


def _check_state(path: str, found: Daemon, after: Settings, acts: bool) -> _Part:
    """Check the settings that make a node lose its state.

    Unless the run `acts`, another user has changed the file, and the run makes nothing worse.
    """
    move = move_problem(path, found.folder, found.next_folder, found.running, found.containers)
    if move:
        return _Part(problems=[move]) if acts else _Part(faults=[move])
    before = read_choice(found.settings or {})
    problems, impacts = check_store(path, before, read_choice(after), found.folder, found.containers, found.version)
    return _Part(problems=problems, impacts=impacts)


def _check_rules(requested: RequestedDaemon, found: Daemon, after: Settings) -> _Part:
    """Return the problem for a Docker without firewall rules, or the fault if a member has this setting already.

    The old rules stay until the next boot, so nothing shows the harm at first.
    """
    if not (requested.swarm or found.member):
        return _Part()
    if "--iptables=false" in found.arguments:
        fix, is_old = "remove --iptables=false from the ExecStart of docker.service (systemctl edit docker.service)", True
    elif after.get("iptables") is False:
        fix = "set `iptables: null` in engine_daemon, which removes the key. To limit the clients of a port, use swarm_published"
        is_old = (found.settings or {}).get("iptables") is False
    else:
        return _Part()
    problem = Problem(requested.path, WITHOUT_IPTABLES, fix)
    return _Part(faults=[problem]) if found.member and is_old else _Part(problems=[problem])


def _diagnostic_server(path: str, after: Settings) -> list[str]:
    if not after.get(DIAGNOSTIC_PORT):
        return []
    effect = "each reload of Docker opens a server without authentication on 127.0.0.1"
    return [f"{path}: with {DIAGNOSTIC_PORT}, {effect}. After your diagnosis, set this key to null in engine_daemon."]


def reload_problems(path: str, arguments: Sequence[str]) -> list[Problem]:
    """Return why Docker must not reload: it then keeps only the authorization plugins of the file (moby: reloadConfig)."""
    if "authorization-plugins" not in flag_keys(arguments):
        return []
    reason = "docker.service starts dockerd with --authorization-plugin, and a reload would turn this access control off"
    return [Problem(path, reason, "move the plugin from ExecStart to `authorization-plugins` in this file, and restart Docker")]


def _experimental(found: Daemon, after: Settings) -> list[str]:
    is_new = _uses_nftables(after) and not _uses_nftables(found.settings or {})
    return [EXPERIMENTAL_NFTABLES] if is_new and found.member and found.version[:2] > NFTABLES_REFUSED[1] else []


def _uses_nftables(settings: Settings) -> bool:
    """Check whether the settings choose nftables, without the feature that allows it in a swarm."""
    features = settings.get("features")
    if isinstance(features, Mapping) and features.get("swarm-nftables"):
        return False
    return settings.get("firewall-backend") == "nftables"


def _union(one: tuple[str, ...], other: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(sorted({*one, *other}))


def _missing(requested: RequestedDaemon, found: Daemon) -> list[Problem]:
    packages, libraries = missing(requested, found)
    problems = []
    if not found.installed:
        fix = "install Docker, or run the role meshwork.swarm.engine with engine_source: distribution or docker"
        problems.append(Problem(requested.path, "this host has no Docker Engine (dockerd)", fix))
    if packages:
        reason = f"these packages are not installed: {', '.join(packages)}"
        problems.append(Problem(requested.path, reason, "install them, or run the role meshwork.swarm.engine"))
    if libraries:
        fix = (
            "install them for this Python, set ansible_python_interpreter to another Python, "
            "or run the role meshwork.swarm.engine with engine_python: packages or venv"
        )
        problems.append(Problem(found.python, f"this Python does not have {' and '.join(libraries)}", fix))
    return problems


def _other_file(requested: RequestedDaemon, found: Daemon) -> list[Problem]:
    path = argument(found.arguments, "--config-file") or DEFAULT_FILE
    if path == requested.path or not found.arguments:
        return []
    fix = f"set path: {path}, or remove --config-file from the ExecStart of docker.service"
    return [Problem(requested.path, f"the Engine on this host reads {path}", fix)]


def _unfit_for_swarm(requested: RequestedDaemon, found: Daemon, after: Settings) -> list[Problem]:
    """Return problems for settings that swarm mode does not support. A reload accepts them, but the next start of dockerd fails."""
    if not (requested.swarm or found.member):
        return []
    effect = "The Engine of this host would not start again" if found.member else "This host could not join a swarm"
    problems = []
    flag = next((word for word in found.arguments if word in LIVE_RESTORE), "")
    if flag:
        fix = f"remove {flag} from the ExecStart of docker.service (systemctl edit docker.service)"
        problems.append(Problem(requested.path, f"docker.service starts dockerd with {flag}. {effect} ({INCOMPATIBLE})", fix))
    if after.get("live-restore") is True:
        reason = f"live-restore is true. {effect} ({INCOMPATIBLE})"
        problems.append(Problem(requested.path, reason, "set live-restore: false, or live-restore: null to remove the key"))
    for key in ("cluster-store", "cluster-advertise"):
        if after.get(key):
            problems.append(Problem(requested.path, f"{key} is set. {effect}", f"set {key}: null to remove the key"))
    first, last = NFTABLES_REFUSED
    starting = (requested.next_version or found.version)[:2]
    if _uses_nftables(after) and first <= starting <= last:
        version = ".".join(map(str, starting))
        reason = f"firewall-backend is nftables, which Engine {version} does not support in swarm mode. {effect}"
        problems.append(Problem(requested.path, reason, "set firewall-backend: iptables"))
    return problems


def _set_twice(requested: RequestedDaemon, found: Daemon, after: Settings) -> list[Problem]:
    """Return problems for keys that are in the file and in the arguments of dockerd, which then does not start."""
    flags = flag_keys(found.arguments)
    return [
        Problem(
            requested.path,
            f"{key} is set here, and docker.service starts dockerd with {flags[key]}. dockerd does not start with both",
            f"remove the key ({key}: null), or remove {flags[key]} from the ExecStart of docker.service (systemctl edit docker.service)",
        )
        for key in sorted(flags)
        # dockerd merges the runtimes of both
        if key in after and key != "runtimes"
    ]


def show_daemon(requested: RequestedDaemon, state: Daemon) -> dict[str, Any]:
    """Return the file for the diff, {} without a file."""
    shown: Any = mask(state.settings)
    return {} if state.settings is None else {requested.path: shown}


@dataclass(frozen=True)
class Marker:
    """The changed keys that wait for a reload or a restart of an Engine process. `engine` identifies the process."""

    engine: str = ""
    reload: tuple[str, ...] = ()
    restart: tuple[str, ...] = ()

    def of(self, engine: str) -> Marker:
        """Return this marker, if it belongs to the process. A new process has read the whole file."""
        return self if engine and self.engine == engine else Marker(engine)

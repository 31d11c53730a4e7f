# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a stack remembers of the variables of its last deploy.

Those of `keep_env` keep their value, until a run or the inventory sets another one. Of the others, it has only the names.
"""

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Document, Json
from ...module_utils._services.planner.fingerprints import differing, places
from ...module_utils._services.releases.history import Deploy
from ...module_utils._services.releases.shell_variables import OF_DOTENV, OPTIONAL_FILE
from ...module_utils._services.spec.model import JOBS
from .._compose.convert import Stack
from .._runtime.known_secrets import learn_stack

LAST_DEPLOY = "_last_deploy"
"""A private key of an entry. From the swarm, it has the `kept` values, the `defaults` that the inventory had then, and the values of
completed `jobs`. It also has the names that the run has `set`, and the values of the inventory that these have `overridden`."""
DOTENV = ".env"
MAX_OF_DOTENV = 40
"""Each variable costs one more load of the files. A `.env` that gives more of them counts as a whole."""
OF_EACH_SHELL = (
    "EDITOR",
    "HOME",
    "HOSTNAME",
    "LANG",
    "LANGUAGE",
    "LC_ALL",
    "LOGNAME",
    "NAME",
    "PATH",
    "PWD",
    "SHELL",
    "TERM",
    "TZ",
    "USER",
)
"""No user sets these for a deploy."""
type Load = Callable[[Mapping[str, str]], Stack]
"""Loads the files of a stack with these variables."""
type LoadWithout = Callable[[str, Mapping[str, str]], Stack]
"""Loads them as if this env file were missing."""
type Taken = dict[str, dict[str, list[str]]]
"""Places by service and variable."""


def last_deploy_of(stack: str, releases: Document, explicit: Sequence[str] = ()) -> Json:
    """Return the key LAST_DEPLOY of an entry, from what a manager has read."""
    of_stack = {key: releases.get(key, {}).get(stack, {}) for key in ("kept", "defaults")}
    return {**of_stack, "jobs": releases.get("jobs", {}), "set": list(explicit)}


def load_with_kept(entry: Document, env: Mapping[str, str], shell: Mapping[str, str], load: Load, load_without: LoadWithout) -> Stack:
    """Load a stack with the variables of its entry, of the `shell` and of its last deploy. Raises SwarmError."""
    last = entry.get(LAST_DEPLOY) or {}
    names = entry.get("keep_env") or ()
    variables = {**shell, **env}
    earlier = last.get("defaults", {})
    defaults = _defaults(names, env, shell, last)
    inherited = []
    for name in names:
        if name in last.get("set", ()):
            continue
        # pipelines also define variables that they leave empty
        if shell.get(name):
            variables[name] = shell[name]
            continue
        if name in env and earlier.get(name, env[name]) != env[name]:
            continue
        inherited.append(name)
        kept = last.get("kept", {}).get(name)
        if kept is not None:
            variables[name] = kept

    stack = load(variables)
    learn_stack(stack.services, stack.variables)
    values = {name: variables[name] for name in names if name in variables}
    _refuse_secrets(stack, values)

    def load_with(others: Mapping[str, str]) -> Stack:
        return load({**variables, **others})

    deploy = Deploy(values, inherited=[name for name in inherited if name in values], defaults=defaults)
    users = {name: _users(stack, name, value, load_with) for name, value in values.items()}
    public = [name for name in values if any({"image", "replicas"}.intersection(found) for found in users[name].values())]
    of_shell = [name for name in stack.variables if name in shell and name not in (*env, *names, "HOME")]
    taken = _places_of_variables(stack, of_shell, variables, load)
    unset = [name for name in stack.variables if name not in variables]
    # a variable that the shell has exported from .env changes no place, since the file has the same value
    exported = set(of_shell).difference(*taken.values())
    used = {name: value for name, value in stack.variables.items() if value is not None}
    of_dotenv = [name for name in used if name not in variables or name in exported]
    if not stack.optional_files.get(DOTENV):
        unset += [OF_DOTENV + name for name in unset]
    for file, exists in stack.optional_files.items():
        if not exists:
            unset.append(OPTIONAL_FILE + file)
            continue
        # a stack that is invalid without the file has its own message then
        with suppress(SwarmError):
            if file == DOTENV and len(of_dotenv) <= MAX_OF_DOTENV:
                _note_file(taken, stack, file, of_dotenv, {**used, **variables}, partial(load_without, file))
            else:
                _note_file(taken, stack, file, (), variables, partial(load_without, file))
    # a variable without a default has its own message
    deploy = replace(deploy, public=public, of_shell=taken, unset=[] if stack.problems else unset)
    notes = [_note(stack.name, deploy, name, env, name in earlier) for name in deploy.inherited if name in last.get("kept", {})]
    return _with_completed_jobs(_with_deploy(stack, replace(deploy, notes=notes), users), last.get("jobs", {}), deploy, load_with)


def _defaults(names: Sequence[str], env: Mapping[str, str], shell: Mapping[str, str], last: Document) -> dict[str, str]:
    """Return the values that the inventory has itself.

    One counts as unchanged if it equals that of the `shell`, from which a lookup can have read it.
    """
    defaults = {name: env.get(name, "") for name in names if name not in last.get("set", ())}
    overridden = {name: _text(value) for name, value in last.get("overridden", {}).items()}
    own = {name: value for name, value in {**overridden, **defaults}.items() if not value or value != shell.get(name)}
    known = {**last.get("defaults", {}), **own}
    return {name: known[name] for name in names if name in known}


def _note(stack: str, deploy: Deploy, name: str, env: Mapping[str, str], knows_default: bool) -> str:
    """Return the line for a kept value."""
    note = f"stack {stack}: keep_env keeps {deploy.shown(name)} of the last deploy."
    if env.get(name, deploy.values[name]) == deploy.values[name]:
        return note
    note += f" The inventory has {env[name] if name in deploy.public else 'another value'}"
    if knows_default:
        return f"{note}, and its next change counts."
    return f"{note}. To deploy that, set {name} in the environment of one run."


def hidden_variables(entry: Document, shell: Mapping[str, str], explicit: Collection[str]) -> Iterator[str]:
    """Yield a problem for each variable of the shell that `env` overrides. It has no value, which can be a secret.

    The run has set the `explicit` variables with -e.
    """
    harmless = {*OF_EACH_SHELL, *explicit, *(entry.get("keep_env") or ()), *(entry.get("ignore") or ())}
    for name, value in (entry.get("env") or {}).items():
        if name not in harmless and shell.get(name) and shell[name] != _text(value):
            fix = f"To use the environment, remove {name} from `env`, or add it to `keep_env` if it is no secret."
            yield f"stack {entry['name']}: {name} has another value in the environment. {fix} To use `env`, add {name} to `ignore`."


def _text(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _refuse_secrets(stack: Stack, values: Mapping[str, str]) -> None:
    for secret in stack.secrets:
        for name, value in values.items():
            if value and secret.get("content") == value:
                reason = f"{name} is the content of secret {secret['name']}, and the record of the deploy would show it"
                raise SwarmError(f"stack {stack.name}: keep_env: {reason}. Remove it from keep_env.")


def _with_deploy(stack: Stack, deploy: Deploy, users: Mapping[str, Mapping[str, list[str]]]) -> Stack:
    """Return the stack with the option `_deploy` in each service. `users` has the places of each variable, by service."""
    jobs = {service["name"] for service in stack.services if service.get("mode") in JOBS}
    # no rollback returns a job, so its value counts only if no other service uses it
    deciding = {name: sorted(set(found) - jobs or found) for name, found in users.items()}
    services = []
    for service in stack.services:
        own = {name: users[name][service["name"]] for name in users if service["name"] in users[name]}
        services.append({**service, "_deploy": asdict(replace(deploy, places=own, users=deciding))})
    return replace(stack, services=tuple(services))


def _users(stack: Stack, name: str, value: str, load: Load) -> dict[str, list[str]]:
    """Return the places that another value of a variable changes, by service.

    This also finds its ways through other variables, env files, `extends`, secrets and configs.
    """
    # a number, a size or a duration stays valid with another digit
    other_digit = re.sub(r"\d(?=\D*$)", lambda digit: "2" if digit[0] == "1" else "1", value)
    for other in (other_digit, f"{value}x", "true", "false", ""):
        if other == value:
            continue
        with suppress(SwarmError):
            if users := _changed_places(stack, load({name: other})):
                return users
    return {service["name"]: [] for service in stack.services}


def _note_file(taken: Taken, stack: Stack, file: str, names: Sequence[str], variables: Mapping[str, str], load: Load) -> None:
    """Add the places that an optional file sets: through each of these variables, and in other ways. `load` omits the file."""
    without = load(variables)
    for service, paths in _changed_places(stack, without).items():
        taken.setdefault(service, {})[OPTIONAL_FILE + file] = paths
    for service, found in _places_of_variables(without, names, variables, load).items():
        taken.setdefault(service, {}).update({OF_DOTENV + name: paths for name, paths in found.items()})


def _places_of_variables(stack: Stack, names: Sequence[str], variables: Mapping[str, str], load: Load) -> Taken:
    """Return the places that would change without each of these variables."""
    found: Taken = {}
    for name in names:
        others = {other: value for other, value in variables.items() if other != name}
        try:
            users = _changed_places(stack, load(others))
        except SwarmError:
            # the files require it now, and a later commit can add a default
            users = _users(stack, name, variables[name], lambda probe: load({**variables, **probe}))
        for service, paths in users.items():
            if paths:
                found.setdefault(service, {})[name] = paths
    return found


def _changed_places(stack: Stack, probe: Stack) -> dict[str, list[str]]:
    """Return the places in which each service differs."""
    others = _places(probe)
    changed = {}
    for service, own in _places(stack).items():
        if own != others.get(service):
            changed[service] = differing(own, others.get(service, {}))
    return changed


def _places(stack: Stack) -> dict[str, Json]:
    """Return the options of each service by their paths, with the contents of its secrets and configs."""
    found = {service["name"]: places(service) for service in stack.services}
    for kind in ("secrets", "configs"):
        contents = {entry["name"]: entry for entry in getattr(stack, kind)}
        for options in found.values():
            options[kind] = [(file, contents.get(file["source"])) for file in options.get(kind) or ()]
    return found


def _with_completed_jobs(stack: Stack, jobs: Mapping[str, Json], deploy: Deploy, load: Load) -> Stack:
    """Let each job keep the values with which it completed. After a rollback, it would run again with the earlier ones.

    Only the manager knows whether another change runs the job. For that case, `rerun` has the options with today's values.
    """
    services = []
    for service in stack.services:
        earlier = {name: value for name, value in jobs.get(service["name"], {}).items() if name in deploy.inherited}
        job_values = {**deploy.values, **earlier}
        if job_values == deploy.values:
            services.append(service)
            continue
        unchanged = next((job for job in load(earlier).services if job["name"] == service["name"]), service)
        options = {**unchanged, **service}
        rerun = {option: service.get(option) for option in options if service.get(option) != unchanged.get(option)}
        completed = {**service["_deploy"], "values": job_values, "inherited": [], "rerun": rerun}
        services.append({**unchanged, "_deploy": completed})
    return replace(stack, services=tuple(services))

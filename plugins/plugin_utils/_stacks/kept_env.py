# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option `keep_env` of a stack: these variables have the value of the last deploy, unless the run sets them."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, replace

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Document, Json
from ...module_utils._services.rollout.history import Deploy, digest
from ...module_utils._services.spec.model import JOBS
from .._compose.convert import Stack

LAST_DEPLOY = "_last_deploy"
"""A private key of an entry: the `kept` values in the swarm, those of its completed `jobs`, and the names that the run has `set`."""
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
Load = Callable[[Mapping[str, str]], Stack]
"""Loads the files of a stack with these variables."""


def last_deploy_of(stack: str, releases: Document, explicit: Sequence[str] = ()) -> Json:
    """Return the key LAST_DEPLOY of an entry, from what a manager has read."""
    return {"kept": releases.get("kept", {}).get(stack, {}), "jobs": releases.get("jobs", {}), "set": list(explicit)}


def inherits(entry: Document, shell: Mapping[str, str]) -> bool:
    """Return whether a variable of a stack gets its value from the last deploy."""
    explicit = (entry.get(LAST_DEPLOY) or {}).get("set", ())
    return any(name not in explicit and not shell.get(name) for name in entry.get("keep_env") or ())


def load_with_kept(entry: Document, env: Mapping[str, str], shell: Mapping[str, str], load: Load) -> Stack:
    """Load a stack with the variables of its entry, of the `shell` and of its last deploy. Raises SwarmError."""
    last = entry.get(LAST_DEPLOY) or {}
    names = entry.get("keep_env") or ()
    variables = {**shell, **env}
    where = f"stack {entry['name']}"
    warnings = _hidden_variables(entry, env, shell)
    inherited = []
    for name in names:
        if name in last.get("set", ()):
            continue
        # pipelines also define variables that they leave empty
        if shell.get(name):
            variables[name] = shell[name]
            continue
        inherited.append(name)
        kept = last.get("kept", {}).get(name)
        if kept is None:
            continue
        variables[name] = kept
        if name in env and env[name] != kept:
            warnings.append(f"{where}: {name} stays {kept}, as in the last deploy. To deploy {env[name]}, set {name} in the environment.")

    stack = load(variables)
    values = {name: variables[name] for name in names if name in variables}
    _refuse_secrets(stack, values)
    stack = _with_deploy(stack, Deploy(values=values, inherited=[name for name in inherited if name in values]))
    if len(inherited) == len(names):
        stack = _with_completed_jobs(stack, last.get("jobs", {}), values, lambda earlier: load({**variables, **earlier}))
    return replace(stack, warnings=(*stack.warnings, *warnings))


def _hidden_variables(entry: Document, env: Mapping[str, str], shell: Mapping[str, str]) -> list[str]:
    """Return a warning for each variable of the shell that has no effect. It has no value, which can be a secret."""
    explicit = (entry.get(LAST_DEPLOY) or {}).get("set", ())
    from_shell = set(entry.get("keep_env") or ()).difference(explicit)
    warnings = []
    for name, value in env.items():
        if shell.get(name) and shell[name] != value and name not in from_shell and name not in OF_EACH_SHELL:
            fix = "To use it, remove it from env, or add it to keep_env if it is no secret"
            warnings.append(f"stack {entry['name']}: the environment variable {name} is ignored, because env has another value. {fix}.")
    return warnings


def _refuse_secrets(stack: Stack, values: Mapping[str, str]) -> None:
    for secret in stack.secrets:
        for name, value in values.items():
            if value and secret.get("content") == value:
                reason = f"{name} is the content of secret {secret['name']}, and a label of the services would show it"
                raise SwarmError(f"stack {stack.name}: keep_env: {reason}. Remove it from keep_env.")


def _with_deploy(stack: Stack, deploy: Deploy) -> Stack:
    """Return the stack with the option `_deploy` in each service."""
    deploy = replace(deploy, id=digest([stack.services, stack.secrets, stack.configs, deploy.values]))
    users = {name: _users(stack, value) for name, value in deploy.values.items()}
    services = []
    for service in stack.services:
        used = [name for name in users if service["name"] in users[name]]
        services.append({**service, "_deploy": asdict(replace(deploy, used=used))})
    return replace(stack, services=tuple(services))


def _users(stack: Stack, value: str) -> list[str]:
    """Return the services that remember a value. A job does so only alone, because no rollback returns it."""
    text = json.dumps(value)[1:-1]
    showing = [service for service in stack.services if text in json.dumps(service, default=str)]
    # the value can also be in the content of a config
    users = showing or stack.services
    running = [service for service in users if service.get("mode") not in JOBS]
    return [service["name"] for service in running or users]


def _with_completed_jobs(stack: Stack, jobs: Mapping[str, Json], values: Mapping[str, str], load: Load) -> Stack:
    """Let each job keep the values with which it completed. After a rollback, it would run again with the earlier ones.

    Only the manager knows whether another change runs the job. For that case, `rerun` has the options with today's values.
    """
    services = []
    for service in stack.services:
        earlier = {name: value for name, value in jobs.get(service["name"], {}).items() if name in values}
        job_values = {**values, **earlier}
        if job_values == values:
            services.append(service)
            continue
        unchanged = next((job for job in load(earlier).services if job["name"] == service["name"]), service)
        options = {**unchanged, **service}
        rerun = {option: service.get(option) for option in options if service.get(option) != unchanged.get(option)}
        deploy = {**service["_deploy"], "values": job_values, "inherited": [], "rerun": rerun}
        services.append({**unchanged, "_deploy": deploy})
    return replace(stack, services=tuple(services))

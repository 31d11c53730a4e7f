# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the role site checks in a play of the user. The playbook site chooses its own hosts, and checks the rest before its first task."""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleUndefinedVariable

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.wording import list_names
from .._model.run import Run
from .._plan.scope import with_play_tags
from .._runtime.ansible_internals import COLLECTION, hosts_in_limit
from .command_line import check_extra_variables
from .task import play_problems
from .whole_inventory import incomplete_inventory

ONE_PLAN = "The role site makes one plan for the whole swarm"


def site_problems(task: Any, run: Run, variables: Mapping[str, Any]) -> list[str]:
    """Return why the role must not make a plan."""
    if incomplete := incomplete_inventory(variables, "The role site has changed nothing."):
        return [incomplete]
    try:
        check_extra_variables("site", variables, task.get_loader(), run.site.groups.hosts)
    except SwarmError as error:
        return [str(error)]
    if task.get_play().serial:
        return [f"{ONE_PLAN}, so it does not support `serial`. Remove `serial` from the play."]
    # with the strategy free, a slower host looks like one that skips the role
    if unsupported := play_problems(run, str(task.get_play().strategy), serial=False, compares=True):
        return unsupported
    if _has_other_engine(task, run):
        return [f"{ONE_PLAN}, with the default socket of Docker on each host. Remove docker_host from its `module_defaults`."]
    if tags := ", ".join(_lost_tags(task, run)):
        return [
            f"--tags {tags} selects an include, but not the work of the role site in it. Add `apply: {{tags: [{tags}]}}` to its options."
        ]
    return [] if run.site.groups.problems else _host_problems(task, run, variables["role_uuid"])


def _has_other_engine(task: Any, run: Run) -> bool:
    """Return whether `module_defaults` name another socket. They would reach the phases, but not their plan."""
    # the innermost entry of a name counts
    entries = {name: options for defaults in task.module_defaults or () for name, options in defaults.items()}
    ours = [options for name, options in entries.items() if name.removeprefix("group/").startswith(COLLECTION)]
    return any(not _has_default_socket(options, run.site[host].template) for options in ours for host in run.active)


def _has_default_socket(options: Any, template: Callable[[Any], Any]) -> bool:
    try:
        # in a mapping, Ansible accepts `omit`
        rendered = template({"docker_host": options.get("docker_host")} if isinstance(options, Mapping) else options)
    except AnsibleUndefinedVariable:
        # the options can be those of a module that only the managers run
        return True
    socket = rendered.get("docker_host") if isinstance(rendered, Mapping) else None
    return not socket or str(socket).removeprefix("unix:").lstrip("/") in ("run/docker.sock", "var/run/docker.sock")


def _lost_tags(task: Any, run: Run) -> list[str]:
    """Return the tags of the command line that would select all areas if the includes around the role passed them on."""
    of_includes: list[str] = []
    while task := task.get_first_parent_include():
        of_includes += task.tags
    if {"all", "tagged"}.intersection(run.tags):
        return []
    return sorted(set(run.tags).difference(with_play_tags(run.tags, of_includes)))


def _host_problems(task: Any, run: Run, call: str) -> list[str]:
    allowed = set(hosts_in_limit(task))
    members = [host for host in run.site.groups.hosts if host in allowed]
    fix = "Run it on all hosts of the swarm, as with `hosts: swarm`, and use --limit for fewer."
    if others := sorted(set(run.targeted).difference(members)):
        return [f"{ONE_PLAN}, and the play has hosts that are in no group of the swarm: {list_names(others)}. {fix}"]
    if missing := sorted(set(members).difference(run.targeted)):
        return [f"{ONE_PLAN}, and the play lacks {list_names(missing)}. {fix}"]
    # only a `rescue` keeps such a host in the play
    if failed := [host for host in run.active if run.info_of(host).get("failed")]:
        return [f"{list_names(failed)}: the run has failed there, so the plan would be incomplete. Nothing was changed."]
    if skipping := [host for host in run.active if run.info_of(host).get("_call") != call]:
        return [f"{ONE_PLAN}, and its condition is false for {list_names(skipping)}. {fix}"]
    return []

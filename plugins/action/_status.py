# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of the playbook status: read a host, choose the manager, and show the screen."""

from dataclasses import replace
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.wording import list_names
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import read_answers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.exec import SSH_OPTIONS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.status import Status, log_line, status_lines
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.diagnosis import STATUS_AS_ROOT, STATUS_AS_USER
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.objects import CHECKS_NOTES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.registry_logins import registry_logins
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.running import unknown_names
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import named_objects
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.interpreter import execute_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable, show_result
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal

RESULTS = (STATUS_AS_ROOT, STATUS_AS_USER)


class ActionModule(ActionBase):
    """Runs one `step`: `read`, `choose` or `show`."""

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the step."""
        super().run(tmp, task_vars)
        variables = task_vars or {}
        step = self._task.args.get("step", "read")
        try:
            if step == "read":
                return {**self._read(variables), "_ansible_verbose_override": True}
            run = current_run(self, variables)
            status = _collect(run)
        except SwarmError as error:
            return refusal(self, [str(error)])
        if step == "choose":
            return {"manager": status.manager, "has_become": _has_become(run, status.manager)}
        answers = read_answers(run.result(CHECKS_NOTES).get("found", ()))
        return self._show(run, replace(status, answers=answers, builds=self._read_builds(run, status, variables)))

    def _read_builds(self, run: Run, status: Status, variables: Json) -> Json:
        """Let the manager ask the registries. If that fails, the screen still has all the rest."""
        names = [name for name in status.with_digest if name not in status.unasked]
        if not names:
            return {}
        try:
            result = execute_module(self, "meshwork.swarm._status", {"builds": names, **registry_logins(run)}, variables)
        except AnsibleError:
            result = {}
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return dict(result.get("builds", {name: {"is_unknown": True} for name in names}))

    def _read(self, variables: Json) -> Json:
        """Read this host, or return its error, which does not fail the run. Without sudo, the next task reads it as the user."""
        options = {name: value for name, value in self._task.args.items() if name != "step"}
        try:
            result = execute_module(self, "meshwork.swarm._status", options, variables)
        except AnsibleConnectionFailure as error:
            return {"error": error.message, "is_down": True}
        except AnsibleError as error:
            return {"error": error.message}
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        if "status" not in result:
            return {"error": str(result.get("module_stderr") or result.get("module_stdout") or result.get("msg")).strip()}
        return {"status": result["status"], "has_become": self._connection.become is not None}

    def _show(self, run: Run, status: Status) -> Json:
        lines = status_lines(status)
        for line, color in lines:
            Display().display(line, color=color or None)
        following = []
        if status.services:
            ssh = {name: self.get_connection_option(name) for name in SSH_OPTIONS if self._connection.has_option(name)}
            needs_sudo = _has_become(run, status.manager) and ssh.get("remote_user") != "root"
            following.append(f"Follow a log: {log_line(status, ssh, needs_sudo)}")
        red = len([line for line, color in lines if color])
        result = f"{red} of these lines need attention. The playbook doctor finds the cause." if red else "Nothing here needs attention."
        show_result([result], _omissions(run, status), following)
        return {"changed": False, "msg": [line for line, _color in lines], "_ansible_verbose_override": True}


def _collect(run: Run) -> Status:
    """Return what the hosts reported. Raises SwarmError without a live manager, and for unknown names."""
    hosts = {}
    for host in run.targeted:
        for result in map(run.site[host].result, RESULTS):
            if "status" in result:
                hosts[host] = result["status"]
    manager = next((host for host, status in hosts.items() if "swarm" in status), "")
    if not manager:
        reasons = [f"{host}: {_error(run, host) or 'It is no manager.'}" for host in run.site.groups.managers if host in run.targeted]
        advice = "Run the playbook doctor, or remove --limit."
        if any("sudo" in reason for reason in reasons):
            advice = "As a user in the group docker, add -e ansible_become=false. For the password of sudo, add -K."
        raise SwarmError("\n".join([f"No manager has listed the swarm. {advice}", *reasons]))
    kind, names = named_objects(run.own)
    key = "stack" if kind == "stack" else "name"
    unknown = unknown_names(kind, names, {service[key] for service in hosts[manager]["swarm"]["services"]})
    if unknown:
        raise SwarmError("\n".join(unknown))
    return Status(hosts, manager, kind=kind, names=names)


def _has_become(run: Run, host: str) -> bool:
    return bool(run.site[host].result(STATUS_AS_ROOT).get("has_become"))


def _error(run: Run, host: str) -> str:
    """Return why a host did not report, or why its Engine did not."""
    as_root = run.site[host].result(STATUS_AS_ROOT)
    as_user = run.site[host].result(STATUS_AS_USER)
    last = as_root if as_user.get("skipped") else as_user
    return str(last.get("status", last).get("error", "Ansible cannot reach it."))


def _omissions(run: Run, status: Status) -> list[str]:
    omitted = [f"{host}: {_error(run, host)}" for host in run.targeted if _error(run, host)]
    without_root = [host for host, report in status.hosts.items() if not report["is_root"]]
    if without_root and run.own.source("volume_backups_list"):
        omitted.append(f"The backups on {', '.join(without_root)}, which only root can read.")
    if unknown := [name for name, build in status.builds.items() if build["is_unknown"]]:
        omitted.append(f"Whether the tags of {list_names(unknown)} have moved. Their registry did not answer, or needs a login.")
    if status.unasked:
        omitted.append("Whether tags on Docker Hub have moved, since each request counts as a pull. Add -e stack=NAME or -e service=NAME.")
    if not status.answers:
        omitted += run.result(CHECKS_NOTES).get("failing", ())
    return omitted

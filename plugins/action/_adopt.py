# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the inventory of an existing swarm. Runs on the controller only."""

import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import unpacked
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.hosts import CONNECTION
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.inventory import HOSTS, REVIEW, VAULT, adopt
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.model import Host
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.write import write_files
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.diagnosis import ADOPT_CONNECTED, ADOPT_READ
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import refusal


class ActionModule(ActionBase):
    """Makes files of the results of `_engine_documents`."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("path", "encrypt"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the files, and what is not in them."""
        super().run(tmp, task_vars)
        variables, path = task_vars or {}, str(self._task.args.get("path") or "")
        if not path:
            return refusal(self, ["adopt_path is missing. Set it to the folder for the new inventory, such as -e adopt_path=production."])
        folder = Path(path).expanduser()
        try:
            adopted = adopt([_host(name, variables["hostvars"][name]) for name in variables["ansible_play_hosts_all"]])
            new = write_files(folder, adopted.files, VAULT, bool(self._task.check_mode), self._task.args.get("encrypt", True))
        except SwarmError as error:
            return refusal(self, [str(error)])
        verb = "Would write" if self._task.check_mode else "Wrote"
        lines = [f"{verb} {folder / name}" for name in new] or [f"{folder} already has this inventory."]
        Display().display("\n".join([*lines, f"The inventory has {adopted.summary}."]))
        for title, notes in (("Not in the inventory", adopted.notes), (REVIEW, adopted.review)):
            if notes:
                Display().display("\n".join([f"{title}:", *(f"- {note}" for note in notes)]), color="yellow")
        if not self._task.check_mode:
            Display().display(f"Show the plan: ansible-playbook -i {shlex.quote(str(folder / HOSTS))} meshwork.swarm.site --check")
        return {"changed": bool(new), "files": list(adopted.files), "left_out": list(adopted.notes), "_ansible_verbose_override": True}


def _host(name: str, variables: Mapping[str, Any]) -> Host:
    result = variables[ADOPT_READ.name if "ping" in ADOPT_CONNECTED.of(variables) else ADOPT_CONNECTED.name]
    connection = {option: variables[option] for option in ("ansible_host", *CONNECTION) if option in variables}
    if "documents" in result:
        return Host(name, unpacked(result["documents"]), connection)
    return Host(name, {}, connection, error=str(result.get("msg") or "no result").removeprefix("Task failed: ").strip())

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action plugin of the module firewall, with predefined results of the module."""

from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.plugins.connection import ssh
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.action import firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import CONFIRM, CONFIRM_COMMAND

CHANGED = {"changed": True, "steps": ["rollback", "rules"], "confirmation_pending": True}
NOT_CONFIRMED = {"failed": True, "msg": "the last change was not confirmed in time"}
NEW_CONNECTION = "-o ControlMaster=no -o ControlPath=none"


class Connection:
    """A connection that stays open. Like that of Mitogen, it calls its transport ssh."""

    has_native_async = False
    transport = "ssh"

    def __init__(self, options: dict[str, Any]) -> None:
        self.options, self.resets = options, 0
        self._shell = SimpleNamespace(tmpdir=None)

    def get_option(self, name: str) -> Any:
        return self.options[name]

    def set_option(self, name: str, value: Any) -> None:
        self.options[name] = value

    def reset(self) -> None:
        self.resets += 1


class OpenSSH(Connection, ssh.Connection):
    """The plugin of ansible-core, which starts ssh for each command."""


class Runs:
    """The action with a task. The module returns these results. `calls` are the state and the ssh_args of each run."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, results: list[Any], options: dict[str, Any] | None = None, **task: Any) -> None:
        args = {"role": "worker", "confirm_within": 60}
        values = {"args": args, "async_val": 0, "check_mode": False, "no_log": False, "diff": False, "action": "firewall", **task}
        self.connection = OpenSSH({"ssh_args": "-o ProxyJump=door"}) if options is None else Connection(options)
        self.action = firewall.ActionModule(SimpleNamespace(**values), self.connection, None, None, Templar(), None)
        self.calls: list[tuple[Any, Any]] = []
        self._results = results
        self.commands: list[tuple[str, Any]] = []
        monkeypatch.setattr(self.action, "_execute_module", self._run)
        monkeypatch.setattr(self.action, "_low_level_execute_command", self._command)

    def _command(self, command: str) -> dict[str, Any]:
        """Succeeds, unless the module has another result."""
        self.commands.append((command, self.connection.options.get("ssh_args")))
        if self._results and isinstance(self._results[0], Exception):
            raise self._results.pop(0)
        return {"rc": len(self._results)}

    def _run(self, name: str, arguments: Mapping[str, Any], task_vars: Any, wrap_async: bool) -> dict[str, Any]:
        assert name == "meshwork.swarm.firewall"
        self.variables = task_vars
        self.calls.append((arguments.get("state", "present"), self.connection.options.get("ssh_args")))
        result = self._results.pop(0)
        if isinstance(result, Exception):
            raise result
        return dict(result)

    def __call__(self) -> dict[str, Any]:
        result: dict[str, Any] = self.action.run(None, {})
        assert not self._results, "the module ran for each result"
        return result


def test_a_change_is_confirmed_over_a_new_connection(monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [CHANGED])
    steps = ["rollback", "rules", CONFIRM.shown()]
    assert runs() == {"changed": True, "steps": steps, "confirmation_pending": False}
    assert runs.calls == [("present", "-o ProxyJump=door")]
    # Other SSH arguments of the user stay in use.
    assert runs.commands == [(CONFIRM_COMMAND, f"{NEW_CONNECTION} -o ProxyJump=door")]
    assert runs.connection.options == {"ssh_args": "-o ProxyJump=door"} and not runs.connection.resets


def test_a_connection_other_than_ssh_is_reset(monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [CHANGED], options={})
    assert runs()["changed"] and runs.connection.resets == 1


def test_a_connection_that_only_has_the_options_of_ssh_is_reset_with_the_new_arguments(monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [CHANGED], options={"ssh_args": "-C"})
    monkeypatch.setattr(runs.connection, "reset", lambda: runs.commands.append(("reset", runs.connection.options["ssh_args"])))
    assert not runs()["confirmation_pending"]
    (first, at_reset), (second, at_confirmation) = runs.commands
    assert (first, second, at_reset) == ("reset", CONFIRM_COMMAND, at_confirmation)
    assert at_reset.startswith(NEW_CONNECTION) and at_reset.endswith(" -C")


def test_mitogen_can_reuse_neither_the_connection_of_an_earlier_confirmation_nor_the_process(monkeypatch: pytest.MonkeyPatch) -> None:
    first, second = (Runs(monkeypatch, [CHANGED], options={"ssh_args": "-C"}) for _change in range(2))
    assert first() == second()
    assert first.commands != second.commands
    assert first.variables == {"mitogen_task_isolation": "fork"}


def test_a_reset_that_cannot_connect_confirms_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse() -> None:
        raise ConnectionError("refused")

    runs = Runs(monkeypatch, [CHANGED], options={"ssh_args": "-C"})
    monkeypatch.setattr(runs.connection, "reset", refuse)
    with pytest.raises(ConnectionError, match="refused"):
        runs()
    assert (runs.commands, runs.connection.options) == ([], {"ssh_args": "-C"})


def test_the_task_fails_without_a_confirmation(monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [CHANGED, NOT_CONFIRMED])
    result = runs()
    assert runs.calls[1] == ("confirmed", f"{NEW_CONNECTION} -o ProxyJump=door"), "the module reports the reason"
    assert (result["failed"], result["changed"], result["msg"]) == (True, True, "the last change was not confirmed in time")
    runs = Runs(monkeypatch, [CHANGED, ConnectionError("refused")])
    with pytest.raises(ConnectionError, match="refused"):
        runs()
    assert runs.connection.options == {"ssh_args": "-o ProxyJump=door"}


@pytest.mark.parametrize(
    ("result", "task"),
    [
        ({"changed": False, "confirmation_pending": False}, {}),
        (CHANGED, {"check_mode": True}),
        (CHANGED, {"async_val": 60}),
        ({**CHANGED, "failed": True, "msg": "`ipset` failed"}, {}),
        ({"failed": True, "msg": "role: None is not valid. Use manager or worker."}, {}),
    ],
)
def test_no_confirmation_is_necessary(result: dict[str, Any], task: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [result], **task)
    assert runs() == result
    assert len(runs.calls) == 1 and not runs.commands

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a module of the collection in this process, with a fake Engine and the real AnsibleModule."""

import importlib
import inspect
import json
import sys
from collections.abc import Mapping, Sequence
from typing import Any

import pytest
from ansible.module_utils import basic
from ansible.module_utils.testing import patch_module_args
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import read_controller, reconcile, waiting
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import packed
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work as rollout
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec import read_listeners

MODULES = "ansible_collections.meshwork.swarm.plugins.modules."
INTERFACES = {"lo": ("127.0.0.1",), "eth0": ("10.0.0.11", "fe80::1")}
# its class derives from the Engine that Runner replaces
importlib.import_module(f"{client.__package__}.plain")


def simulate_host(
    monkeypatch: pytest.MonkeyPatch, module: Any, interfaces: Mapping[str, Sequence[str]], gossip_port_free: bool = True
) -> None:
    """Replace what a module reads from the kernel: the interfaces with their addresses, and whether port 7946 is free."""
    simulated = {
        "interfaces": lambda: interfaces,
        "interface_names": lambda: frozenset(interfaces),
        "tcp_port_free": lambda _port: gossip_port_free,
    }
    files = {value.__module__ for value in vars(module).values() if inspect.isclass(value)}
    for place in (module, *(sys.modules[name] for name in files)):
        for name, function in simulated.items():
            if hasattr(place, name) and place.__name__.startswith("ansible_collections."):
                monkeypatch.setattr(place, name, function)


class Ended(Exception):
    """The module has ended. `result` are its return values."""

    def __init__(self, result: dict[str, Any]) -> None:
        super().__init__(result)
        self.result = result


class Clock:
    """A clock that advances only during a sleep."""

    def __init__(self) -> None:
        self.now = 0.0

    def __call__(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


class Runner:
    """Runs modules by name. They use `clock`, unless `real_time` is set.

    `warnings` has those of the last run.
    """

    def __init__(self, monkeypatch: pytest.MonkeyPatch, real_time: bool = False) -> None:
        self._monkeypatch = monkeypatch
        self.clock = Clock()
        self.warnings: list[str] = []
        warn = basic.AnsibleModule.warn

        def keep_warning(module: Any, warning: str) -> None:
            self.warnings.append(warning)
            warn(module, warning)

        monkeypatch.setattr(basic.AnsibleModule, "warn", keep_warning)
        # the ports of this machine are not those of a simulated host, and their search reads each of its processes
        monkeypatch.setattr(read_listeners, "programs", dict)
        monkeypatch.setattr(read_listeners, "listening", dict)
        # a signal must stop pytest. A module would take it as its own, and its test would fail with the result of an interrupted run
        monkeypatch.setattr(read_controller, "SIGNALS", ())
        if not real_time:
            monkeypatch.setattr(reconcile.time, "sleep", self.clock.sleep)
            monkeypatch.setattr(reconcile, "monotonic", self.clock)
            monkeypatch.setattr(waiting, "monotonic", self.clock)
            # failure_timeout and the monitor time pass only in the tests that set `clock` here
            monkeypatch.setattr(rollout, "monotonic", lambda: 0.0)
        monkeypatch.setattr(basic.AnsibleModule, "exit_json", _end(failed=False))
        monkeypatch.setattr(basic.AnsibleModule, "fail_json", _end(failed=True))

    def __call__(self, name: str, engine: Any, options: Mapping[str, Any], check: bool = False) -> dict[str, Any]:
        """The return values of the module. `failed` is always set."""
        module = importlib.import_module(MODULES + name)
        self._monkeypatch.setattr(client, "Engine", lambda _host, _timeout: engine)
        simulate_host(self._monkeypatch, module, INTERFACES)
        return self.ended(name, options, check)

    def ended(self, name: str, options: Mapping[str, Any], check: bool = False) -> dict[str, Any]:
        """The same without another Engine."""
        module = importlib.import_module(MODULES + name)
        arguments = {**options, "_ansible_check_mode": check, "_ansible_diff": True, "_ansible_module_name": f"meshwork.swarm.{name}"}
        self.warnings = []
        with patch_module_args(packed(arguments)), pytest.raises(Ended) as ended:
            module.main()
        result: dict[str, Any] = ended.value.result
        json.dumps(result)
        return result


def _end(failed: bool) -> Any:
    def end(_module: Any, **result: Any) -> None:
        # tests/unit/base/core/test_journal.py checks the invocation
        result.pop("invocation", None)
        raise Ended({"failed": failed, **result})

    return end


def run_in_phases(run_module, engine, name, options, **of_outer):
    """Return the result of one entry in the list of the module `_phases`."""
    (outcome,) = run_module("_phases", engine, {"modules": [{"name": name, "options": options}], **of_outer})["outcomes"]
    return {"failed": False, **outcome}

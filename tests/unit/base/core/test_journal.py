# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of a module and its lines in the journal have the names of environment variables, and not their values."""

import copy
import importlib
import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils import basic
from ansible.module_utils.testing import patch_module_args
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from fakes.engine import FakeEngine
from fakes.module import MODULES, Runner

SERVICE = {
    "name": "shop",
    "image": "shop:1",
    "env": {"DB_PASSWORD": "planted-env", "LEVEL": "info"},
    "logging": {"driver": "splunk", "options": {"splunk-token": "planted-log", "max-size": "10m"}},
    "mounts": [{"target": "/data", "source": "data", "volume_options": {"driver": "x", "driver_opts": {"o": "planted-volume"}}}],
    "networks": [{"name": "front", "driver_opts": {"key": "planted-network"}}],
}
OTHER = json.loads(json.dumps(SERVICE).replace("planted-", "planted-other-"))
# newer versions of Ansible return the options only on request
INJECTED = {f"_ansible_{name}": True for name in basic.PASS_VARS if name == "inject_invocation"}
Print = Callable[..., tuple[dict[str, Any], str]]


@pytest.fixture
def engine(run_module: Runner) -> FakeEngine:
    """A swarm with a network."""
    found = FakeEngine()
    assert not run_module("cluster", found, {})["failed"]
    assert not run_module("networks", found, {"networks": [{"name": "front"}]})["failed"]
    return found


@pytest.fixture
def printed(engine: FakeEngine, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Print:
    """Runs a module with the real AnsibleModule. Returns its result and its lines in the journal."""
    journal: list[str] = []

    def log(_module: Any, message: str, log_args: Mapping[str, Any] | None = None) -> None:
        journal.append(f"{message} {log_args}")

    def run(name: str, options: Mapping[str, Any], check: bool = False) -> tuple[dict[str, Any], str]:
        journal.clear()
        arguments = {**copy.deepcopy(dict(options)), **INJECTED, "_ansible_check_mode": check, "_ansible_diff": True}
        with monkeypatch.context() as patch, patch_module_args(arguments), pytest.raises(SystemExit):
            patch.setattr(basic.AnsibleModule, "exit_json", EXIT)
            patch.setattr(basic.AnsibleModule, "fail_json", FAIL)
            patch.setattr(basic.AnsibleModule, "log", log)
            patch.setattr(client, "Engine", lambda _host, _timeout: engine)
            importlib.import_module(MODULES + name).main()
        return json.loads(capsys.readouterr().out), "\n".join(journal)

    return run


EXIT, FAIL = basic.AnsibleModule.exit_json, basic.AnsibleModule.fail_json


def test_values_of_variables_and_driver_options_are_hidden(printed: Print) -> None:
    for service, check in ((SERVICE, True), (SERVICE, False), (OTHER, True), (OTHER, False), (OTHER, False)):
        result, journal = printed("services", {"services": [service]}, check)
        assert not result.get("failed"), result["msg"]
        assert result["invocation"]["module_args"]["services"][0]["env"] == {"DB_PASSWORD": "(hidden)", "LEVEL": "(hidden)"}
        assert "Invoked with" in journal and "DB_PASSWORD" in journal
        assert "planted" not in json.dumps(result) + journal
    read, journal = printed("cluster_info", {"gather": ["services"]})
    assert read["services"][0]["env"] == {"DB_PASSWORD": "(hidden)", "LEVEL": "(hidden)"}
    assert "planted" not in json.dumps(read) + journal


def test_a_diff_has_the_names_of_changed_variables(printed: Print) -> None:
    printed("services", {"services": [SERVICE]})
    changed = {**SERVICE, "env": {"DB_PASSWORD": "planted-other", "NEW": "1"}, "logging": {"options": {"max-size": "20m"}}}
    result, _journal = printed("services", {"services": [changed]}, check=True)
    (step,) = result["steps"]
    assert step["description"] == (
        "update service shop: env (DB_PASSWORD changed, LEVEL removed, NEW added), "
        "logging.options (max-size from '10m' to '20m', splunk-token removed)"
    )
    diff = result["diff"][-1]
    assert diff["before"]["shop"]["env"] == {"DB_PASSWORD": "(hidden)", "LEVEL": "(hidden)"}
    assert diff["after"]["shop"]["env"] == {"DB_PASSWORD": "(hidden, changed)", "NEW": "(hidden)"}


@pytest.mark.parametrize(
    "wrong", [{"imagee": "x"}, {"mode": "both"}, {"env": {"DB_PASSWORD": {"deep": "planted"}}}, {"replicas": -1}, {"image": "A B"}]
)
def test_an_error_about_an_option_has_no_hidden_values(printed: Print, wrong: dict[str, Any]) -> None:
    result, journal = printed("services", {"services": [{**SERVICE, **wrong}]})
    assert result["failed"]
    assert "planted" not in json.dumps(result) + journal


def test_the_passwords_of_proxies_are_hidden(printed: Print) -> None:
    """The rest of the URL stays. With no_log, Ansible 2.22 would mask each value of the option in all output of the run."""
    proxies = {"http-proxy": "http://me:planted@proxy:3128", "https-proxy": "me:planted@proxy:3128", "no-proxy": "localhost"}
    result, journal = printed("daemon_config", {"settings": {"proxies": proxies}, "packages": ["nonesuch"]}, check=True)
    shown = {"http-proxy": "http://***@proxy:3128", "https-proxy": "***@proxy:3128", "no-proxy": "localhost"}
    assert result["invocation"]["module_args"]["settings"] == {"proxies": shown}
    assert "***@proxy:3128" in journal and "planted" not in json.dumps(result) + journal


def test_every_module_uses_the_module_class_of_the_collection() -> None:
    for path in (Path(__file__).resolve().parents[4] / "plugins" / "modules").glob("*.py"):
        assert "module_utils.basic" not in path.read_text(), f"{path.name} uses the AnsibleModule of Ansible"

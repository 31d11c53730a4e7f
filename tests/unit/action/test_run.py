# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A module ends if ansible-playbook is killed."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.engine import Delays, FakeEngine
from fakes.served import served

CHECKOUT = Path(__file__).resolve().parents[3]


def play(folder: Path, address: str) -> subprocess.Popen[bytes]:
    """Start a playbook that waits for the subnet of a network."""
    task = {"meshwork.swarm.networks": {"networks": [{"name": "back"}], "docker_host": address, "wait_timeout": 60}}
    plays = [{"hosts": "localhost", "connection": "local", "gather_facts": False, "tasks": [task]}]
    (folder / "wait.yml").write_text(json.dumps(plays))
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(CHECKOUT / ".build" / "collections"), "HOME": str(folder)}
    # nohup and some CI systems start the tests with SIGHUP ignored
    command = ["env", "--default-signal=HUP", str(Path(sys.executable).with_name("ansible-playbook")), str(folder / "wait.yml")]
    return subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    until = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > until:
            return False
        time.sleep(0.1)
    return True


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGHUP, signal.SIGTERM])
@pytest.mark.playbook
def test_a_module_ends_with_ansible(number: signal.Signals, tmp_path: Path) -> None:
    engine = FakeEngine(delays=Delays(allocation=10**9))
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    with served(engine) as address:
        ansible = play(tmp_path, address)
        assert wait_until(lambda: any(call.path == "/networks/create" for call in engine.done), 60), "the module waits for the subnet"
        ansible.send_signal(number)
        ansible.wait(60)

        def idle() -> bool:
            calls = engine.calls
            time.sleep(2)
            return engine.calls == calls

        assert wait_until(idle, 60), "the module still works"
    assert engine.swarm and not engine.swarm.configs, "the lock is released"


def test_every_module_that_changes_something_knows_its_run() -> None:
    routing = yaml.safe_load((CHECKOUT / "meta" / "runtime.yml").read_text())["plugin_routing"]["modules"]
    routed = {name for name, route in routing.items() if route == {"action_plugin": "meshwork.swarm.run"}}
    # _answers only reads, but needs an action plugin for its options
    own = {path.stem for path in (CHECKOUT / "plugins" / "action").glob("*.py")} - {"run", "read", "_answers"}
    # its action plugin gives the run to each of its modules
    own.remove("_phases")
    # status only reads; its action plugin chooses between the user and root
    own.remove("_status")
    # the command of a user takes no lock
    own.remove("_exec")
    # it manages the locks themselves, and its action plugin only releases them
    own.remove("_lock")
    # it only reads; its action plugin keeps an error for the report
    own.remove("_edge_host")
    texts = {path.stem: path.read_text() for path in (CHECKOUT / "plugins" / "modules").glob("*.py")}
    # a module can read with some options, and change something with others
    changing = {name for name, text in texts.items() if "run_reading(" not in text or " run(module, " in text}
    # parallel deploys run it, so it has a lock of its own
    changing.remove("_edge_reload")
    assert routed | (own & set(texts)) == changing


def test_every_module_that_names_nodes_gets_the_inventory() -> None:
    """Only an action plugin sends it. Without one, a module calls a node by its hostname."""
    routing = yaml.safe_load((CHECKOUT / "meta" / "runtime.yml").read_text())["plugin_routing"]["modules"]
    modules = {path.stem for path in (CHECKOUT / "plugins" / "modules").glob("*.py")}
    actions = {path.stem for path in (CHECKOUT / "plugins" / "action").glob("*.py")}
    without_names = {
        "_engine_documents",
        "_maintenance_host",
        "_node_state",
        "_wait",
    }
    assert modules - actions - set(routing) == without_names

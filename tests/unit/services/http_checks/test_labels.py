# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports that no test connects to, and the warnings about labels."""

import re
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import only_used, parse
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import known_tcp_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.untested_ports import LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.targets import Swarm, TargetNode, port_targets
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.labels import KNOWN
from fakes.engine import FakeEngine

FTP = {2121: 21, **{port: port for port in range(30000, 30020)}}


@pytest.mark.parametrize(
    ("ports", "label", "deployed", "expected"),
    [
        (FTP, "", None, [2121]),
        ({80: 80, 81: 81}, "", None, [80, 81]),
        ({2525: 25, 80: 80}, "2525", None, [80]),
        ({2525: 25, 80: 80}, "20-30, smtp", None, [80]),
        ({2525: 25, 80: 80}, "all", None, []),
        ({15432: 5432, 80: 80}, "", ["other"], [80]),
        ({15432: 5432}, "", ["app"], [15432]),
        ({15432: 5432}, "", None, [15432]),
        ({13306: 3306, 80: 80}, "", None, [80]),
    ],
)
def test_the_ports_of_the_comparison(ports, label, deployed, expected):
    endpoint = {"Ports": [{"PublishedPort": published, "TargetPort": target} for published, target in ports.items()]}
    service = {"ID": "s", "Spec": {"Name": "app", "Labels": {LABEL: label}}, "Endpoint": endpoint}
    swarm = Swarm("m", {"m": TargetNode("m", "m", "address")}, [service], {"s": [{"NodeID": "m", "Status": {"State": "running"}}]})
    assert [target.port for target in port_targets(swarm, deployed)] == expected


def test_verify_leaves_out_the_same_ports():
    ports = [{"published_port": published, "target_port": target} for published, target in {**FTP, 25: 25}.items()]
    facts = {
        "membership": {},
        "nodes": [],
        "networks": [],
        "tasks": [],
        "services": [{"name": "app", "ports": ports, "container_labels": {LABEL: "25"}}],
    }
    assert known_tcp_ports(parse(only_used(facts)).services[0], {}) == [21]


@pytest.mark.parametrize(
    ("place", "word", "expected"),
    [
        ("labels", "checks", "Did you mean meshwork.swarm.check?"),
        ("labels", "Check", "Did you mean meshwork.swarm.check?"),
        ("labels", "check.port", "Put all options into the label meshwork.swarm.check"),
        ("labels", "pinned", "Set the option `pinned`"),
        ("container_labels", "disposible", "Did you mean meshwork.swarm.disposable?"),
        ("labels", "xyz", "use one of abandon, accept, check"),
        ("labels", "untested-ports", "has 'data', which is no port"),
        ("container_labels", "check", "its check cannot be sent"),
    ],
)
def test_the_plan_refuses_a_label_without_effect(run_module, place, word, expected):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    entry = {"name": "web", "image": "app:1", "check_image": False, place: {f"meshwork.swarm.{word}": "data", "team": "a"}}
    result = run_module("services", engine, {"services": [entry]})
    assert (result["failed"], result["changed"]) == (True, False) and expected in result["msg"]


@pytest.mark.parametrize("word", ["disposable", "untested-ports"])
def test_a_label_with_many_mistakes_shows_the_first_ones(run_module, word):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    label = ",".join(["x" * 5000, *(f"v{number}" for number in range(499))])
    entry = {"name": "web", "image": "app:1", "check_image": False, "labels": {f"meshwork.swarm.{word}": label}}
    lines = run_module("services", engine, {"services": [entry]})["msg"].splitlines()
    assert len(lines) == 101 and "400 of its problems are not shown" in lines[-1]
    assert max(map(len, lines)) < 400


def test_each_label_in_the_source_is_known():
    sources = (Path(__file__).resolve().parents[4] / "plugins").rglob("*.py")
    assert {name for file in sources for name in re.findall(r'LABEL = "(meshwork\.swarm\.[^"]+)"', file.read_text())} == set(KNOWN)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An option that the output hides is adopted into the vault."""

import base64

import pytest
from fakes.recorded_swarm import RecordedEngine

from .round_trip import RoundTrip


@pytest.mark.parametrize("service", ["plain", "shop_web"])
def test_a_hidden_command_arrives_whole(tmp_path, service):
    engine = RecordedEngine()
    spec = engine.named("/services", service)
    spec["TaskTemplate"]["ContainerSpec"]["Args"] = ["--requirepass", "tide-4711"]
    spec.setdefault("Labels", {})["io.meshwork.swarm.hidden.args"] = "true"
    assert RoundTrip(engine, tmp_path).plan(engine) == []
    (with_secret,) = [path.name for path in tmp_path.rglob("*") if path.is_file() and b"tide-4711" in path.read_bytes()]
    assert "vault" in with_secret


@pytest.mark.parametrize("service", ["plain", "shop_web"])
@pytest.mark.parametrize("password", ["tide-4711", "tide", "tide$4711{{"])
def test_a_value_of_env_is_only_in_the_vault(tmp_path, service, password):
    engine = RecordedEngine()
    engine.named("/services", "shop_db")["TaskTemplate"]["ContainerSpec"]["Env"] = [f"DB_PASSWORD={password}"]
    spec = engine.named("/services", service)
    spec["TaskTemplate"]["ContainerSpec"]["Args"] = ["sh", "-c", f"serve $HOME --password={password}", f"-p{password}", f"{{{password}}}"]
    spec.setdefault("Labels", {})["login"] = f"admin:{password}"
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert [path for path, content in trip.adopted.files.items() if b"tide" in content] == ["group_vars/swarm/vault.yml"]
    assert b"serve $" in trip.adopted.files["group_vars/swarm/main.yml" if service == "plain" else "group_vars/swarm/stacks.d/shop.yml"]


def test_a_config_with_a_value_of_env_gets_its_variable(tmp_path):
    engine = RecordedEngine()
    engine.named("/services", "shop_db")["TaskTemplate"]["ContainerSpec"]["Env"] = ["DB_PASSWORD=tide-4711"]
    for config in engine.answers["/configs"]:
        config["Spec"]["Data"] = base64.b64encode(b"user app\npassword tide-4711\n").decode()
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert [path for path, content in trip.adopted.files.items() if b"tide" in content] == ["group_vars/swarm/vault.yml"]

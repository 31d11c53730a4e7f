# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What adopt leaves out and names, and what it keeps because a person has chosen it."""

import json
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.own_keys import record_of
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.port_limits import LIMITS_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.config_file import DEFAULT_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.own_keys import LOG_LIMIT, RECORD_FILE, record_text
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.disk import prune_files
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.files import SYSCTL_FILE, sysctl_text
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import REQUESTED
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm import read_managed
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import MANAGED
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers.read import DEFAULTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.inventory import adopt
from fakes.recorded_swarm import RecordedEngine

from .round_trip import RoundTrip, host

COMPOSE = {"com.docker.compose.project": "kuma"}


def standalone(engine: RecordedEngine) -> dict[str, Any]:
    return next(each for each in engine.answers.values() if isinstance(each, dict) and each.get("Name") == "/standalone")


def adopted(engine: RecordedEngine, defaults: Any = None) -> tuple[dict[str, Any], str]:
    """The variables of node1, and all notes."""
    manager = host(engine)
    result = adopt([replace(manager, documents={**manager.documents, DEFAULTS: defaults})])
    return yaml.safe_load(result.files["host_vars/node1.yml"].replace(b"!unsafe ", b"")), "\n".join(result.notes)


def test_what_earlier_runs_have_set_on_a_host_gets_variables_or_a_note(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    ours = {"insecure-registries": ["registry.lan:5000"], "proxies": {"http-proxy": "http://me:planted@proxy"}}
    limited = {**ours, "log-opts": LOG_LIMIT}
    files = {
        DEFAULT_FILE: json.dumps({**limited, "mtu": 1400}),
        RECORD_FILE: record_text(record_of(limited), {}),
        SYSCTL_FILE: sysctl_text({"vm/a": ("1", "x"), "vm/swappiness": ("10", REQUESTED), "vm/b": ("1 2", REQUESTED), "vm/c": ("1", "x")}),
        LIMITS_FILE: json.dumps({"published": [{"port": "9000"}]}),
        **prune_files(7),
    }
    monkeypatch.setattr(read_managed, "PATHS", {"The edge": str(tmp_path), "swarm_backups": str(tmp_path / "none")})
    engine = RecordedEngine()
    engine.answers["/services"][0]["Spec"]["Labels"]["io.meshwork.edge.host"] = "shop.example"
    manager = host(engine)
    managed = read_managed.read_managed(SimpleNamespace(read=files.get))
    result = adopt([replace(manager, documents={**manager.documents, MANAGED: managed})])
    text, notes = result.files["host_vars/node1.yml"], result.files["NOT-ADOPTED.md"].decode()
    variables = yaml.safe_load(text.replace(b"!unsafe ", b""))
    assert b"planted" not in text and "http://me:planted@proxy" in result.vault.values()
    assert {**variables["engine_daemon"], "proxies": ours["proxies"]} == ours
    assert (variables["host_sysctls"], variables["host_prune_days"]) == ({"vm.swappiness": "10", "vm.b": "1 2"}, 7)
    for subject in ("The edge on node1", "The edge with the routes of", "The keys mtu of daemon.json", "The limits of the ports 9000"):
        assert subject in notes
    assert "swarm_backups" not in notes


def test_networks_and_volumes_of_others_are_named_and_have_no_entry() -> None:
    engine = RecordedEngine()
    engine.answers["/networks"].append({"Id": "a", "Name": "kuma_default", "Scope": "local", "Driver": "bridge", "Labels": COMPOSE})
    engine.answers["/volumes"]["Volumes"] += [
        {"Name": "kuma_data", "Labels": COMPOSE},
        {"Name": "csi", "ClusterVolume": {"ID": "a"}},
        {"Name": "gone_data", "Labels": {"com.docker.stack.namespace": "gone"}},
        {"Name": "f" * 64},
    ]
    variables, notes = adopted(engine)
    assert variables == adopted(RecordedEngine())[0]
    for note in (
        "network kuma_default: `docker compose`",
        "volume kuma_data: `docker compose`",
        "(CSI)",
        "stack gone",
        "anonymous volumes",
    ):
        assert note in notes


@pytest.mark.parametrize(
    ("status", "restart", "kept"),
    [("exited", "no", False), ("created", "no", False), ("dead", "always", False), ("exited", "always", True)],
)
def test_a_container_that_has_ended_for_good_has_no_entry(status: str, restart: str, kept: bool) -> None:
    engine = RecordedEngine()
    standalone(engine)["State"] = {"Status": status, "Running": False}
    standalone(engine)["HostConfig"]["RestartPolicy"] = {"Name": restart}
    variables, notes = adopted(engine)
    assert ("swarm_containers" in variables, f"container standalone: it is {status}" in notes) == (kept, not kept)


def test_the_defaults_of_the_daemon_are_left_out() -> None:
    engine, limit, mtu = RecordedEngine(), {"Name": "nofile", "Soft": 9, "Hard": 9}, {"com.docker.network.driver.mtu": "1400"}
    logs = {"Type": "json-file", "Config": {"max-size": "10m", "max-file": "9"}}
    standalone(engine)["HostConfig"].update(LogConfig=logs, Ulimits=[limit], ShmSize=2**30, Runtime="crun")
    engine.named("/networks", "house")["Options"] = {**mtu, "com.docker.network.enable_ipv4": "true"}
    defaults = {"log-opts": {"max-size": "10m", "max-file": "3"}, "default-ulimits": {"nofile": limit}, "default-shm-size": "1G"}
    variables, notes = adopted(engine, {**defaults, "default-runtime": "crun", "default-network-opts": {"bridge": mtu}})
    (entry,) = variables["swarm_containers"]
    assert (entry["logging"], "ulimits" in entry, "standalone" in notes) == ({"options": {"max-file": "9"}}, False, False)
    assert variables["swarm_host_local_networks"] == [{"name": "house", "subnet": "10.99.1.0/24"}]


def test_options_of_mounts_and_a_mac_address_are_named() -> None:
    engine = RecordedEngine()
    standalone(engine)["HostConfig"].update(Binds=["/srv/db:/db:ro,Z"], Tmpfs={"/run": "size=1m,uid=33"})
    standalone(engine)["NetworkSettings"]["Networks"]["front"]["DesiredMacAddress"] = "02:00:00:00:00:01"
    assert "no option for MacAddress, Z of the mount /db, uid=33 of the mount /run." in adopted(engine)[1]


@pytest.mark.parametrize(("written", "kept"), [("a", True), ("b", False)], ids=["pinned", "updated since"])
def test_the_digest_of_an_author_stays(written: str, kept: bool, tmp_path: Path) -> None:
    engine, image = RecordedEngine(), "redis:7@sha256:" + "a" * 64
    spec = engine.named("/services", "shop_db")
    spec["TaskTemplate"]["ContainerSpec"]["Image"], spec["Labels"]["com.docker.stack.image"] = image, "redis:7@sha256:" + written * 64
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert trip.written("group_vars/swarm/stacks.d/shop.yml")["services"]["db"]["image"] == (image if kept else "redis:7")


@pytest.mark.parametrize("kind", [{"Driver": "macvlan"}, {"Driver": "ipvlan"}, {"Driver": "null", "ConfigOnly": True}], ids=str)
def test_the_gateway_of_a_lan_stays(kind: dict[str, Any]) -> None:
    engine, pools = RecordedEngine(), [{"Subnet": "192.168.1.0/24", "Gateway": "192.168.1.1"}]
    engine.answers["/networks"].append({"Id": "a", "Name": "lan", "Scope": "local", "IPAM": {"Config": pools}, **kind})
    assert adopted(engine)[0]["swarm_host_local_networks"][-1]["gateway"] == "192.168.1.1"


def test_a_pinned_service_stays_pinned(tmp_path: Path) -> None:
    engine, label = RecordedEngine(), "io.meshwork.swarm.pinned"
    node = next(each for each in engine.answers["/nodes"] if each["Description"]["Hostname"] == "node1")
    for name in ("shop_db", "plain"):
        spec = engine.named("/services", name)
        spec["Labels"][label] = node["Spec"]["Labels"][f"{label}.{name}"] = "true"
        spec["TaskTemplate"]["Placement"] = {"Constraints": ["node.hostname == node1"]}
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert (trip.entry("swarm_stacks", "shop")["pinned"], trip.entry("swarm_services", "plain")["pinned"]) == (["db"], True)
    assert not [name for name, content in trip.adopted.files.items() if label.encode() in content]

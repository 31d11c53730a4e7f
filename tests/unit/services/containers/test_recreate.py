# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a recreated container keeps, and what runs after a recreation that has failed or was interrupted."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers.apply import ContainersWork
from fakes import containers
from fakes.container_host import WEB, Host
from fakes.module import Runner

UNHEALTHY = {**WEB, "healthcheck": {"test": "false"}}
CRASHING = {**WEB, "args": ["false"]}


@pytest.fixture
def host(run_module: Runner) -> Host:
    return Host(run_module)


@pytest.fixture
def warnings(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    found: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: found.append(text))
    return found


def running(host: Host) -> dict[str, str]:
    return {each["Name"][1:]: each["Id"] for each in host.engine.containers.values() if each["State"]["Running"]}


def interrupt(host: Host, entry: dict[str, Any], calls: int) -> None:
    """The host loses its power after this number of calls."""
    before = len(host.engine.done)

    def kill(_call: Call) -> None:
        if len(host.engine.done) > before + calls:
            raise KeyboardInterrupt

    host.engine.interfere = kill
    with pytest.raises(KeyboardInterrupt):
        host.attempt(entry)
    host.engine.interfere = None


@pytest.mark.parametrize("calls", range(1, 9))
@pytest.mark.parametrize("then", [{}, {"user": "1"}], ids=["same", "changed"])
@pytest.mark.parametrize("broken", [UNHEALTHY, CRASHING], ids=["unhealthy", "crashing"])
def test_the_last_working_container_survives_an_interruption(broken: Any, then: Any, calls: int, host: Host) -> None:
    host.apply(WEB)
    before = running(host)
    interrupt(host, broken, calls)
    assert "The previous container is restored." in host.attempt({**broken, **then})["msg"]
    assert running(host) == before


def test_the_previous_container_goes_after_the_new_one_is_healthy(host: Host) -> None:
    host.apply(WEB)
    interrupt(host, {**WEB, "user": "1"}, 4)
    new, previous = host["web"]["Id"], host.names[1]
    assert host.apply({**WEB, "user": "1"}) == [f"wait until container web is healthy, then remove {previous} of an interrupted run"]
    assert (host.names, running(host)) == (["web"], {"web": new})


def test_a_new_container_that_works_is_the_one_to_return_to(host: Host) -> None:
    host.apply(WEB)
    interrupt(host, {**WEB, "user": "1"}, 4)
    before = running(host)
    assert host.attempt(CRASHING)["failed"] and running(host) == before


def on(port: int, name: str, **options: Any) -> dict[str, Any]:
    return {**WEB, "name": name, "publish": [f"{port}:80"], **options}


@pytest.mark.parametrize(
    ("entries", "sentence"),
    [
        ([on(2, "pa", args=["false"]), on(3, "pb")], "Container pb runs again, unchanged."),
        ([on(2, "pa"), on(3, "pb", args=["false"])], "The previous container pa is restored."),
        ([on(2, "pa"), on(1, "pb", args=["false"])], "The previous container pa is restored."),
        ([on(2, "new", args=["false"]), on(3, "pb")], "Container pb runs again, unchanged."),
        ([on(2, "new"), on(3, "pb", args=["false"])], "Container new is stopped, since it had the port"),
        ([on(2, "pa"), on(9, "other", args=["false"], restart="no"), on(3, "pb")], "Container pb runs again, unchanged."),
    ],
    ids=["first", "second", "swap", "new first", "new then second", "between"],
)
def test_a_failed_recreation_leaves_no_other_container_stopped(entries: Any, sentence: str, host: Host) -> None:
    host.apply(on(1, "pa"), on(2, "pb"))
    before = running(host)
    assert sentence in host.attempt(*entries)["msg"]
    assert running(host) == before


def test_a_container_that_shares_no_port_is_not_rolled_back(host: Host) -> None:
    host.apply(on(1, "pa"), on(5, "db"), on(2, "pb"))
    assert host.attempt(on(2, "pa"), on(5, "db", user="1"), on(3, "pb", args=["false"]))["failed"]
    assert host["db"]["Config"]["User"] == "1" and sorted(running(host)) == ["db", "pa", "pb"]


def test_a_container_that_cannot_start_again_is_named(host: Host) -> None:
    host.apply(on(1, "pa"), on(2, "pb"))

    def refuse(call: Call) -> None:
        if call.path == f"/containers/{host['pb']['Id']}/start":
            raise EngineError(str(call), 500, "no space left on device")

    host.engine.interfere = refuse
    assert "Container pb is down, and could not start again" in host.attempt(on(2, "pa", args=["false"]), on(3, "pb"))["msg"]


def test_the_module_does_not_end_while_a_container_waits_for_its_successor(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    host.apply(on(1, "pa"), on(2, "pb"))
    seen, apply = [], ContainersWork.apply
    monkeypatch.setattr(ContainersWork, "apply", lambda work, step: (apply(work, step), seen.append(work.uninterruptible)))
    host.apply(on(2, "pa"), on(1, "pb"))
    assert (seen, host.names) == ([True, True, False], ["pa", "pb"])


@pytest.mark.parametrize(
    ("before", "after", "path"),
    [
        ([], ["data:/cache"], "/cache"),
        ([], ["data:/cache/"], "/cache"),
        ([], ["/srv:/cache"], "/cache"),
        ([], [{"type": "tmpfs", "target": "/cache"}], "/cache"),
        ([], ["data:/cache/data"], "/cache/data"),
        (["/cache"], ["data:/cache"], "/cache"),
        (["/cache"], [], "/cache"),
    ],
)
def test_an_anonymous_volume_stays_behind_only_with_a_label(before: Any, after: Any, path: str, host: Host) -> None:
    host.apply({**WEB, "mounts": before})
    (volume,) = host.engine.volumes
    refused = host.attempt({**WEB, "mounts": after})
    assert not refused["changed"] and f"volume {volume}" in refused["msg"] and f"abandon={path}." in refused["msg"]
    (step,) = host.attempt({**WEB, "mounts": after, "labels": {"meshwork.swarm.abandon": path}})["steps"]
    assert f"{path} stays behind" in step["impact"]


def test_an_anonymous_volume_that_stays_needs_no_warning(host: Host, warnings: list[str]) -> None:
    host.apply(WEB)
    (volume,) = host.engine.volumes
    for mounts, labels in ((["data:/cache2"], {}), (["/cache"], {"meshwork.swarm.abandon": "/cache2"}), ([f"{volume}:/cache"], {})):
        host.apply({**WEB, "mounts": mounts, "labels": labels})
        assert {"Type": "volume", "Name": volume, "Destination": "/cache"} in host["web"]["Mounts"]
    assert not warnings


def test_options_without_a_form_stay_when_mounts_change(host: Host, warnings: list[str]) -> None:
    host.docker_run(Binds=["/srv/db:/db:Z", "logs:/logs:z,nocopy"], Tmpfs={"/run": "uid=33,size=10%", "/tmp": "size=1m,gid=5"})
    tmpfs = [{"type": "tmpfs", "target": "/run"}, {"type": "tmpfs", "target": "/tmp", "tmpfs_options": {"size": "2M", "mode": "1777"}}]
    host.apply({**WEB, "recreate": True, "mounts": ["/srv/db:/db:ro", "logs:/logs", *tmpfs, "new:/new"]})
    settings = host["web"]["HostConfig"]
    assert settings["Binds"][:2] == ["/srv/db:/db:ro,Z", "logs:/logs:nocopy,z"] and not warnings
    assert settings["Tmpfs"] == {"/run": "uid=33,size=10%", "/tmp": "size=2097152,mode=1777,gid=5"}
    mount = {"type": "bind", "source": "/srv/db", "target": "/db", "bind_options": {"non_recursive": True}}
    (step,) = host.attempt({**WEB, "mounts": [mount, "logs:/logs", "new:/new"]})["steps"]
    assert "the mount at /db loses the options Z" in step["impact"] and not warnings


def test_fixed_mac_addresses_stay(host: Host) -> None:
    host.engine.api, addresses = (1, 45), {"bridge": "02:00:00:00:00:01", "front": "02:00:00:00:00:02"}
    containers.pull(host.engine, "shop:1")
    endpoints = {name: {"MacAddress": each} for name, each in addresses.items()}
    body = {"Image": "shop:1", "HostConfig": {"NetworkMode": "bridge"}, "NetworkingConfig": {"EndpointsConfig": endpoints}}
    containers.create(host.engine, "web", body)
    containers.start(host.engine, "web")
    for change in ({"user": "1"}, {"networks": [{"name": "front", "aliases": ["a"]}, "bridge"]}):
        assert host.apply({**WEB, "recreate": True, **change})
        assert {name: each.get("MacAddress") for name, each in host["web"]["NetworkSettings"]["Networks"].items()} == addresses


def test_a_container_in_the_network_of_another_one_can_change(host: Host) -> None:
    host.docker_run("vpn")
    host.docker_run(NetworkMode="container:vpn")
    assert host.apply({**WEB, "recreate": True, "user": "1"})
    assert host["web"]["HostConfig"]["NetworkMode"] == "container:vpn"


def test_a_removed_entrypoint_stays_removed(host: Host) -> None:
    containers.pull(host.engine, "shop:1")
    host.engine.images["shop:1"]["Config"] = {**containers.IMAGE, "Entrypoint": ["/init"]}
    host.apply({**WEB, "command": [""], "args": ["/serve"]})
    host.apply({**WEB, "user": "1"})
    assert (host["web"]["Config"]["Entrypoint"], host["web"]["Config"]["Cmd"]) == (None, ["/serve"])


def test_what_docker_would_refuse_or_move_stops_the_plan(host: Host) -> None:
    host.engine.api = (1, 47)
    assert "working_dir: 'app' is not valid" in host.attempt({**WEB, "working_dir": "app"})["msg"]
    assert "net.ipv4.conf.IFNAME.rp_filter=0` in" in host.attempt({**WEB, "sysctls": {"net.ipv4.conf.eth0.rp_filter": 0}})["msg"]
    assert not host.names


def test_a_container_of_an_older_engine_keeps_the_sysctl_of_its_interface(host: Host) -> None:
    entry = {**WEB, "sysctls": {"net.ipv4.conf.eth0.rp_filter": 0}}
    host.engine.api = (1, 45)
    host.apply(entry)
    before = running(host)
    host.engine.api = (1, 47)
    assert not host.attempt(entry).get("failed") and running(host) == before

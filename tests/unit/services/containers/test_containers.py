# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module containers on a simulated Engine, and the move of containers while their network is recreated."""

import shlex
import socket
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers import boot
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.requested import defined_network
from fakes import containers
from fakes.container_host import FRONT, WEB, Host
from fakes.module import Runner

OPTIONS = {
    "command": "sleep 5",
    "args": ["/serve"],
    "env": {"PORT": "8080", "PASSWORD": "hunter2"},
    "labels": {"vendor": "shop", "tier": "a"},
    "team": "shop",
    "hostname": "www",
    "user": "33",
    "init": True,
    "stop_grace_period": "1m",
    "restart": "no",
    "networks": [{"name": "front", "aliases": ["www"], "ipv4_address": "10.71.0.9"}, "bridge"],
    "publish": ["127.0.0.1:8000-8001:80-81/udp", "[::1]:53:53", "90"],
    "mounts": ["data:/data:ro", "/srv:/srv", "/anonymous", {"type": "tmpfs", "target": "/tmp", "tmpfs_options": {"size": "1M"}}],
    "devices": ["/dev/fuse", "/dev/ttyUSB0:/dev/modem:rw"],
    "privileged": True,
    "healthcheck": {"test": "true", "interval": "5s"},
    "hosts": {"six": "fd00::1", "host": "host-gateway"},
    "dns": {"nameservers": ["192.0.2.53"], "search": ["example.org"]},
    "cap_add": ["net_admin"],
    "ulimits": [{"name": "nofile", "soft": 512}],
    "selinux": {"disable": True, "level": "s0:c1"},
    "seccomp": {"mode": "custom", "profile": {"defaultAction": "SCMP_ACT_ALLOW"}},
    "apparmor": "disabled",
    "no_new_privileges": True,
    "limits": {"cpus": "0.5", "memory": "64M", "swap": "64M", "pids": 9},
    "logging": {"driver": "local", "options": {"max-size": "1m"}},
}


@pytest.fixture
def host(run_module: Runner) -> Host:
    return Host(run_module)


def test_a_new_container_is_pulled_and_starts_at_boot(host: Host) -> None:
    assert host.apply(WEB) == ["pull shop:1", "create container web from shop:1 on bridge"]
    assert host["web"]["State"]["Running"] and host["web"]["HostConfig"]["RestartPolicy"] == {"Name": "unless-stopped"}


@pytest.mark.parametrize("option", OPTIONS)
def test_each_option_recreates_the_container_and_stays_when_it_is_unset(option: str, host: Host) -> None:
    host.apply(WEB)
    (step,) = host.apply({**WEB, option: OPTIONS[option]}) or ["recreate container web: args"]
    assert step.startswith(f"recreate container web: {option}")
    host.apply({"name": "web", "image": "shop:2"})
    assert host.apply({"name": "web", option: OPTIONS[option]}) == []


def test_the_engine_gets_the_options_in_its_own_form(host: Host) -> None:
    host.apply({**WEB, **OPTIONS})
    config, settings = host["web"]["Config"], host["web"]["HostConfig"]
    assert (config["Entrypoint"], config["StopTimeout"], settings["MemorySwap"]) == (["sleep", "5"], 60, 128 * 2**20)
    assert settings["PortBindings"]["81/udp"] == [{"HostIp": "127.0.0.1", "HostPort": "8001"}] and "81/udp" in config["ExposedPorts"]
    assert settings["ExtraHosts"] == ["six:fd00::1", "host:host-gateway"]
    assert {"label=disable", "label=level:s0:c1", "apparmor=unconfined", "no-new-privileges"} < set(settings["SecurityOpt"])


@pytest.mark.parametrize("emptied", [{"env": {}}, {"labels": {}}, {"logging": {"options": {}}}, {"ulimits": []}, {"publish": []}], ids=str)
def test_an_empty_list_removes_what_an_entry_has_set(emptied: dict[str, Any], host: Host) -> None:
    host.apply({**WEB, **OPTIONS})
    assert len(host.apply({**WEB, **emptied})) == 1


def test_a_new_image_brings_its_own_defaults(host: Host) -> None:
    host.apply({**WEB, "limits": {"memory": "8M"}})
    containers.pull(host.engine, "shop:2")
    host.engine.images["shop:2"]["Config"] = {**containers.IMAGE, "Env": ["PORT=9"], "Cmd": ["/new"]}
    host.apply({**WEB, "image": "shop:2", "limits": {"memory": "1G"}})
    config = host["web"]["Config"]
    assert (config["Env"], config["Cmd"], config["Hostname"]) == (["PORT=9"], ["/new"], host["web"]["Id"][:12])
    assert host["web"]["HostConfig"]["MemorySwap"] == 2 * 2**30


def test_all_volumes_stay_through_several_recreations(host: Host) -> None:
    mounts = ["data:/data", "/anonymous"]
    host.apply({**WEB, "mounts": mounts})
    before = sorted(map(str, host["web"]["Mounts"]))
    for change in ({"user": "1"}, {"mounts": [*mounts, "/srv:/srv"]}, {"user": "2"}):
        assert host.apply({**WEB, **change})
        assert sorted(map(str, host["web"]["Mounts"])) == before
    assert host.apply({"name": "web", "state": "absent"}) == ["remove container web"]
    assert len(host.engine.volumes) == 3


def test_a_foreign_container_is_replaced_only_when_asked(host: Host) -> None:
    host.docker_run(Binds=["/srv:/srv:ro,z"], ShmSize=7)
    entry = {**WEB, "mounts": ["/srv:/srv:ro"], "env": {}, "networks": ["bridge"]}
    assert host.apply(entry) == []
    assert "has not created the container, and it differs: user is '', not '1'" in host.attempt({**entry, "user": "1"})["msg"]
    host.apply({**entry, "user": "1", "recreate": True})
    assert (host["web"]["HostConfig"]["Binds"][0], host["web"]["HostConfig"]["ShmSize"]) == ("/srv:/srv:ro,z", 7)


def test_a_container_that_docker_would_remove_with_its_volumes_is_not_stopped(host: Host) -> None:
    host.docker_run(AutoRemove=True)
    assert "started with --rm" in host.attempt({"name": "web", "state": "absent"})["msg"]


def test_the_old_container_runs_again_if_the_new_one_fails(host: Host) -> None:
    host.apply(WEB)
    old = host["web"]["Id"]
    message = host.attempt({**WEB, "args": ["false"]})["msg"]
    (failed,) = host.names[1:]
    assert message == f"Container web has exited with code 1. The previous container is restored. See `docker logs {failed}`."
    assert (host["web"]["Id"], host["web"]["State"]["Running"]) == (old, True)
    assert host.apply(WEB) == [f"remove container {failed}"]


def test_the_old_container_runs_again_if_docker_refuses_to_set_the_new_one_aside(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse_updates(call: Call, *arguments: Any, do: Any = host.engine.do) -> Any:
        if call.path.endswith("/update"):
            raise SwarmError("Docker refused: cannot update a stopped container")
        return do(call, *arguments)

    host.apply(WEB)
    old = host["web"]["Id"]
    monkeypatch.setattr(host.engine, "do", refuse_updates)
    message = host.attempt({**WEB, "args": ["false"]})["msg"]
    assert "The previous container is restored" in message and "docker logs" not in message
    assert (host.names, host["web"]["Id"], host["web"]["State"]["Running"]) == (["web"], old, True)


@pytest.mark.parametrize("last", ["/rename", "/create", "/start", "DELETE"])
def test_the_next_run_completes_a_killed_recreation(last: str, host: Host) -> None:
    host.apply({**WEB, "hostname": "unmanaged"})
    volumes = host["web"]["Mounts"]

    def kill(call: Call) -> None:
        if last in str(call):
            raise KeyboardInterrupt

    host.engine.interfere = kill
    with pytest.raises(KeyboardInterrupt):
        host.attempt({**WEB, "user": "1"})
    host.engine.interfere = None
    host.apply({**WEB, "user": "1"})
    assert (host.names, host["web"]["Mounts"], host["web"]["Config"]["Hostname"]) == (["web"], volumes, "unmanaged")


def test_a_container_stops_and_starts(host: Host) -> None:
    host.apply(WEB)
    assert host.apply({**WEB, "state": "stopped"}) == ["stop container web"]
    assert host.apply(WEB) == ["start container web"]


def test_a_start_is_repeated_until_the_network_is_ready(host: Host) -> None:
    failures = [EngineError("POST", 500, containers.TIMED_OUT)] * 2

    def time_out(call: Call) -> None:
        if call.path.endswith("/start") and failures:
            raise failures.pop()

    host.engine.interfere = time_out
    host.apply({**WEB, "networks": ["front"]})
    assert [call.path.rpartition("/")[2] for call in host.engine.done[-4:]] == ["start", "start", "start", "restart"]


def test_a_program_that_ends_during_the_restart_is_reported_with_its_exit_code(host: Host) -> None:
    failures = {"start": EngineError("POST", 500, containers.TIMED_OUT), "restart": EngineError("POST", 500, "container 1 is not running")}

    def fail_once(call: Call) -> None:
        if failure := failures.pop(call.path.rpartition("/")[2], None):
            raise failure

    host.engine.interfere = fail_once
    assert host.attempt({**WEB, "args": ["false"]})["msg"].startswith("Container web has exited with code 1.")
    assert not failures


def test_a_container_that_crashed_before_the_run_is_not_waited_for(host: Host) -> None:
    crashing, other = {**WEB, "args": ["false"]}, {**WEB, "name": "other"}
    assert host.attempt(crashing)["failed"]
    began = host.run.clock.now

    result = host.attempt(crashing, other)

    assert result["failed"] and "container web: it has exited with code 1, and this run does not change it" in result["msg"]
    assert host["other"]["State"]["Running"] and host.run.clock.now - began < 10


def test_a_crashing_container_is_waited_for_after_the_change_of_an_earlier_one(host: Host) -> None:
    crashing, database = {**WEB, "args": ["false"]}, {**WEB, "name": "db"}
    assert host.attempt(crashing)["failed"]
    assert "Timed out" in host.attempt(database, crashing)["msg"]


def test_an_address_that_the_swarm_has_lost_is_registered_again(host: Host) -> None:
    host.apply({**WEB, "networks": ["front"]})
    host.engine.managed().attachments.clear()
    assert host.apply(WEB) == ["restart container web: on network front, its address 10.71.0.2 is not registered in the swarm"]


def test_two_containers_swap_their_ports(host: Host) -> None:
    def entries(*ports: int) -> list[dict[str, Any]]:
        return [{**WEB, "name": name, "publish": [f"{port}:80"]} for name, port in zip(("aa", "bb"), ports, strict=True)]

    host.apply(*entries(1, 2))
    assert host.apply(*entries(2, 1))[0] == "stop container bb, whose port or address aa needs"


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"image": None}, "has no image"),
        ({"name": "a b"}, "name: 'a b' is not valid"),
        ({"networks": []}, "Use [none] for no network"),
        ({"networks": ["host", "front"]}, "can have no other network"),
        ({"networks": ["host"], "publish": ["81:80"]}, "Docker ignores published ports"),
        ({"networks": [{"name": "bridge", "ipv4_address": "172.17.0.9"}]}, "does not support this on the network bridge"),
        ({"networks": ["nosuch"]}, "there is no network nosuch"),
        ({"networks": ["ingress"]}, "is not attachable"),
        ({"networks": [{"name": "front", "ipv4_address": "10.9.0.9"}]}, "is not in a subnet"),
        ({"networks": [{"name": "front", "ipv4_address": "10.71.0.9"}]}, "address 10.71.0.9 is in use by container db"),
        ({"publish": ["127.0.0.1:80:80"]}, "port 80/tcp is in use by container db"),
        ({"publish": [{"target_port": 80, "host_ip": "eth0"}]}, "publish[0].host_ip: 'eth0' is not valid"),
        ({"publish": ["1:1", {"target_port": 0}]}, "publish[1].target_port"),
        ({"devices": ["fuse"]}, "an absolute path"),
        ({"stop_grace_period": "500ms"}, "a whole number of seconds"),
    ],
    ids=lambda each: each if isinstance(each, str) else "",
)
def test_a_mistake_gives_one_message_and_changes_nothing(options: dict[str, Any], message: str, host: Host) -> None:
    db = {**WEB, "name": "db", "publish": ["80:80"], "networks": [{"name": "front", "ipv4_address": "10.71.0.9"}]}
    (line,) = host.attempt(db, {**WEB, **options})["msg"].splitlines()
    assert line.startswith("containers[1] (") and message in line and not host.names


@pytest.mark.parametrize("exists", [True, False])
def test_a_fixed_address_on_a_macvlan_network_of_the_swarm_is_refused(exists: bool, host: Host) -> None:
    lan = {"name": "lan", "driver": "macvlan", "attachable": True}
    assert not exists or host.run("networks", host.engine, {"networks": [lan]})["changed"]
    planned = {"planned_networks": ["lan"], "_swarm_networks": {"lan": defined_network(lan)}}
    entry = {**WEB, "networks": [{"name": "lan", "ipv4_address": "192.0.2.9"}]}
    assert "Docker ignores a fixed address" in host.run("containers", host.engine, {"containers": [entry], **planned}, check=True)["msg"]


def test_a_drained_node_keeps_its_container_since_no_new_one_could_start(host: Host) -> None:
    host.apply({**WEB, "networks": ["front"]})

    def attempt(**options: Any) -> dict[str, Any]:
        return host.run("containers", host.engine, {"containers": [{**WEB, **options}], "_availability": "drain"})

    assert not attempt()["failed"]
    assert "the availability of this node is drain" in attempt(user="1")["msg"]
    assert not attempt(networks=[{"name": "bridge"}])["failed"]


def test_a_port_of_another_program_is_found_in_the_plan(host: Host) -> None:
    host.engine.on_this_host = True
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        message = host.attempt({**WEB, "publish": [f"127.0.0.1:{port}:80"]}, check=True)["msg"]
    assert f"port {port}/tcp is in use by a service or a program of this host" in message
    assert not host.attempt({**WEB, "publish": [f"127.0.0.1:{port}:80"]}, check=True)["failed"]


def test_the_unit_is_installed_only_with_containers_and_systemd() -> None:
    states = [("", True, False), (boot.TEXT, True, False), (None, True, False), (boot.TEXT, False, False), (boot.TEXT, False, True)]
    assert [[step.action for step in boot.boot_steps(*each)] for each in states] == [["install"], [], [], [], ["remove"]]


@pytest.mark.parametrize(
    ("error", "status", "calls"),
    [
        ("could not find a network matching network mode front", 0, "start a, start a, restart a, restart a, start b, restart b"),
        ("port is already allocated", 1, "start a, start b, restart b"),
    ],
)
def test_the_unit_repeats_at_once_only_a_start_that_fails_at_random(tmp_path: Path, error: str, status: int, calls: str) -> None:
    (tmp_path / "docker").write_text(f"""#!/bin/sh
        case $1 in ps) echo 1; exit;; inspect) printf 'always /a\\nno /c\\nunless-stopped /b\\n'; exit;; esac
        echo "$*" >>calls
        [ $2 = b ] || [ $(grep -cx "$*" calls) -gt 1 ] || {{ echo {error} >&2; exit 1; }}""")
    (tmp_path / "docker").chmod(0o755)
    (line,) = (each for each in boot.TEXT.splitlines() if each.startswith("ExecStart="))
    command = shlex.split(line.removeprefix("ExecStart=").replace("$$", "$"))
    done = subprocess.run(command, cwd=tmp_path, env={"PATH": f"{tmp_path}:/usr/bin:/bin"}, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr.strip()) == (status, error if status else "")
    assert (tmp_path / "calls").read_text().splitlines() == calls.split(", ")


def replace_network(host: Host, subnet: str) -> list[str]:
    """Does what the role networks does. Returns the steps of check mode."""
    network = {**FRONT, "subnets": [{"subnet": subnet}], "encrypted": True, "replace": "rolling"}
    options = {"networks": [network], "_container_nodes": [host.engine.node_id]}
    planned = host.run("networks", host.engine, options, check=True)
    for _move in range(4):
        move = host.run("networks", host.engine, options)["_move"]
        assert host.run("attachments", host.engine, {"attachments": [], "_move": move, "cluster_info": move["cluster_info"]})["changed"]
        assert host["web"]["NetworkSettings"]["Networks"]
        assert host.attempt({**WEB, "networks": ["front"]})["steps"] == []
    assert "_move" not in host.run("networks", host.engine, options)
    assert not host.run("networks", host.engine, options)["changed"]
    return [step["action"] for step in planned["steps"]]


@pytest.mark.parametrize(("subnet", "address"), [("10.71.0.0/24", "10.71.0.9"), ("10.72.0.0/24", "10.72.0.2")])
def test_a_container_moves_with_its_aliases_and_its_address_if_that_fits(subnet: str, address: str, host: Host) -> None:
    # Engine 20.10 adds the short ID, which must not be there twice
    host.engine.api = (1, 41)
    host.apply({**WEB, "networks": OPTIONS["networks"][:1]})
    assert replace_network(host, subnet) == ["create", "connect", "disconnect", "remove", "create", "connect", "disconnect", "remove"]
    ((name, endpoint),) = host["web"]["NetworkSettings"]["Networks"].items()
    assert (name, endpoint["Aliases"][0], len(endpoint["Aliases"]), endpoint["IPAddress"]) == ("front", "www", 2, address)


def test_a_stopped_container_with_the_same_fixed_address_does_not_stop_a_move(host: Host) -> None:
    entry = {**WEB, "networks": OPTIONS["networks"][:1]}
    host.apply(entry)
    assert "The previous container is restored" in host.attempt({**entry, "args": ["false"]})["msg"]
    options = {"networks": [{**FRONT, "encrypted": True, "replace": "rolling"}], "_container_nodes": [host.engine.node_id]}
    for _move in range(4):
        move = host.run("networks", host.engine, options)["_move"]
        moved = host.run("attachments", host.engine, {"attachments": [], "_move": move, "cluster_info": move["cluster_info"]})
        assert not moved["failed"], moved["msg"]
    assert "_move" not in host.run("networks", host.engine, options)
    assert {name: each["IPAddress"] for name, each in host["web"]["NetworkSettings"]["Networks"].items()} == {"front": "10.71.0.9"}


@pytest.mark.parametrize(
    ("change", "nodes", "message"),
    [
        ({}, None, "this module cannot move them: web"),
        ({}, ["other"], "are not in this run"),
        ({"replace": "unused"}, [], "Set `replace: rolling` to move"),
        ({"attachable": False}, [], "the new network is not attachable"),
    ],
)
def test_a_replacement_does_not_begin_if_a_container_cannot_move(change: dict[str, Any], nodes: Any, message: str, host: Host) -> None:
    host.apply({**WEB, "networks": ["front"]})
    network = {**FRONT, "encrypted": True, "replace": "rolling", **change}
    result = host.run("networks", host.engine, {"networks": [network], "_container_nodes": nodes})
    assert message in result["msg"] and not result["changed"]


def test_a_stopped_container_gets_the_recreated_network(host: Host) -> None:
    host.apply({**WEB, "networks": ["front"], "state": "stopped"})
    options = {"networks": [{**FRONT, "encrypted": True, "replace": "rolling"}], "_container_nodes": []}
    assert host.run("networks", host.engine, options)["changed"]
    host.apply(WEB)
    assert host["web"]["NetworkSettings"]["Networks"]["front"]["NetworkID"] in host.engine.managed().networks

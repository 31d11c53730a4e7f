# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The readers find Docker's namespaces in the kernel of this machine, whatever their paths are."""

import ctypes
import functools
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import balancers
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import mounted_namespaces
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.links import vteps
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.mounted_namespaces import (
    MOUNTS,
    namespace_names,
    overlay_namespaces,
    read_links,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_namespaces import kinds_of
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import read_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_encryption import Encryption
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_networks import (
    read_encrypted_vnis,
    read_unprotected,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_overlays import read_options_in_use
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

from .test_guard import OF_DOCKER
from .test_guard_kernel import NEW_NETWORK, pytestmark, shell

__all__ = ["pytestmark"]

NEW_MOUNTS = 0x20000
ID, MAC = "abcdefghij0123456789klmno", "02:42:0a:00:01:05"
VNIS = "com.docker.network.driver.overlay.vxlanid_list"
PATHS = [f"/run/docker/netns/1-{ID[:10]}", f"/run/docker/netns/overlay/0-{ID}", "/run/another exec-root/any"]
OVERLAY = f"""ip link add tunnel0 type vxlan id 4099 dstport 7789
ip neigh add 10.0.1.5 lladdr {MAC} dev tunnel0; bridge fdb add {MAC} dev tunnel0 dst 192.0.2.2"""
ENDPOINT = f"ip link add eth0 address {MAC} type veth; ip address add 10.0.1.9/24 dev eth0"
HOST: Any = SimpleNamespace(
    run=lambda _command: SimpleNamespace(output="active"),
    exists=lambda path: path == guard.WANTED_LINK,
    read=lambda _path: None,
    write=lambda _file: None,
)


@pytest.fixture
def api(monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The answers of an Engine with one task on the encrypted network back."""
    answers = {
        "/networks": [{"Id": ID, "Name": "back", "Options": {"encrypted": "", VNIS: "4099"}}],
        f"/networks/{ID}": {"Containers": {"any-name": {"MacAddress": MAC, "IPv4Address": "10.0.1.9/24"}}},
        "/containers/json": [{"NetworkSettings": {"Networks": {"back": {"NetworkID": ID, "IPAddress": "10.0.1.3"}}}}],
    }
    engine = SimpleNamespace(get=lambda path, _query=None: answers[path])
    for module in (read_networks, balancers):
        monkeypatch.setattr(module, "local_engine", lambda: nullcontext(engine))
    monkeypatch.setattr(mounted_namespaces, "MOUNTS", MOUNTS)
    monkeypatch.setattr(read_networks, "RETRY_SECONDS", 600)
    return answers


def isolated(test: Any) -> Any:
    """Run a test in a thread with its own network and its own /run."""

    def in_thread(arguments: dict[str, Any]) -> None:
        assert ctypes.CDLL(None).unshare(NEW_MOUNTS | NEW_NETWORK) == 0
        shell("mount --make-rprivate / && mount -t tmpfs none /run")
        test(**arguments)

    @functools.wraps(test)
    def run(**arguments: Any) -> None:
        with ThreadPoolExecutor(1) as pool:
            pool.submit(in_thread, arguments).result()

    return run


def create(path: str, commands: str) -> None:
    shell(f"mkdir -p '{Path(path).parent}' && touch '{path}' && unshare --net='{path}' sh -ec '{commands}'")


def repairs(encryption: Encryption, saved: str) -> list[str]:
    stored: Any = SimpleNamespace(saved={4: saved}, unread=set(), errors=[])
    return [step.description for step in encryption.repairs(stored)]


@pytest.mark.parametrize("path", PATHS)
@isolated
def test_each_reader_finds_an_overlay_network(api: Any, path: str) -> None:
    create(path, OVERLAY)
    assert read_unprotected(HOST) == ["back"]
    (line,) = Encryption(HOST, can_mark=True).mark()
    assert line.startswith("network back: added table")
    shell(f"nsenter --net='{path}' nft list table bridge meshwork_encryption | grep -F 'tunnel*'")
    assert read_unprotected(HOST) == []
    assert read_options_in_use() == {"data_path_port": 7789, "encrypted": True}
    namespaces = read_links(namespace_names())
    name = overlay_namespaces(namespaces)[4099]
    assert vteps(name) == {"10.0.1.5": "192.0.2.2"}
    assert kinds_of(namespaces, {})[name] == "network"


def test_the_guard_does_not_wait_for_a_docker_that_starts(api: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    started, answered = threading.Event(), []
    monkeypatch.setattr(read_networks, "read_networks", lambda: answered.append(started.wait(60)) or [])
    starting: Any = SimpleNamespace(run=lambda _command: SimpleNamespace(output="activating"))
    read_networks.Networks(starting).observe([], [4099], [])
    assert answered == []
    started.set()


@isolated
def test_a_container_with_its_own_vxlan_is_no_overlay_network(api: Any) -> None:
    create("/run/docker/netns/0123456789ab", f"{OVERLAY}; {ENDPOINT}")
    assert list(Encryption(HOST, can_mark=True).mark()) == []
    assert read_options_in_use() == {}


@isolated
def test_a_plain_network_with_the_path_and_the_vni_of_an_encrypted_one_gets_no_table(api: Any) -> None:
    create(PATHS[0], OVERLAY)
    encryption = Encryption(HOST, can_mark=True)
    assert len(list(encryption.mark())) == 1
    shell(f"umount {PATHS[0]}")
    create(PATHS[0], OVERLAY)
    del api["/networks"][0]["Options"]["encrypted"]
    assert list(encryption.mark()) == []
    assert encryption.encrypted == []


@isolated
def test_a_guard_without_the_namespace_says_so_once_and_restores_the_rules_of_docker(api: Any) -> None:
    encryption = Encryption(HOST, can_mark=True)
    assert (list(encryption.mark()), repairs(encryption, OF_DOCKER[4])) == ([], [])
    first, (line,), third = (list(encryption.check_namespaces()) for _check in range(3))
    assert "no table for the encrypted network back" in line
    assert (first, third, encryption.needs_check) == ([], [], False)
    assert (read_unprotected(HOST), read_encrypted_vnis()) == (["back"], {4099})
    assert len(repairs(encryption, "")) == 2

    repairs(encryption, OF_DOCKER[4])
    api["/containers/json"] = []
    assert (repairs(encryption, ""), read_unprotected(HOST)) == ([], [])


@isolated
def test_a_network_without_the_option_for_its_vni_is_named(api: Any) -> None:
    create(PATHS[1], OVERLAY)
    del api["/networks"][0]["Options"][VNIS]
    encryption = Encryption(HOST, can_mark=True)
    assert list(encryption.mark()) == []
    assert [network.name for network in encryption.networks.hidden] == read_unprotected(HOST) == ["back"]


@isolated
def test_an_idle_guard_asks_the_engine_nothing(api: Any) -> None:
    create(PATHS[1], OVERLAY)
    encryption = Encryption(HOST, can_mark=True)
    list(encryption.mark())
    answer = encryption.networks.answer
    encryption.networks.learn()
    assert (list(encryption.mark()), repairs(encryption, OF_DOCKER[4])) == ([], [])
    assert encryption.networks.answer is answer


@isolated
def test_a_load_balancer_is_found_by_its_endpoint(api: Any) -> None:
    usual = f"lb_{ID[:9]}"
    create(PATHS[1], OVERLAY)
    assert balancers.find_balancers([usual]) == {}
    create("/run/docker/netns/balancers/any", ENDPOINT)
    assert balancers.find_balancers([usual]) == {usual: "balancers/any"}


@pytest.mark.parametrize(("key", "exists"), [("ingress-sbox", True), ("another name", True), ("0123456789abcdef" * 4, False)])
@isolated
def test_only_the_api_shows_that_the_ingress_sandbox_is_missing(api: Any, key: str, exists: bool) -> None:
    api["/networks"][0]["Ingress"] = True
    api[f"/networks/{ID}"]["Containers"] = {key: {}}
    with balancers.local_engine() as engine:
        assert balancers.has_ingress_sandbox(engine) is exists


@isolated
def test_namespaces_that_only_dockerd_sees_are_found_and_entered(api: Any) -> None:
    script = f"echo $$ >/run/docker.pid; touch /run/private; unshare --net=/run/private sh -ec '{OVERLAY}'; echo; cat"
    with subprocess.Popen(["unshare", "--mount", "sh", "-ec", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as dockerd:
        dockerd.stdout.readline()
        found = overlay_namespaces(read_links(namespace_names()))[4099]
        # the API has the path of a container as dockerd sees it
        assert vteps(found) == vteps("/run/private") == {"10.0.1.5": "192.0.2.2"}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compose files become options of the modules. tests/unit/stacks compares the services with those of `docker stack deploy`."""

from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import Stack, convert_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.load import load_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Content

STACK = {"com.docker.stack.namespace": "shop"}
FILES = {"/srv/key": b"\x00key"}


def converted(content: dict[str, Any], *ignored: str) -> Stack:
    """The stack `shop` of a file with this content."""

    def read(path: str) -> str:
        if path != "/srv/compose.yml":
            raise FileNotFoundError(2, "No such file or directory")
        return yaml.safe_dump(content, sort_keys=False)

    def read_bytes(path: str) -> bytes:
        if path not in FILES:
            raise FileNotFoundError(2, "No such file or directory")
        return FILES[path]

    return convert_project(
        load_project(["/srv/compose.yml"], read, {}, (), "shop"), lambda options: Content(read_bytes(options["file"])), ignored
    )


def service(ignored: tuple[str, ...] = (), **options: Any) -> dict[str, Any]:
    """The options for the module `services` of a service with these options."""
    stack = converted({"services": {"web": {"image": "nginx", **options}}, "volumes": {"data": {}}}, *ignored)
    assert stack.problems == ()
    return stack.services[0]


def test_only_networks_in_use_are_created() -> None:
    networks = {
        "back": {"driver": "bridge", "internal": True, "labels": {"tier": "b"}},
        "unused": {},
        "theirs": {"external": True, "name": "front"},
    }
    stack = converted(
        {"services": {"web": {"image": "nginx", "networks": ["theirs", "back"]}, "db": {"image": "db"}}, "networks": networks}
    )
    common = {"driver": "overlay", "attachable": False}
    assert list(stack.networks) == [
        {"name": "shop_default", **common, "internal": False, "labels": STACK},
        {"name": "shop_back", **common, "internal": True, "labels": {"tier": "b", **STACK}},
    ]
    web = next(each for each in stack.services if each["name"] == "shop_web")
    assert web["networks"] == [{"name": "front", "aliases": ["web"]}, {"name": "shop_back", "aliases": ["web"]}]


def test_driver_options_become_options_of_the_network() -> None:
    options = {
        "encrypted": "",
        "com.docker.network.driver.mtu": "1450",
        "com.docker.network.driver.overlay.vxlanid_list": "5001",
        "com.docker.network.bridge.name": "br-shop",
        "other": "1",
    }
    ipam = {"driver": "default", "config": [{"subnet": "10.1.2.0/24", "gateway": "10.1.2.9", "aux_addresses": {"a": "10.1.2.3"}}]}
    stack = converted({"services": {"web": {"image": "nginx"}}, "networks": {"default": {"driver_opts": options, "ipam": ipam}}})
    found = stack.networks[0]
    assert (found["encrypted"], found["mtu"], found["vnis"], found["driver_opts"]) == (True, 1372, [5001], {"other": "1"})
    assert found["subnets"] == [{"subnet": "10.1.2.0/24", "gateway": "10.1.2.9"}] and "ipam_driver" not in found


def test_secrets_and_configs_have_their_contents() -> None:
    stack = converted(
        {
            "services": {"web": {"image": "nginx", "secrets": ["key", "theirs"]}},
            "secrets": {"key": {"file": "key"}, "theirs": {"external": True}, "vault": {"driver": "vault", "driver_opts": {"path": "x"}}},
            "configs": {"site": {"content": "port 80", "name": "site-1", "template_driver": "golang"}},
        }
    )
    assert list(stack.secrets) == [
        {"name": "shop_key", "labels": STACK, "content_base64": "AGtleQ=="},
        {"name": "shop_vault", "labels": STACK, "driver": {"name": "vault", "options": {"path": "x"}}},
    ]
    assert list(stack.configs) == [{"name": "site-1", "labels": STACK, "template_driver": "golang", "content": "port 80"}]
    assert [each["source"] for each in stack.services[0]["secrets"]] == ["shop_key", "theirs"]


def test_a_missing_file_of_a_secret_is_an_error() -> None:
    with pytest.raises(SwarmError) as raised:
        converted({"services": {"web": {"image": "nginx", "secrets": ["key"]}}, "secrets": {"key": {"file": "nonesuch"}}})
    assert str(raised.value) == (
        "stack shop: secrets.key.file: cannot read /srv/nonesuch on the controller (No such file or directory). Create the file."
    )


@pytest.mark.parametrize(
    ("written", "option", "value"),
    [
        ({"restart": "on-failure:3"}, "restart_policy", {"condition": "on-failure", "max_attempts": 3}),
        ({"restart": "always", "deploy": {"restart_policy": {"delay": "1s"}}}, "restart_policy", {"delay": "1s"}),
        ({"mem_limit": "50M", "cpus": 0.5, "deploy": {"resources": {"limits": {"cpus": "1"}}}}, "limits", {"cpus": "1", "memory": "50M"}),
        (
            {"tmpfs": ["/run:size=1m,mode=1777,ro,exec"]},
            "mounts",
            [{"type": "tmpfs", "target": "/run", "read_only": True, "tmpfs_options": {"size": "1m", "mode": "1777", "options": ["exec"]}}],
        ),
        ({"scale": 3}, "replicas", 3),
        ({"network_mode": "host"}, "networks", [{"name": "host"}]),
        ({"platform": "linux/arm64/v8"}, "placement", {"platforms": [{"os": "linux", "architecture": "arm64"}]}),
        ({"cap_add": ["all", "SYS_TIME"], "cap_drop": ["MKNOD"]}, "cap_add", ["ALL"]),
        ({"security_opt": ["no-new-privileges=true"]}, "no_new_privileges", True),
        ({"dns_opt": ["ndots:2"], "dns": "10.0.0.2"}, "dns", {"nameservers": ["10.0.0.2"], "options": ["ndots:2"]}),
        ({"dns": "${UNSET:-}", "dns_search": "example.com"}, "dns", {"search": ["example.com"]}),
        ({"healthcheck": {"test": ["NONE"]}}, "healthcheck", {"disable": True}),
        ({"build": ".", "image": None}, "image", "shop-web:latest"),
    ],
)
def test_options_that_docker_stack_deploy_lacks(written: dict[str, Any], option: str, value: Any) -> None:
    assert service(**written)[option] == value


def test_a_variable_without_a_value_removes_that_of_the_image() -> None:
    assert service(environment=["A=1", "UNSET"])["env"] == {"A": "1", "UNSET": None}


def test_names_for_addresses_have_the_order_of_docker_stack_deploy() -> None:
    entries = {"web": "10.0.0.5", "host.docker.internal": "host-gateway"}
    assert list(service(extra_hosts=entries)["hosts"]) == ["host.docker.internal", "web"]
    listed = [f"{name}={address}" for name, address in entries.items()]
    assert list(service(extra_hosts=listed)["hosts"]) == ["web", "host.docker.internal"]


def test_a_group_of_cluster_volumes_keeps_its_name() -> None:
    volumes = [{"type": "cluster", "source": source, "target": f"/{source}"} for source in ("data", "group:fast")]
    assert [mount["source"] for mount in service(volumes=volumes)["mounts"]] == ["shop_data", "group:fast"]


@pytest.mark.parametrize(
    ("volume", "options"),
    [
        ("/srv:/srv:z", None),
        ({"type": "bind", "source": "/srv", "target": "/srv", "bind": {"create_host_path": True}}, {"non_recursive": False}),
    ],
)
def test_bind_options_are_set_if_docker_stack_deploy_sets_them(volume: Any, options: Any) -> None:
    """Docker replaces the tasks if the section is missing later."""
    assert service(volumes=[volume])["mounts"][0].get("bind_options") == options


def test_services_start_after_those_that_must_be_healthy_or_complete() -> None:
    def after(**conditions: str) -> dict[str, Any]:
        return {"image": "x", "depends_on": {name: {"condition": f"service_{each}"} for name, each in conditions.items()}}

    services = {
        "web": after(api="healthy", cache="started"),
        "api": after(migration="completed_successfully"),
        "migration": after(db="healthy"),
        "cache": {"image": "x"},
        "db": {"image": "x"},
    }
    stack = converted({"services": services})
    assert stack.waves == (("shop_cache", "shop_db"), ("shop_migration",), ("shop_api",), ("shop_web",))
    assert {each["name"]: each["mode"] for each in stack.services if each["mode"] != "replicated"} == {"shop_migration": "replicated-job"}


def test_options_that_a_swarm_does_not_need_pass_in_silence() -> None:
    web = {"image": "x", "container_name": "web", "links": ["db"], "volumes": ["/a:/a:z"], "oom_kill_disable": False}
    assert converted({"services": {"web": web, "db": {"build": "."}}}).problems == ()


@pytest.mark.parametrize(
    ("written", "option", "shown"),
    [
        ({"privileged": True}, "privileged", "privileged, and the containers would run without these privileges"),
        ({"shm_size": "1g"}, "shm_size", "shm_size, and /dev/shm would have 64 MiB"),
        ({"pid": "host"}, "pid", "pid, and the containers would run without this setting"),
        ({"networks": {"default": {"ipv4_address": "10.0.0.5"}}}, "ipv4_address", "ipv4_address (network default), and Docker would"),
        ({"devices": ["/dev/sda"]}, "devices", "devices, and the containers would have no access to these devices"),
        ({"ports": ["127.0.0.1:80:80"]}, "host_ip", "host_ip (127.0.0.1:80:80), and the port would be open on all addresses of the nodes"),
        ({"network_mode": "none"}, "network_mode", "network_mode (none), and the containers would be on another network"),
        ({"network_mode": "host", "networks": ["default"]}, "network_mode", "network_mode (host), and the containers would be on another"),
        ({"security_opt": ["seccomp:x.json"]}, "security_opt", "security_opt (seccomp:x.json), and the containers would be less isolated"),
    ],
)
def test_options_that_are_dangerous_to_ignore_are_problems(written: dict[str, Any], option: str, shown: str) -> None:
    content = {"services": {"web": {"image": "nginx", **written}}}
    (problem,) = map(str, converted(content).problems)
    assert problem.startswith(f"stack shop: services.web: Docker Swarm does not support {shown}")
    assert problem.endswith(f"Remove the option. To deploy the file as it is, add {option} to `ignore` of the stack.")
    assert converted(content, option).problems == ()


def test_a_macvlan_network_must_exist() -> None:
    (problem,) = map(str, converted({"services": {"web": {"image": "nginx"}}, "networks": {"default": {"driver": "macvlan"}}}).problems)
    assert problem == (
        "stack shop: networks.default.driver: a stack cannot create a network with the driver macvlan. "
        "Create it with swarm_local_networks and swarm_networks, and set `external: true` and its `name` here."
    )

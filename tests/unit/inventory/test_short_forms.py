# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The short forms of Compose and the docker CLI."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES

from .reading import clean, parse, service


def port(published: str, target: str, protocol: str = "tcp") -> dict[str, str]:
    return {"target_port": target, "published_port": published, "protocol": protocol, "mode": "ingress"}


@pytest.mark.parametrize(
    ("short", "long"),
    [
        ("networks: [front, {name: back, aliases: [db]}]", [{"name": "front"}, {"name": "back", "aliases": ["db"]}]),
        ("networks: front", [{"name": "front"}]),
        ("publish: ['8080:80', 53:53/udp, 22:22]", [port("8080", "80"), port("53", "53", "udp"), port("22", "22")]),
        ("publish: [8000-8001:9000-9001]", [port("8000", "9000"), port("8001", "9001")]),
        ("publish: ['0.0.0.0:81:80']", [port("81", "80")]),
        ("publish: [80]", [{"target_port": "80", "protocol": "tcp", "mode": "ingress"}]),
        ("env: [A=1, B=two=2, C=, 'D=a b']", {"A": "1", "B": "two=2", "C": "", "D": "a b"}),
        ("labels: [traefik.enable=true, public]", {"traefik.enable": "true", "public": ""}),
        ("sysctls: [net.core.somaxconn=1024]", {"net.core.somaxconn": "1024"}),
        ("secrets: [db]", [{"source": "db"}]),
        ("configs: [web]", [{"source": "web"}]),
        ("mounts: ['data:/data:ro']", [{"type": "volume", "source": "data", "target": "/data", "read_only": True}]),
        ("mounts: [/cache]", [{"type": "volume", "target": "/cache", "read_only": False}]),
        (
            "mounts: ['/srv:/a=b:rslave', 'data:/data:nocopy']",
            [
                {"type": "bind", "source": "/srv", "target": "/a=b", "read_only": False, "bind_options": {"propagation": "rslave"}},
                {"type": "volume", "source": "data", "target": "/data", "read_only": False, "volume_options": {"no_copy": True}},
            ],
        ),
        ("healthcheck: {test: 'curl -H a,b localhost'}", {"test": ["CMD-SHELL", "curl -H a,b localhost"]}),
        ("command: \"sh -c 'echo a, b'\"", ["sh", "-c", "echo a, b"]),
    ],
)
def test_a_short_form_becomes_the_long_form(short: str, long: Any) -> None:
    assert clean(service(short)) == [{"name": "web", short.partition(":")[0]: long}]


@pytest.mark.parametrize(
    ("text", "long"),
    [
        ("command: 'sh,-c,echo a'", ["sh", "-c", "echo a"]),
        ("healthcheck: {test: 'CMD-SHELL,exit 0'}", {"test": ["CMD-SHELL", "exit 0"]}),
        ("env: A=1 B=2", {"A": "1", "B": "2"}),
        ("publish: ['target_port=80,published_port=8080']", [{"target_port": "80", "published_port": "8080"}]),
        ("cap_add: 'NET_ADMIN,SYS_TIME'", ["NET_ADMIN", "SYS_TIME"]),
        ("replicas: '3'", 3),
    ],
)
def test_a_text_that_ansible_converts_means_the_same_as_for_a_module(text: str, long: Any) -> None:
    assert clean(service(text)) == [{"name": "web", text.partition(":")[0]: long}]


def test_one_string_of_arguments_with_spaces_is_refused() -> None:
    (problem,) = service("args: sleep 5").problems
    assert "swarm_services[0].args: a string with spaces can be one argument or several. Write a list" in problem


def test_the_labels_of_a_node_as_a_list() -> None:
    assert clean(parse("swarm_labels: [db, zone=a]", "swarm_labels")) == {"db": "true", "zone": "a"}


def test_one_subnet() -> None:
    long = {"subnets": [{"subnet": "10.0.9.0/24", "gateway": "10.0.9.1"}]}
    assert clean(parse("swarm_ingress: {subnet: 10.0.9.0/24, gateway: 10.0.9.1}", "swarm_ingress")) == long
    networks = clean(parse("swarm_networks: [{name: a, subnet: 10.0.9.0/24}, {name: a, subnets: [10.0.9.0/24]}]", "swarm_networks"))
    assert networks == [{"name": "a", "subnets": [{"subnet": "10.0.9.0/24"}]}] * 2


@pytest.mark.parametrize("options", ["gateway: 10.0.9.1", "subnet: 10.0.9.0/24, subnets: [10.0.8.0/24]"])
def test_one_subnet_excludes_the_list(options: str) -> None:
    (problem,) = parse(f"swarm_ingress: {{{options}}}", "swarm_ingress").problems
    assert "together with subnet, and without subnets" in problem


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("publish: ['127.0.0.1:80:80']", "publish[0]: a swarm publishes a port on all addresses."),
        ("publish: [80, http]", "publish[1]: 'http' is not valid. Use a port such as 8080:80"),
        ("publish: ['80-82:80-81']", "publish[0]: '80-82:80-81' has 3 published and 2 container ports."),
        ("publish: ['80:80/tpc']", "publish[0]"),
        ("mounts: ['./data:/data']", "mounts[0]: the source is a relative path."),
        ("mounts: ['data:/data:readonly']", "mounts[0]: the mount option readonly is unknown."),
        ("mounts: ['/srv:/data:Z']", "mounts[0]: the mount options z and Z are not supported."),
        ("env: [A]", "env[0]: this entry has no name or no value. Write NAME=value."),
        ("env: [A: 1]", "env[0]: must be a single value, not a mapping. Write NAME=value"),
        ("networks: {front: {}}", "networks: must be a list, not a mapping."),
        ("ulimits: [nofile]", "ulimits[0]: must be a mapping of options, not a single value. Write {name: ...}."),
    ],
)
def test_a_wrong_short_form_gets_one_message(options: str, message: str) -> None:
    (problem,) = service(options).problems
    assert problem.startswith(f"all.yml:2: swarm_services[0].{message}")


def test_the_old_name_of_an_option_is_refused() -> None:
    parsed = parse("swarm_networks: [{name: a, replace_subnet: 10.0.9.0/24}]", "swarm_networks", VARIABLES["swarm_networks"])
    (problem,) = parsed.problems
    assert problem.startswith("all.yml:1: swarm_networks[0]") and "replace_subnet" in problem

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of a service: each case has the YAML in a file, and the long syntax that the loader makes of it."""

from textwrap import dedent, indent
from typing import Any

import pytest
import yaml
from fakes.compose_files import load_files

CASES = {
    "ports: container ports": (
        "ports: [3000, '3001-3002/udp']",
        """
        ports:
          - {target: 3000, protocol: tcp, mode: ingress}
          - {target: 3001, protocol: udp, mode: ingress}
          - {target: 3002, protocol: udp, mode: ingress}
        """,
    ),
    "ports: published ports": (
        """
        ports:
          - 22:22
          - "9090-9091:8080-8081"
          - 8000-8010:80
          - 127.0.0.1:8001:8001
          - 127.0.0.1::5000
          - ::1:6000:6000
          - "[::1]:6001:6001"
        """,
        """
        ports:
          - {target: 22, published: "22", protocol: tcp, mode: ingress}
          - {target: 8080, published: "9090", protocol: tcp, mode: ingress}
          - {target: 8081, published: "9091", protocol: tcp, mode: ingress}
          - {target: 80, published: 8000-8010, protocol: tcp, mode: ingress}
          - {target: 8001, published: "8001", host_ip: 127.0.0.1, protocol: tcp, mode: ingress}
          - {target: 5000, host_ip: 127.0.0.1, protocol: tcp, mode: ingress}
          - {target: 6000, published: "6000", host_ip: "::1", protocol: tcp, mode: ingress}
          - {target: 6001, published: "6001", host_ip: "::1", protocol: tcp, mode: ingress}
        """,
    ),
    "ports: long syntax": (
        "ports: [{target: 80, published: 8080, mode: host, name: web}]",
        "ports: [{target: 80, published: '8080', protocol: tcp, mode: host, name: web}]",
    ),
    "volumes: short syntax": (
        """
        volumes:
          - /var/lib/data
          - ./static:/var/www/html:ro,z
          - ~/configs:/etc/configs
          - /opt/data:/data:rshared
          - C:\\data:/windows
          - data:/var/lib/mysql/:nocopy
        """,
        """
        volumes:
          - {type: volume, target: /var/lib/data}
          - {type: bind, source: /shop/static, target: /var/www/html, read_only: true, bind: {selinux: z}}
          - {type: bind, source: /home/ops/configs, target: /etc/configs}
          - {type: bind, source: /opt/data, target: /data, bind: {propagation: rshared}}
          - {type: bind, source: "C:\\\\data", target: /windows}
          - {type: volume, source: data, target: /var/lib/mysql/, volume: {nocopy: true}}
        """,
    ),
    "volumes: long syntax": (
        """
        volumes:
          - {type: bind, source: ./opt, target: /opt, read_only: "yes"}
          - {type: tmpfs, target: /cache, tmpfs: {size: 10000, mode: 01777}}
        """,
        """
        volumes:
          - {type: bind, source: /shop/opt, target: /opt, read_only: true}
          - {type: tmpfs, target: /cache, tmpfs: {size: '10000', mode: 1023}}
        """,
    ),
    "environment: a list": (
        "environment: [DEBUG=true, EMPTY=, 'URL=http://a/?x=1', PASSED, UNKNOWN]",
        "environment: {DEBUG: 'true', EMPTY: '', URL: 'http://a/?x=1', PASSED: from the controller, UNKNOWN: null}",
    ),
    "environment: a mapping": (
        "environment: {DEBUG: true, ANSWER: yes, RATIO: 1.50, MASK: 022, DAY: 2026-01-31, TIME: 22:22, PASSED: }",
        """
        environment:
          {DEBUG: 'true', ANSWER: 'yes', RATIO: '1.5', MASK: '18', DAY: '2026-01-31', TIME: '22:22', PASSED: from the controller}
        """,
    ),
    "labels and sysctls": (
        "{labels: [com.example.team=blue, com.example.empty], sysctls: {net.core.somaxconn: 1024}}",
        "{labels: {com.example.team: blue, com.example.empty: ''}, sysctls: {net.core.somaxconn: '1024'}}",
    ),
    "commands": (
        """
        entrypoint: ["/run.sh", 80]
        command: bundle exec "thin server" -p 3000
        healthcheck: {test: "curl -f http://localhost || exit 1", interval: 1m30s, retries: 3}
        """,
        """
        entrypoint: [/run.sh, "80"]
        command: [bundle, exec, thin server, -p, "3000"]
        healthcheck: {test: [CMD-SHELL, "curl -f http://localhost || exit 1"], interval: 1m30s, retries: 3}
        """,
    ),
    "the command of the image, and no command": ("{command: null, entrypoint: []}", "{command: null, entrypoint: []}"),
    "networks: a list": ("networks: [front, back]", "networks: {front: {}, back: {}}"),
    "networks: a mapping": (
        "networks: {front: {aliases: [www], ipv4_address: 10.0.0.5}, back: }",
        "networks: {front: {aliases: [www], ipv4_address: 10.0.0.5}, back: {}}",
    ),
    "configs and secrets": (
        "{configs: [app], secrets: [{source: token, target: api, uid: 103, mode: 0440}]}",
        "{configs: [{source: app}], secrets: [{source: token, target: api, uid: '103', mode: 288}]}",
    ),
    "ulimits": (
        "ulimits: {nproc: 65535, nofile: {soft: 20000, hard: 40000}}",
        "ulimits: {nproc: {soft: 65535, hard: 65535}, nofile: {soft: 20000, hard: 40000}}",
    ),
    "extra_hosts": (
        "extra_hosts: ['a=162.242.195.82', 'a:50.31.209.229,10.0.0.1', 'v6=[::1]', 'v6b:::1', without-address]",
        "extra_hosts: {a: [162.242.195.82, 50.31.209.229, 10.0.0.1], v6: ['::1'], v6b: ['::1']}",
    ),
    "a single value for a list": ("{dns: 8.8.8.8, cap_add: KILL}", "{dns: [8.8.8.8], cap_add: [KILL]}"),
    "devices": (
        "devices: [/dev/ttyUSB0, '/dev/sda:/dev/xvda:r', vendor1.com/device=gpu]",
        """
        devices:
          - {source: /dev/ttyUSB0, target: /dev/ttyUSB0, permissions: rwm}
          - {source: /dev/sda, target: /dev/xvda, permissions: r}
          - {source: vendor1.com/device=gpu, target: vendor1.com/device=gpu, permissions: rwm}
        """,
    ),
    "build with an option that no version of Docker has": ("build: {context: ., future: x}", "build: {context: ., future: x}"),
    "deploy": (
        """
        deploy:
          replicas: "2"
          labels: [tier=web]
          resources: {limits: {cpus: 0.50, memory: 50M}}
          restart_policy: {condition: on-failure, delay: 5s}
          update_config: {order: start-first, max_failure_ratio: 0.3}
          placement: {constraints: [node.role==worker], preferences: [{spread: node.labels.zone}]}
        """,
        """
        deploy:
          replicas: 2
          labels: {tier: web}
          resources: {limits: {cpus: "0.5", memory: 50M}}
          restart_policy: {condition: on-failure, delay: 5s}
          update_config: {order: start-first, max_failure_ratio: 0.3}
          placement: {constraints: [node.role==worker], preferences: [{spread: node.labels.zone}]}
        """,
    ),
    "extension fields": ("{x-team: {name: blue}, deploy: {x-zone: 1}}", "{deploy: {}}"),
    "options without a value": ("{ports: , deploy: , environment: }", "{}"),
}
DEFINED = """
networks: {front: {}, back: {}}
volumes: {data: {}}
configs: {app: {content: a}}
secrets: {token: {content: b}}
"""


ALWAYS = {"image": "shop:1", "networks": {"default": {}}}


def load_service(options: str) -> Any:
    """The service with these options in the file."""
    files = {
        "image.yml": "services: {web: {image: shop:1}}",
        "compose.yml": f"services:\n  web:\n{indent(dedent(options), '    ')}\n{DEFINED}",
    }
    return load_files(files, list(files), {"PASSED": "from the controller"}).services["web"]


@pytest.mark.parametrize(("written", "expected"), CASES.values(), ids=CASES)
def test_service_has_the_long_syntax(written: str, expected: str) -> None:
    assert load_service(written) == {**ALWAYS, **yaml.safe_load(expected)}


@pytest.mark.parametrize("expected", [expected for _written, expected in CASES.values()], ids=CASES)
def test_long_syntax_stays_the_same(expected: str) -> None:
    service = {**ALWAYS, **yaml.safe_load(expected)}
    assert load_service(yaml.safe_dump(service)) == service

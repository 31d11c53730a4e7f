# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Feeds changed samples to our own parsers. Any input must give a value or our error, and quickly.

usage: python -m fuzz.parsers SECONDS [SEED]
"""

import copy
import functools
import random
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import values
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import NETWORK
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import convert_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.interpolate import substitute
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.load import load_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Content, Place
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.mounts import TMPFS, VOLUMES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.ports import PORTS

SLOW = 5
"""Seconds of CPU for one input."""
BASE = "services: {web: {image: a, volumes: [/a], ports: ['80:80'], environment: [A=1], logging: {driver: a}}}"
SEVERAL = """
include: [{path: [base.yml], env_file: [.env], project_directory: .}]
x-base: &base {image: 'a:${A:-1}', restart: 'on-failure:3', tmpfs: ['/t:size=1m,mode=700'], cap_add: [kill], label_file: [.env]}
services:
  web: {<<: *base, ports: !override ['81:80'], volumes: !reset [], env_file: [.env, {path: .env, format: raw, required: false}]}
  job:
    extends: {file: base.yml, service: web}
    depends_on: {web: {condition: service_healthy}}
    deploy: {resources: {reservations: {devices: [], generic_resources: [{discrete_resource_spec: {kind: gpu, value: 1}}]}}}
    links: [web]
  idle: {extends: web, profiles: [a], secrets: [{source: k, mode: 400}], devices: ['/dev/a:/dev/b'], credential_spec: {config: c}}
networks: {default: {driver_opts: {com.docker.network.driver.mtu: 1400, com.docker.network.driver.overlay.vxlanid_list: '1,2'}}}
secrets: {k: {environment: A}, e: {external: {name: e}}, d: {driver: d}}
"""
PIECES = (
    *("$", "${", "}", "{", "[", "]", ":-", ":?", ":", ": ", ",", "-", "- ", "'", '"', "\\", "\\0", "#", " #", "=", "/", ".", "~", "@", "_"),
    *("\n", "\r", "\t", " ", "\0", "\ufeff", "\udce9", "²", "٣", "µ", "0", "-1", "65536", "1e999", "9" * 5000, "a" * 300, "export "),
    *("&a ", "*a", "<<: ", "? ", "!reset ", "!override ", "!!binary ", "!!int ", "\n---\n", "null", ".nan", "2024-02-30", "ms", "G"),
)
ODD = (
    None,
    "",
    "a",
    "web",
    "$B",
    "²",
    "a:b:c:d",
    "/",
    "\0",
    -1,
    0,
    1.5,
    10**30,
    True,
    [],
    [None],
    [[]],
    ["a"],
    [{}],
    {},
    {"a": None},
    {"": []},
)


def stack(compose: str, env: str = "A=1") -> None:
    """Load a file alone and after another one, and check the result as the modules do."""

    def read(path: str) -> str:
        return {"/compose.yml": compose, "/base.yml": BASE}.get(path, env)

    for files in (["/compose.yml"], ["/base.yml", "/compose.yml"]):
        with suppress(SwarmError):
            found = convert_project(load_project(files, read, {}, (), "s"), lambda _options: Content(b"a"))
            parse_items(NETWORK, found.networks, "networks")
            parse_items(SERVICE, found.services, "services")


def only(error: type[Exception], parse: Callable[[str], Any]) -> Callable[[str], None]:
    def run(text: str) -> None:
        with suppress(error):
            parse(text)

    return run


FILES = [file.read_text() for file in sorted((Path(__file__).resolve().parents[1] / "integration" / "stacks").glob("*.yml"))]
TARGETS: dict[str, tuple[Callable[[str], None], list[str]]] = {
    "compose": (stack, [*FILES, *[SEVERAL] * 10]),
    "env": (
        lambda text: stack("services: {web: {image: a, env_file: [a, {path: b}]}}", text),
        ["# a\nexport A=1 # b\nB='$A\\''\nC=\"${A:-a}\\n\\0123\"\nD\nE: e", "A=a\nB"],
    ),
    "interpolation": (
        only(ValueError, lambda text: substitute(text, {"A": "a", "B": ""}, str)),
        ["$A $$ ${A} ${B:-${C-{a}}} ${A:+a} ${A:?a}"],
    ),
    "ports": (only(SwarmError, lambda text: PORTS.parse(text, Place("f", "/", "/"))), ["80", "[::1]:80-82:90-92/udp", "10.0.0.1::80"]),
    "mounts": (only(SwarmError, lambda text: VOLUMES.parse(text, Place("f", "/", "/"))), ["a:/a:ro,nocopy", "~/a:/a:z", "C:\\a:D:\\a"]),
    "tmpfs": (only(SwarmError, lambda text: TMPFS.parse(text, Place("f", "/", "/"))), ["/a:ro,exec,size=1m,mode=1777,uid=1"]),
    "durations": (only(ValueError, values.duration), ["1h30m", "0.5s", "0"]),
    "sizes": (only(ValueError, values.size), ["512M", "1.5 gib", "0"]),
}


def with_other_text(text: str, chance: random.Random) -> str:
    for _change in range(chance.choice((1, 1, 2, 5))):
        start, other = chance.randint(0, len(text)), chance.randint(0, len(text))
        text = text[:start] + chance.choice((*PIECES, "", text[other : other + 20])) + text[start + chance.choice((0, 0, 1, 5)) :]
    return text


@functools.cache
def parsed(sample: str) -> Any:
    return yaml.safe_load(sample.replace("!override", "").replace("!reset", ""))


def with_other_value(text: str, chance: random.Random) -> str:
    """A valid YAML document. Most changes of the text do not get past the YAML parser."""
    document = copy.deepcopy(parsed(text))
    containers = [document]
    slots = []
    for container in containers:
        for key in container if isinstance(container, dict) else range(len(container)):
            slots.append((container, key))
            containers += [container[key]] if isinstance(container[key], (dict, list)) else []
    container, key = chance.choice(slots)
    container[key] = chance.choice(ODD) if chance.random() < 0.6 else with_other_text(str(container[key]), chance)
    return str(yaml.safe_dump(document))


def inputs(target: str, chance: random.Random) -> Iterator[str]:
    """Changed samples without an end."""
    while True:
        change = with_other_value if target == "compose" and chance.random() < 0.7 else with_other_text
        yield change(chance.choice(TARGETS[target][1]), chance)


def check(target: str, text: str) -> None:
    """Raises AssertionError with the input if the parser raises another error than ours, or is slow."""
    start = time.process_time()
    try:
        TARGETS[target][0](text)
    except Exception as error:
        raise AssertionError(f"{target} fails with {text!r}") from error
    assert time.process_time() - start < SLOW, f"{target} is slow with {text!r}"


def main(seconds: int, seed: int) -> None:
    print(f"seed {seed}")
    for target in TARGETS:
        end = time.monotonic() + seconds / 2 / (1 if target == "compose" else len(TARGETS) - 1)
        for number, text in enumerate(inputs(target, random.Random(seed)), 1):
            check(target, text)
            if time.monotonic() > end:
                print(f"{target}: {number} inputs")
                break


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]) if sys.argv[2:] else random.randrange(10**9))

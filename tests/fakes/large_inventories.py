# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventories that are large in one way each, and in all ways together. `size` is the number of entries of each kind."""

import json
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

Json = dict[str, Any]
"""An input has the variables of the swarm, and files by a name that ends with .yml. A file can be given as its text."""
IMAGE = "shop:1"
VARIABLES = "group_vars/swarm.yml"
SOURCES = ["192.0.2.0/24"]


def hosts(size: int) -> Json:
    """One manager, and workers. Nothing connects to their addresses."""
    manager, *workers = ({f"host{n}": {"ansible_host": f"198.18.{n // 250}.{n % 250 + 1}"}} for n in range(size))
    groups = {"swarm_managers": {"hosts": manager}, "swarm_workers": {"hosts": {n: own for each in workers for n, own in each.items()}}}
    return {"hosts.yml": {"swarm": {"children": groups}}}


def networks(size: int) -> Json:
    return {
        "swarm_networks": [{"name": f"net{n}", "subnet": f"10.{100 + n // 250}.{n % 250}.0/24", "attachable": True} for n in range(size)]
    }


def contents(size: int) -> Json:
    return {
        f"swarm_{kind}s": [{"name": f"{kind}{n}", "content": f"text of {kind} {n}."} for n in range(size)] for kind in ("secret", "config")
    }


def volumes(size: int) -> Json:
    return {"swarm_volumes": [{"name": f"data{n}"} for n in range(size)]}


def services(size: int) -> Json:
    """Each service has its own objects, port, limit and check. Its volume gives it a pin."""
    entries = [
        {
            "name": f"web{n}",
            "image": IMAGE,
            "check_image": False,
            "networks": [f"net{n}"],
            "secrets": [f"secret{n}"],
            "configs": [f"config{n}"],
            "mounts": [f"data{n}:/data"],
            "publish": [f"{10000 + n}:80"],
            "env": {"NUMBER": f"number {n}"},
        }
        for n in range(size)
    ]
    checks = [{"service": f"web{n}", "port": 80} for n in range(size)]
    limits = [{"port": 10000 + n, "sources": SOURCES} for n in range(size)]
    return {
        **networks(size),
        **contents(size),
        **volumes(size),
        "swarm_services": entries,
        "swarm_checks": checks,
        "swarm_published": limits,
    }


def containers(size: int) -> Json:
    entries = [
        {"name": f"box{n}", "image": IMAGE, "networks": [f"net{n}"], "mounts": [f"box{n}:/data"], "publish": [f"{15000 + n}:80"]}
        for n in range(size)
    ]
    return {**networks(size), "swarm_containers": entries}


def attachments(size: int) -> Json:
    return {**networks(size), "swarm_attachments": [{"container": f"other{n}", "network": f"net{n}"} for n in range(size)]}


def _compose(numbers: range, **options: Any) -> Json:
    entries = {
        f"app{n}": {"image": IMAGE, "ports": [f"{20000 + n}:80"], "volumes": [f"data{n}:/data"], "networks": [f"back{n}"], **options}
        for n in numbers
    }
    return {"services": entries, "volumes": {f"data{n}": {} for n in numbers}, "networks": {f"back{n}": {} for n in numbers}}


def _stacks(files: Json) -> Json:
    entries = [{"name": name, "files": [f"{{{{ inventory_dir }}}}/{name}.yml"], "check_image": False} for name in files]
    return {"swarm_stacks": entries, **{f"{name}.yml": content for name, content in files.items()}}


def stacks(size: int, each: int = 1, **options: Any) -> Json:
    """`size` services, of which a stack has `each`."""
    return _stacks({f"stack{n}": _compose(range(n, min(n + each, size)), **options) for n in range(0, size, each)})


def labels(size: int) -> Json:
    """One service with many labels and variables, on nodes with many labels."""
    values = {f"KEY{n}": f"value {n}" for n in range(size)}
    return {
        "swarm_labels": values,
        "swarm_services": [{"name": "web", "image": IMAGE, "check_image": False, "labels": values, "env": values}],
    }


def port_range(size: int, mode: str = "ingress", limited: bool = True, in_compose: bool = False) -> Json:
    """The highest UDP ports."""
    ports = f"{65536 - size}-65535"
    limits = {"swarm_published": [{"port": ports, "protocol": "udp", "sources": SOURCES}]} if limited else {}
    publish: list[Any] = [f"{ports}:{ports}/udp"]
    if mode == "host":
        names = ("published", "target") if in_compose else ("published_port", "target_port")
        publish = [{**dict.fromkeys(names, port), "protocol": "udp", "mode": mode} for port in range(65536 - size, 65536)]
    if in_compose:
        return {**limits, **_stacks({"phone": {"services": {"rtp": {"image": IMAGE, "ports": publish}}}})}
    return {**limits, "swarm_services": [{"name": "rtp", "image": IMAGE, "check_image": False, "publish": publish}]}


def all_kinds(size: int, **options: Any) -> Json:
    return {**services(size), **containers(size), **attachments(size), **stacks(size, 10, **options)}


def with_mistakes(size: int) -> Json:
    """Each entry has a mistake. The parser finds some, and the planners the others."""
    found = all_kinds(size, cap_add=["NET_ADMINS"])
    mistakes: dict[str, list[Json]] = {
        "swarm_networks": [{"atachable": True}, {"subnet": "10.0.0.300/24"}, {"gateway": "10.99.0.1"}],
        "swarm_secrets": [{"contnet": "text"}],
        "swarm_volumes": [{"state": "gone"}],
        "swarm_services": [{"replicas": "many"}, {"cap_add": ["NET_ADMINS"]}, {"placement": {"constraints": ["node.role == boss"]}}],
        "swarm_containers": [{"restart_policy": "sometimes"}, {"publish": ["70000:80"]}],
        "swarm_attachments": [{"ipv4_address": "10.0.0.300"}],
        "swarm_checks": [{"path": "no slash"}],
        "swarm_published": [{"sources": ["10.0.0.300"]}],
    }
    for name, options in mistakes.items():
        found[name] = [{**entry, **options[n % len(options)]} for n, entry in enumerate(found[name])]
    return found


def aliases(size: int) -> Json:
    """A few lines that expand to `size` values, which is a power of ten."""
    levels = len(str(size)) - 1
    lines = ["my0: &a0 x", *(f"my{n + 1}: &a{n + 1} [{', '.join([f'*a{n}'] * 10)}]" for n in range(levels))]
    return {VARIABLES: "\n".join([*lines, f"swarm_services: [{{name: web, image: web, args: *a{levels}}}]"])}


def nesting(size: int) -> Json:
    return {VARIABLES: "swarm_services: " + "[" * size + "]" * size}


VALID: dict[str, Callable[[int], Json]] = {
    "networks": networks,
    "secrets and configs": contents,
    "volumes": volumes,
    "services": services,
    "containers": containers,
    "attachments": attachments,
    "stacks": stacks,
    "services in one stack": lambda size: stacks(size, size),
    "labels and env": labels,
    "hosts": lambda size: {**services(20), **hosts(size)},
    "port range": port_range,
    "port range in Compose": partial(port_range, in_compose=True),
    "ports in host mode": partial(port_range, mode="host"),
    "all kinds": all_kinds,
}
MISTAKES: dict[str, tuple[Callable[[int], Json], str]] = {
    "all kinds with mistakes": (with_mistakes, "problems. Checked 3 hosts"),
    "aliases": (aliases, "more than 1000000 values"),
    "nesting": (nesting, VARIABLES),
}
"""The inputs that `validate` refuses, each with a part of its output."""


def write_inventory(folder: Path, given: Json) -> Path:
    """Write an input, with three hosts unless it has its own. Returns the file of the hosts."""
    files = {name: content for name, content in given.items() if name.endswith(".yml")}
    variables = {name: value for name, value in given.items() if name not in files}
    (folder / VARIABLES).parent.mkdir(exist_ok=True)
    for name, content in {**hosts(3), VARIABLES: variables, **files}.items():
        (folder / name).write_text(content if isinstance(content, str) else _yaml(content))
    return folder / "hosts.yml"


def _yaml(content: Json) -> str:
    """Each entry gets its own line. Ansible would read a whole file of JSON faster, and without its lines."""
    lines = []
    for name, value in content.items():
        entries = (
            [f"- {json.dumps(each)}" for each in value]
            if isinstance(value, list)
            else [f"{key}: {json.dumps(value[key])}" for key in value]
        )
        lines += [f"{name}:", *(f"  {entry}" for entry in entries)]
    return "\n".join(lines)

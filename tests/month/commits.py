# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A commit of the user's project, its files, and the commands that apply it."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml

from .seen import FLAGS, MANAGER, NODES, SHARE, SHELL_VARIABLE, WORKERS, crashes, is_deaf, lacks_fix

REGISTRY = "10.97.0.1:5000"
STACK = "shop"
NEIGHBOR = "mail"
PROXY = "proxy"
"""A service that runs only on the manager."""
CONTAINER = "tool"
SERVERS = ("store", "store2", "ledger")
"""These databases have one volume: a container, its next name, and a service."""
CONTAINERS = (CONTAINER, *SERVERS[:2])
CONTAINER_NODE = WORKERS[0]
DATABASE_FOLDER = "/var/lib/postgresql/data"
REPOSITORIES = {
    "web": "web",
    "db": "postgres",
    NEIGHBOR: "mail",
    PROXY: "proxy",
    "shop_app": "shop",
    "shop_worker": "shop",
    "shop_db": "postgres",
    CONTAINER: "tool",
    **dict.fromkeys(SERVERS, "postgres"),
}
TAGS = ("1", "2", "3", "9")
"""The registry has these of each image. The first build of the last one crashes."""
PAGE = "build"
"""Each page has this word."""
PORTS = {"web": 8081, "shop_app": 8082}
HOST_PHASES = ("engine", "host", "firewall", "preflight")
"""A month begins with a swarm that runs, and leaves its hosts as they are."""
PRIVATE = "private/all.yml"
"""A file that Ansible skips if it is missing, since the inventory only has a link to it."""
MISSING, MISSPELLED, HIDDEN = "missing", "misspelled", "hidden"
"""Why it skips this file. It also does so if the name of the link misses that of its group, or if a folder has this name."""
PLACES = ("", "group-vars", "play", "other-play", "role")
"""Where an entry is written: in the inventory, in `group_vars` beside a playbook, in the `vars` of one of two playbooks, or in a role."""
type Json = dict[str, Any]


@dataclass(frozen=True)
class Entry:
    """A service, a service of the stack, or a container. `mounts` has a source for each target, which is empty for an anonymous volume.

    `lines` become variables. `options` are further ones of an entry, which only an advice sets.
    """

    name: str
    tag: str = "1"
    replicas: int | None = None
    mounts: Mapping[str, str] = field(default_factory=dict)
    lines: frozenset[str] = frozenset()
    starts_first: bool = False
    has_secret: bool = False
    needs_ssd: bool = False
    needs_manager: bool = False
    check: str = ""
    place: str = ""
    labels: Mapping[str, str] = field(default_factory=dict)
    options: Mapping[str, Any] = field(default_factory=dict)

    @property
    def in_stack(self) -> bool:
        return self.name.startswith(f"{STACK}_")

    @property
    def is_database(self) -> bool:
        return REPOSITORIES[self.name] == "postgres"

    @property
    def image(self) -> str:
        return image_of(self.name, self.tag)

    @property
    def owner(self) -> str:
        return "inventory" if self.place in PLACES[:2] else self.place

    @property
    def kind(self) -> str:
        """The role that deploys it."""
        return "stacks" if self.in_stack else "containers" if self.name in CONTAINERS else "services"

    @property
    def is_on_share(self) -> bool:
        return set(self.mounts.values()) == {SHARE}

    @property
    def constraints(self) -> list[str]:
        return ["node.labels.ssd == yes"] * self.needs_ssd + ["node.role == manager"] * self.needs_manager

    def fails_with(self, build: str) -> bool:
        return crashes(build) or is_deaf(build) or lacks_fix(build, self.name, [f"LINE_{line}=1" for line in self.lines])


def image_of(name: str, tag: str) -> str:
    major = "17." if REPOSITORIES[name] == "postgres" else ""
    return f"{REGISTRY}/{REPOSITORIES[name]}:{major}{tag}"


@dataclass(frozen=True)
class Commit:
    """With `keeps_tag`, the stack has its tag in a variable of `keep_env`. With `reads_shell`, its services get a variable of the shell.

    `patched` is a service of the stack with an entry of its own.
    """

    entries: Mapping[str, Entry]
    keeps_tag: bool = False
    secret: str = "password-0"
    drained: frozenset[str] = frozenset()
    ssd: frozenset[str] = frozenset(WORKERS[:1])
    patched: str = ""
    stack_options: Mapping[str, Any] = field(default_factory=dict)
    reads_shell: bool = False

    def changed(self, name: str, **values: Any) -> Commit:
        return replace(self, entries={**self.entries, name: replace(self.entries[name], **values)})

    def without(self, name: str) -> Commit:
        entries = {key: entry for key, entry in self.entries.items() if key != name}
        return replace(self, entries=entries, patched=self.patched if self.patched in entries else "")

    def place_of(self, name: str) -> str:
        """Return the place of an entry. All services of the stack have one."""
        own = [entry for entry in self.entries.values() if entry.name == name or (entry.in_stack and Entry(name).in_stack)]
        return own[0].place if own else ""

    def follows_variable(self, entry: Entry) -> bool:
        return self.keeps_tag and entry.in_stack and not entry.is_database

    def is_pinned(self, name: str) -> bool:
        """Return whether the user has asked for all replicas on one node, and so on the same files."""
        in_stack = name in [f"{STACK}_{service}" for service in self.stack_options.get("pinned", ())]
        return in_stack or (name in self.entries and "pinned" in self.entries[name].options)

    def suitable_nodes(self, entry: Entry) -> set[str]:
        nodes = {MANAGER} if entry.needs_manager else set(NODES)
        return nodes & self.ssd if entry.needs_ssd else nodes

    def env(self, entry: Entry) -> frozenset[str]:
        """The variables that a service must have. One of them comes from the private file."""
        lines = {*entry.lines, *(["PRIVATE"] if entry.name == "web" else ())}
        return frozenset(f"LINE_{line}=1" for line in lines)

    def labels(self, node: str) -> frozenset[str]:
        return frozenset(["site", *(["ssd"] if node in self.ssd else ())])

    def write(self, folder: Path, connection: Mapping[str, Json], wait_timeout: int, gap: str) -> None:
        """Check this commit out. `connection` has the variables with which Ansible reaches each node."""
        files = {
            "inventory/hosts.yml": self._hosts(connection),
            "inventory/group_vars/swarm.yml": {**self._variables(folder), "swarm_wait_timeout": wait_timeout, "swarm_compare_timeout": 10},
            "compose.yml": self._compose(),
            **{playbook_of(kind, ""): [_play(_import(kind))] for kind in ("services", "stacks", "containers")},
            **self._own_plays(folder),
            **({PRIVATE: {"private_line": "1", "private_label": "a"}} if gap != MISSING else {}),
            **({"inventory/group_vars/all/other.yml": {"other": 1}} if gap == HIDDEN else {}),
        }
        for name, content in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(yaml.dump(json.loads(json.dumps(content)), Dumper=yaml.CSafeDumper, sort_keys=False))
        (folder / ".git").mkdir()
        (folder / "inventory/group_vars" / ("al.yml" if gap == MISSPELLED else "all.yml")).symlink_to(f"../../{PRIVATE}")

    def _hosts(self, connection: Mapping[str, Json]) -> Json:
        hosts = {}
        for node in NODES:
            labels = {"site": "{{ private_label | default(omit) }}", **({"ssd": "yes"} if node in self.ssd else {})}
            hosts[node] = {**connection[node], "swarm_labels": labels, "swarm_availability": "drain" if node in self.drained else "active"}
        if containers := [self._entry(entry) for entry in self.entries.values() if entry.name in CONTAINERS]:
            hosts[CONTAINER_NODE]["swarm_containers"] = containers
        groups = {"swarm_managers": {"hosts": {MANAGER: hosts.pop(MANAGER)}}, "swarm_workers": {"hosts": hosts}}
        return {"swarm": {"children": groups}}

    def _variables(self, folder: Path) -> Json:
        entries = self.entries.values()
        services = self._list("services", "", folder)
        if self.patched:
            services.append({"name": self.patched, "env": {**self._entry(self.entries[self.patched])["env"], "PATCHED": "1"}})
        found: Json = {"swarm_services": services}
        if any(entry.has_secret for entry in entries):
            found["swarm_secrets"] = [{"name": "token", "content": self.secret}]
        if checked := [entry for entry in entries if entry.check and not entry.place]:
            found["swarm_checks"] = [{"service": entry.name, "port": PORTS[entry.name], "contains": entry.check} for entry in checked]
        if stacks := self._list("stacks", "", folder):
            found["swarm_stacks"] = stacks
        return found

    def _list(self, kind: str, place: str, folder: Path) -> list[Json]:
        entries = [entry for entry in self.entries.values() if (entry.kind, entry.place) == (kind, place)]
        if kind == "services" or not entries:
            return [self._entry(entry) for entry in entries]
        tags = [entry.tag for entry in entries if self.follows_variable(entry)]
        kept = {"env": {"TAG": tags[0]}, "keep_env": ["TAG"]} if tags else {}
        return [{"name": STACK, "files": [str(folder / "compose.yml")], **kept, **self.stack_options}]

    def _own_plays(self, folder: Path) -> Json:
        """Return the files with the entries that are not in the inventory, and the playbooks that deploy them."""
        files: Json = {}
        for kind, place in dict.fromkeys((entry.kind, entry.place) for entry in self.entries.values() if entry.place):
            entries, play = self._list(kind, place, folder), _play(_import(kind))
            if place == "group-vars":
                files.setdefault(f"{place}/group_vars/swarm.yml", {})[f"swarm_{kind}"] = entries
            elif place == "role":
                files[f"roles/app/tasks/{kind}.yml"] = [{**_import(kind), "vars": {f"{kind}_list": entries}}]
                play = _play({"ansible.builtin.import_tasks": f"../roles/app/tasks/{kind}.yml"})
            else:
                play["vars"] = {f"swarm_{kind}": entries}
            files[playbook_of(kind, place)] = [play]
        return files

    def _entry(self, entry: Entry) -> Json:
        env = {"NAME": entry.name, **{f"LINE_{line}": "1" for line in sorted(entry.lines)}}
        if entry.name == "web":
            env["LINE_PRIVATE"] = "{{ private_line | default(omit) }}"
        mounts = [f"{source}:{target}" if source else {"type": "volume", "target": target} for target, source in entry.mounts.items()]
        found = {
            "name": entry.name,
            "image": entry.image,
            "env": env,
            "mounts": [*mounts, *([f"{FLAGS}:/flags:ro"] if entry.name == NEIGHBOR else ())],
            "publish": [f"{PORTS[entry.name]}:8080"] if entry.name in PORTS else None,
            "secrets": ["token"] if entry.has_secret else None,
            **self._deploy(entry),
            **entry.options,
        }
        return {name: value for name, value in found.items() if value not in (None, [])}

    def _deploy(self, entry: Entry) -> Json:
        found = {
            "replicas": entry.replicas,
            "labels": dict(entry.labels) or None,
            "update_config": {"order": "start-first"} if entry.starts_first else None,
            "placement": {"constraints": entry.constraints} if entry.constraints else None,
        }
        return {name: value for name, value in found.items() if value is not None}

    def _compose(self) -> Json:
        services, volumes = {}, {}
        of_shell = {SHELL_VARIABLE: f"${{{SHELL_VARIABLE}:-default}}"} if self.reads_shell else {}
        for entry in (entry for entry in self.entries.values() if entry.in_stack):
            services[entry.name.removeprefix(f"{STACK}_")] = {
                "image": image_of(entry.name, "${TAG}") if self.follows_variable(entry) else entry.image,
                "environment": self._entry(entry)["env"] | of_shell,
                "volumes": [f"{source}:{target}" if source else target for target, source in entry.mounts.items()],
                "ports": self._entry(entry).get("publish", []),
                "deploy": self._deploy(entry),
            }
            volumes |= {source: {} for source in entry.mounts.values() if source[:1].isalpha()}
        return {"services": services, "volumes": volumes}


def playbook_of(kind: str, place: str) -> str:
    return str(Path(place, f"{kind}.yml"))


def _import(role: str) -> Json:
    return {"ansible.builtin.import_role": {"name": f"meshwork.swarm.{role}"}}


def _play(task: Json) -> Json:
    return {"hosts": "swarm", "gather_facts": False, "become": True, "tasks": [task]}


@dataclass(frozen=True)
class Command:
    """One call of ansible-playbook in the project."""

    playbook: str
    extra: tuple[str, ...] = ()
    skipped: tuple[str, ...] = ()
    inventory: str = "inventory"
    environment: Mapping[str, str] = field(default_factory=dict)

    @property
    def words(self) -> list[str]:
        skipped = ["--skip-tags", ",".join(self.skipped)] if self.skipped else []
        return ["-i", self.inventory, self.playbook, *skipped, *(word for text in self.extra for word in ("-e", text))]

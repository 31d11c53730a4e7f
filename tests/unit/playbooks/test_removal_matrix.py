# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing disappears without its owner or consent, for each origin of a variable, kind of thing, history and edit.

Ansible resolves each origin once, with a marker in place of the value, and finds its file.
The cells put their values there, and run in this process.
"""

import json
from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import patch

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import STACK_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.own_keys import Place, record_of
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import RECORD, without_record
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.model import merge
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.own_keys import role_settings
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory import owner_names
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.gaps import Gap
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model import removals
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import OwnPlay
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.containers_role.tasks import create_containers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import update_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options, stacks_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Selected
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks
from fakes import containers
from fakes.container_host import Host
from fakes.playing import CHECKOUT
from fakes.site import inventory_with, written_in

from ..operations.test_changed_addresses import swarm

pytestmark = pytest.mark.playbook
NAME, ORIGINAL, EDITED = "swarm_services", "original", "edited"
PROBE = """
import json, pathlib
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import origin
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        run = current_run(self, task_vars)
        sides = {"task": run.own.raw, "inventory": run.inventory(run.host)}
        seen = {"sources": task_vars["ansible_inventory_sources"], "extra": str(pathlib.Path("extra.yml").resolve())}
        for side, raw in sides.items():
            names = [name for name in ("swarm_services", "indirect") if name in raw]
            seen[side] = {name: [raw[name], origin(raw[name]) and origin(raw[name]).path] for name in names}
        pathlib.Path("seen.json").write_text(json.dumps({**seen, "has_gap": bool(run.removal_obstacle)}))
        return {}
"""
PLAY = {"hosts": "m1", "gather_facts": False, "tasks": [{"probe": None}]}
OF_INVENTORY = "inventory/group_vars/all.yml"
LAYOUTS = {
    "inventory": {OF_INVENTORY: {NAME: EDITED}},
    "play": {"plays/play.yml": [{**PLAY, "vars": {NAME: EDITED}}]},
    "play alone": {OF_INVENTORY: {"other": 1}, "plays/play.yml": [{**PLAY, "vars": {NAME: EDITED}}]},
    "role": {
        "plays/play.yml": [{**PLAY, "tasks": [], "roles": ["shop"]}],
        "plays/roles/shop/vars/main.yml": {NAME: EDITED},
        "plays/roles/shop/tasks/main.yml": PLAY["tasks"],
    },
    "vars_files": {"plays/play.yml": [{**PLAY, "vars_files": ["vars/shop.yml"]}], "plays/vars/shop.yml": {NAME: EDITED}},
    "inventory file": {OF_INVENTORY: {"other": 1}, "inventory/more.yml": {"all": {"vars": {NAME: EDITED}}}},
    "-e": {"extra.yml": {NAME: EDITED}},
    "indirect": {OF_INVENTORY: {NAME: "{{ indirect }}", "indirect": ORIGINAL}, "plays/play.yml": [{**PLAY, "vars": {"indirect": EDITED}}]},
    "import": {"plays/play.yml": [{"import_playbook": "other.yml", "vars": {NAME: EDITED}}], "plays/other.yml": [PLAY]},
    "beside the playbook": {"plays/group_vars/all.yml": {NAME: EDITED}},
    "skipped file": {OF_INVENTORY: {NAME: EDITED}, "inventory/host_vars/m1.yml": None},
    "skipped file beside the playbook": {"plays/group_vars/all.yml": {NAME: EDITED}, "plays/host_vars/m1.yml": None},
    "misspelled host": {OF_INVENTORY: {NAME: EDITED}, "inventory/host_vars/mm1.yml": {NAME: ORIGINAL}},
    "misspelled host, whose name has a file beside the playbook": {
        OF_INVENTORY: {NAME: EDITED},
        "inventory/host_vars/mm1.yml": {NAME: ORIGINAL},
        "plays/host_vars/m1.yml": {"other": 1},
    },
    "misspelled group": {OF_INVENTORY: {NAME: EDITED}, "inventory/group_vars/we.yml": {NAME: ORIGINAL}},
    "another inventory": {OF_INVENTORY: {"other": 1}},
}
"""The files of each origin. None is a link without a target."""
IN_SITE = ("inventory", "inventory file", "-e", "import", "skipped file", "misspelled host", "misspelled group", "another inventory")
OF_INVENTORY_ORIGINS = ("inventory", "inventory file", "beside the playbook")
OWNERS = (*OF_INVENTORY_ORIGINS, "play", "role", "vars_files", "indirect", "import")
"""The origins that own their entries. Only those of the inventory own labels and keys."""
FULL = ("A", "B")
EDITS = {"omit": (), "shorten": ("A",), "replace": ("C",), "bare": None}
"""The parts that an edit leaves. A bare variable has its name, and no value."""


@pytest.fixture(scope="module")
def origins(ansible, tmp_path_factory):
    """Return what a task and the inventory have in each origin."""
    found = {}
    for origin, layout in LAYOUTS.items():
        folder = tmp_path_factory.mktemp("origin")
        groups = {name: {"hosts": {"m1": None}} for name in ("swarm_managers", "web")}
        usual = {"inventory/hosts.yml": groups, OF_INVENTORY: {NAME: ORIGINAL}}
        files = {**usual, "plays/play.yml": [PLAY], "extra.yml": {"other": 1}, "plays/action_plugins/probe.py": PROBE, **layout}
        for name, content in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            if content is None:
                (folder / name).symlink_to("missing.yml")
            else:
                (folder / name).write_text(content if isinstance(content, str) else yaml.safe_dump(content))
        (folder / "ansible_collections").symlink_to(CHECKOUT / ".build/collections/ansible_collections")
        ended = ansible.play(["-i", "inventory", "-e", "@extra.yml", "plays/play.yml"], folder)
        assert ended.returncode == 0, ended.output
        found[origin] = json.loads((folder / "seen.json").read_text())
    return found


class Kind(Host):
    """A swarm with things of one kind, whose parts have the names A, B and C.

    `value` returns the variable with these parts. The docker CLI, a module and a role each create or change them.
    """

    def __init__(self, run_module, folder):
        super().__init__(run_module)
        self.folder = folder

    def edited(self, parts):
        return None if parts is None else self.value(parts)

    def run_origin(self, seen, parts, way):
        values = {ORIGINAL: self.value(FULL), EDITED: self.edited(parts), "{{ indirect }}": "{{ indirect }}"}
        task, inventory = {"ansible_inventory_sources": seen["sources"]}, {}
        for variables, side in ((task, "task"), (inventory, "inventory")):
            for name, (marker, file) in seen[side].items():
                variables[name.replace(NAME, self.variable)] = written_in(file, values[marker])
        play = OwnPlay(self.role_name) if way == "role" else None
        run = replace(swarm("m1", {}, **task), planning=way == "site", own_play=play, inventory=inventory_with(**inventory))
        if way == "deploy":
            selection = {"service": ["web"], "stack": ["shop"]}
            run = replace(run, site=run.site.changed(lambda whole: Selected(whole, selection)), selection=selection)
        with (
            patch.object(removals, "inventory_gaps", lambda _own: [Gap("host_vars/m1.yml", "")] if seen["has_gap"] else []),
            patch.object(owner_names, "context", SimpleNamespace(CLIARGS={"extra_vars": [f"@{seen['extra']}"]})),
        ):
            self.role(run)

    def create_service(self, name, parts, labels):
        template = {"ContainerSpec": {"Image": "shop:1", "Env": [f"{part}=1" for part in parts]}}
        spec = {"Name": name, "Labels": labels, "TaskTemplate": template, "Mode": {"Replicated": {"Replicas": 1}}}
        self.engine.do(Call("POST", "/services/create", body=spec))


class Service(Kind):
    variable, role_name = "swarm_services", "services"
    options = staticmethod(services_options)

    def value(self, parts):
        return [{"name": "web", "image": "shop:1", **({"env": dict.fromkeys(parts, "1")} if parts else {})}]

    def cli(self):
        self.create_service("web", FULL, {})

    def module(self, entries):
        self.run(self.role_name, self.engine, {self.role_name: entries})

    def role(self, run):
        if options := self.options(run):
            self.module(options[self.role_name])

    def parts(self):
        specs = [service["Spec"]["TaskTemplate"]["ContainerSpec"] for service in self.engine.get("/services")]
        return {line[0] for spec in specs for line in spec.get("Env") or ()}


class Container(Service):
    variable, role_name = "swarm_containers", "containers"
    options = staticmethod(create_containers)

    def cli(self):
        containers.pull(self.engine, "shop:1")
        containers.create(self.engine, "web", {"Image": "shop:1", "Env": ["A=1", "B=1"], "HostConfig": {"NetworkMode": "default"}})
        containers.start(self.engine, "web")

    def parts(self):
        return {line[0] for name in self.names for line in self[name]["Config"].get("Env") or () if line[1] == "="}


class Stack(Kind):
    """Its parts are its services. The file without any has the service D, since a stack cannot be empty."""

    variable, role_name = "swarm_stacks", "stacks"

    def value(self, parts):
        file = self.folder / f"compose{''.join(parts)}.yml"
        file.write_text(yaml.safe_dump({"services": {part: {"image": "shop:1"} for part in parts or "D"}}))
        return [{"name": "shop", "files": [str(file)]}]

    def cli(self):
        for part in FULL:
            self.create_service(f"shop_{part}", (), {STACK_LABEL: "shop"})

    def module(self, entries, **context):
        request = load_stacks({"stacks": entries, "docker_host": "tcp://127.0.0.1:9", "wait_timeout": 30, **context})
        with patch.object(client, "Engine", lambda _host, _timeout: self.engine):
            plans = plan_modules(request.entries)
        assert not request.problems
        if not any(plan["problems"] for plan in plans.values()):
            apply_stacks(request, plans, True, lambda name, options: self.run(name, self.engine, options))

    def role(self, run):
        if options := stacks_options(run):
            self.module(options["stacks"], **{name: options.get(name) for name in ("_stack_owners", "_has_gap")})

    def parts(self):
        return {service["Spec"]["Name"].removeprefix("shop_") for service in self.engine.get("/services")} - {"D"}


class Label(Kind):
    variable, role_name = "swarm_labels", "nodes"

    @property
    def node(self):
        return next(iter(self.engine.managed().nodes.values()))

    def value(self, parts):
        return dict.fromkeys(parts, "1")

    def cli(self):
        self.node["Spec"]["Labels"] = self.value(FULL)

    def module(self, labels):
        assert not self.run("nodes", self.engine, {"nodes": [{"id": self.node["ID"], "labels": labels}]})["failed"]

    def role(self, run):
        self.module(update_nodes(run)["nodes"][0].get("labels"))

    @property
    def record(self):
        return self.node["Spec"]["Labels"].get(RECORD)

    def parts(self):
        return set(without_record(self.node["Spec"].get("Labels") or {}))


class DaemonKey(Label):
    variable, role_name = "engine_daemon", "engine"
    settings = record = record_of({})

    def cli(self):
        self.module(self.value(FULL))

    def module(self, settings):
        self.settings = merge(self.settings, settings)

    def role(self, run):
        options = configure_engine(run)
        listed, place = options["_role"].get("_listed"), Place(*options["_role"].get("_place", ()))
        found = role_settings(options["settings"], self.settings, self.record, (), listed=listed, is_new=False, place=place)
        self.module(found.settings)
        self.record = found.record

    def parts(self):
        return set(self.settings)


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize("history", ["new", "cli", "version 1", "ours"])
@pytest.mark.parametrize("kind", [Service, Stack, Container, Label, DaemonKey])
@pytest.mark.parametrize("origin", [*LAYOUTS, "module"])
def test_only_the_whole_inventory_removes_what_it_has_set(origins, run_module, tmp_path, origin, kind, history, edit):
    things, parts = kind(run_module, tmp_path), EDITS[edit]
    if history == "cli":
        things.cli()
    elif history == "version 1":
        things.module(things.value(FULL))
    elif history == "ours":
        things.run_origin(origins["inventory"], FULL, "site")
    assert things.parts() == (set() if history == "new" else set(FULL))

    before = things.parts()
    if origin != "module":
        things.run_origin(origins[origin], parts, "site" if origin in IN_SITE else "role")
    elif parts is not None:
        things.module(things.value(parts))

    hides_keys = issubclass(kind, Label) and origin == "beside the playbook"
    empties_stack = kind is Stack and "A" not in (parts or ())
    if parts is None:
        assert things.parts() == before
    elif history == "new":
        assert things.parts() == (set() if origin == "another inventory" else set(parts))
    elif origin in OF_INVENTORY_ORIGINS and history == "ours" and not empties_stack and not hides_keys:
        assert things.parts() == set(parts)
    elif origin == "module" and kind in (Service, Container) and parts and (kind, history) != (Container, "cli"):
        # a dictionary that a task names is exact, but no task recreates the container of another tool unasked
        assert things.parts() == set(parts)
    else:
        assert things.parts() >= set(FULL)


WAYS = [(kind, way) for kind in (Service, Stack, Container, Label, DaemonKey) for way in ("site", "role")]
WAYS += [(Service, "deploy"), (Stack, "deploy")]


@pytest.mark.parametrize("edit", ["shorten", "replace"])
@pytest.mark.parametrize(("kind", "way"), WAYS)
@pytest.mark.parametrize("origin", [*OWNERS, "-e"])
def test_each_owner_deletes_its_own_line_in_each_way(origins, run_module, tmp_path, origin, kind, way, edit):
    things, parts = kind(run_module, tmp_path), EDITS[edit]
    things.run_origin(origins[origin], FULL, "site")
    things.run_origin(origins[origin], parts, way)
    owners = OF_INVENTORY_ORIGINS if issubclass(kind, Label) else OWNERS
    if origin in owners and (kind, edit) != (Stack, "replace"):
        assert things.parts() == set(parts)
    else:
        assert things.parts() >= set(FULL)


@pytest.mark.parametrize("kind", [Service, Stack])
@pytest.mark.parametrize(("old", "new"), [("play", "role"), ("role", "inventory"), ("inventory", "play alone"), ("play", "vars_files")])
def test_a_moved_entry_deletes_a_line_after_one_run_that_deletes_none(origins, run_module, tmp_path, kind, old, new):
    things = kind(run_module, tmp_path)
    for origin, parts in ((old, FULL), (new, "A"), (new, FULL), (old, "A")):
        things.run_origin(origins[origin], parts, "site")
        assert things.parts() == set(FULL)
    things.run_origin(origins[new], "A", "site")
    assert things.parts() == {"A"}


KEY_HISTORIES = {
    "the other has more": [("one", "AB", "AB"), ("other", "ABC", "ABC"), ("one", "AB", "ABC"), ("one", "A", "AC"), ("other", "A", "A")],
    "the other was first": [("other", "ABC", "ABC"), ("one", "AB", "ABC"), ("one", "A", "AC")],
    "the other sets it again": [("one", "AB", "AB"), ("other", "AB", "AB"), ("one", "A", "A"), ("other", "AB", "AB"), ("one", "A", "AB")],
    "no common key": [("one", "A", "A"), ("other", "BC", "ABC"), ("one", "", "BC"), ("other", "B", "B")],
    "moved": [("one", "AB", "AB"), ("other", "A", "AB"), ("other", "AB", "AB"), ("other", "A", "A")],
}
"""The place of each run, the keys that it has, and those on the host after it."""


@pytest.mark.parametrize("kind", [Label, DaemonKey])
@pytest.mark.parametrize("history", KEY_HISTORIES)
@pytest.mark.parametrize(("one", "other"), [("beside the playbook", "inventory"), ("inventory", "beside the playbook")])
def test_each_place_removes_only_the_keys_that_it_has_set(origins, run_module, tmp_path, kind, history, one, other):
    things, places = kind(run_module, tmp_path), {"one": origins[one], "other": origins[other]}
    for place, parts, expected in KEY_HISTORIES[history]:
        things.run_origin(places[place], parts, "site")
        assert things.parts() == set(expected)


@pytest.mark.parametrize("kind", [Label, DaemonKey])
def test_two_places_that_take_turns_change_no_key_and_no_record(origins, run_module, tmp_path, kind):
    things, states = kind(run_module, tmp_path), []
    for origin, parts in [("inventory", "AB"), ("beside the playbook", "BC")] * 3:
        things.run_origin(origins[origin], parts, "site")
        states.append((things.parts(), things.record))
    assert states[1:] == [(set("ABC"), things.record)] * 5


@pytest.mark.parametrize("kind", [Service, Stack, Container])
def test_the_inventory_deletes_a_line_after_a_play_has_deployed_a_copy(origins, run_module, tmp_path, kind):
    things = kind(run_module, tmp_path)
    for origin, parts in (("inventory", FULL), ("play", FULL), ("inventory", "A")):
        things.run_origin(origins[origin], parts, "site")
    assert things.parts() == {"A"}

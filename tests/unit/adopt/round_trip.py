# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts the recorded swarm, loads the files with Ansible, and plans them with the planners of the modules."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import patch

import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import read_documents
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.inventory import VAULT, Adopted, adopt
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.model import Host
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.write import write_files
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES, parse_variable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.whole import is_exact
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes.recorded_swarm import RecordedEngine


def _only_records(step: dict[str, Any]) -> bool:
    return step["action"] == "record" or step["description"].startswith("record that `replicas: 0` stops")


def host(engine: RecordedEngine, **connection: Any) -> Host:
    return Host(engine.answers["/info"]["Name"], read_documents(engine), connection)


class RoundTrip:
    """The inventory of the swarm of a manager, with the variables of this host as `site` reads them."""

    def __init__(self, engine: RecordedEngine, folder: Path) -> None:
        self.adopted: Adopted = adopt([host(engine)])
        write_files(folder, self.adopted.files, VAULT, False, False)
        loader = DataLoader()
        raw = {"inventory_dir": str(folder)}
        for path in (*sorted(folder.glob("group_vars/swarm/*.yml")), folder / "host_vars/node1.yml"):
            raw.update(loader.load_from_file(str(path), unsafe=True, trusted_as_template=True))
        parsed = {name: parse_variable(name, raw[name], Templar(loader, raw).template) for name in raw if name in VARIABLES}
        assert [message for each in parsed.values() for message in each.problems] == []
        self.variables = {name: each.value for name, each in parsed.items()}

    def written(self, path: str) -> Any:
        """The content of a file, without its tags."""
        return yaml.safe_load(self.adopted.files[path].replace(b"!unsafe ", b""))

    def entry(self, variable: str, name: str) -> dict[str, Any]:
        """An entry of a list as it is written."""
        variables = {**self.written("group_vars/swarm/main.yml"), **self.written("host_vars/node1.yml")}
        return next(each for each in variables[variable] if each["name"] == name)

    def _entries(self, engine: RecordedEngine) -> Iterator[tuple[str, dict[str, Any]]]:
        own = self.variables
        node = {"id": engine.answers["/info"]["Swarm"]["NodeID"], "labels": own["swarm_labels"], "availability": own["swarm_availability"]}
        yield "cluster", own["swarm_settings"]
        yield "nodes", {"nodes": [node], "merge_labels": False}
        yield "ingress_network", own["swarm_ingress"]
        yield "networks", {"networks": own["swarm_host_local_networks"], "scope": "local"}
        for module in ("networks", "secrets", "configs", "services", "volumes", "containers"):
            # as after the takeover
            yield module, {module: [{**entry, "exact": True} if is_exact(entry) else entry for entry in own[f"swarm_{module}"]]}

    def plan(self, engine: RecordedEngine) -> list[str]:
        """The steps with their impact, the problems and the warnings. The records of the takeover and of a stop change no object."""
        listed = self.variables["swarm_stacks"]
        stacks = load_stacks({"stacks": listed, "_stack_owners": {stack["name"]: "inventory" for stack in listed}})
        entries = [{"name": str(n), "module": module, "options": options} for n, (module, options) in enumerate(self._entries(engine))]
        with patch.object(client, "Engine", lambda _host, _timeout: engine):
            plans = plan_modules([*entries, *stacks.entries]).values()
        changes = [step for each in plans for step in each["steps"] if not _only_records(step)]
        steps = [" / ".join(filter(None, (step["description"], step.get("impact")))) for step in changes]
        return [*steps, *(problem for each in plans for problem in each["problems"]), *stacks.problems]

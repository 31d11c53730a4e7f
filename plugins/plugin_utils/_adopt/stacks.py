# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Compose file of a stack. It has only what the module `stacks` reads back as it runs now. All else is in the variables."""

import errno
import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from ...module_utils._base.core.docker_names import VNI_OPTION
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.item import STACK_LABEL, Item
from ...module_utils._base.core.stack import stack_of
from ...module_utils._base.core.table import Json, differences, parse
from ...module_utils._networks.definitions.model import ENCRYPTED_OPTION, MTU_OPTION, NETWORK
from ...module_utils._services.secrets.model import config_data
from .._compose.convert import Stack, convert_project
from .._compose.load import load_project
from .._compose.model import Content
from .compose_service import compose_service, own_labels
from .model import filled
from .private import Mixed, Private, add_variable, free_name, marked, with_secrets, with_texts
from .services import exact_differences
from .yaml_text import dump

type Objects = Mapping[str, tuple[Item, Json]]
"""Objects of one kind with their options in the long form, by name."""
_FILE_NAME = re.compile(r"\w[\w.-]*", re.ASCII)


@dataclass
class ComposeFile:
    """The file of a stack. `networks` and `configs` are those that it may define. It refers to all others as external."""

    stack: str
    networks: Objects = field(default_factory=dict)
    configs: Objects = field(default_factory=dict)
    team: str = ""
    pinned: list[str] = field(default_factory=list)
    sections: dict[str, Json] = field(
        default_factory=lambda: {name: {} for name in ("services", "networks", "volumes", "configs", "secrets")}
    )
    contents: dict[str, bytes] = field(default_factory=dict)
    """The files of the configs, by their path from the folder of the Compose file."""
    defined: set[tuple[str, str]] = field(default_factory=set)
    """The sections and the names of the objects that are not external."""

    def add_service(self, name: str, options: Json) -> None:
        """Add a service, and all that it uses."""
        key = name.removeprefix(f"{self.stack}_")
        self.sections["services"][key] = compose_service(key, marked(options, name), self.define)
        self.team = options.get("team", "")
        if options.get("pinned"):
            self.pinned.append(key)

    def define(self, section: str, name: str, options: Json | None) -> str:
        """Add an object, and return its key. Each service has its own options for a volume, so one name can need several keys."""
        if section == "networks" and name in self.networks:
            options = _network(*self.networks[name])
        if section == "configs" and name in self.configs:
            item, own = self.configs[name]
            path = f"{self.stack}.configs/{name.removeprefix(f'{self.stack}_')}"
            self.contents[path] = config_data(item)
            options = filled({"file": path, "template_driver": own.get("template_driver"), "labels": own_labels(own["labels"])})
        short = name.removeprefix(f"{self.stack}_") or name
        definition = {"external": True} if options is None else options
        key = free_name(self.sections[section], short, None)
        for other, there in self.sections[section].items():
            if there == {**definition, "name": name}:
                return other
        self.sections[section][key] = {**definition, "name": name}
        self.defined.update([] if options is None else [(section, name)])
        return key

    def text(self, secrets: Mapping[str, str]) -> tuple[str, dict[str, str]]:
        """Return the text of the file, and the values of its variables. See `with_secrets` for the `secrets`."""
        variables: dict[str, str] = {}

        def escaped(value: str) -> str:
            if isinstance(value, Mixed):
                return "".join(map(escaped, value.parts))
            return f"${{{add_variable(variables, value.name.upper(), value)}}}" if isinstance(value, Private) else value.replace("$", "$$")

        parts = [
            {section: {key: self._without_name(key, definition) for key, definition in own.items()}}
            for section, own in self.sections.items()
            if own
        ]
        parts = with_secrets(parts, secrets)
        return "\n".join(dump(with_texts(part, escaped), for_ansible=False) for part in [{"version": "3"}, *parts]), variables

    def _without_name(self, key: str, options: Json) -> Json | None:
        usual = key if options.get("external") else f"{self.stack}_{key}"
        return {option: value for option, value in options.items() if (option, value) != ("name", usual)} or None

    def read_back(self) -> Stack:
        """Return the objects that the module `stacks` makes of the file. Raises SwarmError."""
        text, variables = self.text({})

        def read(path: str) -> str:
            if path != "/compose.yml":
                raise FileNotFoundError(errno.ENOENT, "No such file")
            return text

        project = load_project(["/compose.yml"], read, variables, name=self.stack)
        stack = convert_project(project, lambda options: Content(self.contents[options["file"][1:]]))
        if stack.problems:
            raise SwarmError(str(stack.problems[0]))
        return stack


def _network(item: Item, options: Json) -> Json:
    own, current = marked(options, item.name), item.document.get("Options") or {}
    managed = {name: current[name] for option, name in (("mtu", MTU_OPTION), ("vnis", VNI_OPTION)) if option in options}
    driver_opts = {}
    if own.get("encrypted"):
        driver_opts[ENCRYPTED_OPTION] = ""
    driver_opts.update(managed)
    driver_opts.update(own.get("driver_opts", {}))
    found = {option: own.get(option) for option in ("driver", "attachable", "internal", "enable_ipv4", "enable_ipv6")}
    found["driver_opts"] = driver_opts
    found["ipam"] = filled({"driver": own.get("ipam_driver"), "options": own.get("ipam_opts"), "config": own.get("subnets")})
    found["labels"] = own_labels(own.get("labels", {}))
    return filled(found)


def stack_members(services: Objects, notes: list[str]) -> dict[str, dict[str, Json]]:
    """Return the services that a Compose file can define, with their options, by stack."""
    found: dict[str, dict[str, Json]] = {}
    for name, (item, options) in services.items():
        stack = stack_of(item.document)
        missing = _not_in_compose(stack, item, options) if stack else ""
        if any(other.get("team") != options.get("team") for other in found.get(stack, {}).values()):
            missing = missing or "team"
        if missing:
            notes.append(f"service {name}: a Compose file of stack {stack} cannot define its {missing}. It is in swarm_services instead.")
        elif stack:
            found.setdefault(stack, {})[name] = options
    return found


def _not_in_compose(stack: str, item: Item, options: Json) -> str:
    """Return what would differ if the service came from a Compose file; empty if nothing."""
    if not _FILE_NAME.fullmatch(stack) or not item.name.startswith(f"{stack}_"):
        return "name"
    if options.get("exact") is False:
        return "options"
    file = ComposeFile(stack)
    file.add_service(item.name, options)
    try:
        (converted,) = file.read_back().services
        return ", ".join(exact_differences({**converted, "team": file.team or None, "pinned": bool(file.pinned)}, item))
    except SwarmError:
        return "options"


def compose_file(stack: str, services: Mapping[str, Json], networks: Objects, configs: Objects) -> ComposeFile:
    """Return the file with these services. It defines those of the networks and configs that belong to the stack."""
    own_networks = {name: network for name, network in _of_stack(stack, networks).items() if _fits(stack, *network)}
    own_configs = {name: (item, own) for name, (item, own) in _of_stack(stack, configs).items() if "version" not in own}
    file = ComposeFile(
        stack, own_networks, {name: config for name, config in own_configs.items() if _FILE_NAME.fullmatch(name.removeprefix(f"{stack}_"))}
    )
    for name, options in services.items():
        file.add_service(name, options)
    for name in file.configs:
        file.define("configs", name, None)
    return file


def _of_stack(stack: str, objects: Objects) -> Objects:
    return {name: (item, options) for name, (item, options) in objects.items() if options.get("labels", {}).get(STACK_LABEL) == stack}


def _fits(stack: str, item: Item, options: Json) -> bool:
    """Return whether a Compose file can define all options of a network."""
    file = ComposeFile(stack, {item.name: (item, options)})
    file.add_service("any", {"image": "any", "networks": [{"name": item.name}]})
    try:
        values = parse(NETWORK, file.read_back().networks[0], item.name)
    except SwarmError:
        return False
    return set(options) <= set(values) and not differences(NETWORK, values, item.values)

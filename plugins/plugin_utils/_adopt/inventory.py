# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of the inventory of a swarm, from what its hosts have answered."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, cast

from ...module_utils._base.core.env_secrets import env_secrets, in_services, of_config
from ...module_utils._base.core.item import STACK_LABEL
from ...module_utils._base.core.sensitive import is_rare
from ...module_utils._base.core.table import Json, dig
from ...module_utils._base.engine.client import Engine
from ...module_utils._operations.swarm.model import SWARM, check_swarm, read_swarm
from ...module_utils._operations.swarm.read import READERS
from ...module_utils._services.progress.read import ServiceList
from ...module_utils._services.secrets.model import CONFIG, SECRET, config_data
from ...module_utils._services.spec.references import config_names
from .compose_service import own_labels
from .containers import host_objects
from .credentials import to_review
from .hosts import host_tree, host_variables, left_out_notes, live_manager, members, node_variables, virtual_address_notes
from .model import Host, accepted, filled, without_defaults
from .networks import check_complete, ingress_network, local_networks, short_network, swarm_networks
from .private import Mixed, Private, add_variable, marked, private, public_part, with_secrets, with_texts
from .services import config_content, contents, service_options, short_service
from .stacks import ComposeFile, Objects, compose_file, stack_members
from .yaml_text import Template, dump

HOSTS, NOTES = "hosts.yml", "NOT-ADOPTED.md"
MAIN, VAULT = "group_vars/swarm/main.yml", "group_vars/swarm/vault.yml"
STACKS = "group_vars/swarm/stacks.d"
"""With `-i FOLDER`, Ansible takes all files outside of group_vars for inventories. Inside, it ignores folders with an extension."""
REVIEW = "Possible credentials outside of the vault, to review before you commit"
MOUNTS = ("Spec", "TaskTemplate", "ContainerSpec", "Mounts")
EXACT_NODES = {"swarm_availability": "active", "swarm_labels": {}, "nodes_merge_labels": False}
COMMENTS = {
    "swarm_availability": "For all nodes, unless host_vars has another value. So the plan shows each `docker node update`.",
    "swarm_secrets": "Docker does not return the content of a secret. To create these in another swarm, add `content`.",
    "swarm_services": "An option that is not set has its default. So the plan shows each `docker service update`.",
}


@dataclass
class Adopted:
    """The `files` of an inventory by their relative path, and `notes` about what is not in them. `vault` has the possible credentials.

    `review` has the places of others, which are in the files as they are.
    """

    files: dict[str, bytes] = field(default_factory=dict, repr=False)
    notes: list[str] = field(default_factory=list)
    review: list[str] = field(default_factory=list)
    summary: str = ""
    vault: dict[str, str] = field(default_factory=dict, repr=False)
    secrets: dict[str, str] = field(default_factory=dict, repr=False)
    """The possible credentials in `env`, with the proposals for their variables. No other option has them as a text."""

    def add(self, path: str, *parts: Mapping[str, Any]) -> None:
        """Add a file of variables if it has any, with an empty line between its parts."""
        comments = {name: f"# {comment}\n" for name, comment in COMMENTS.items() if path == MAIN}
        if path not in (HOSTS, VAULT):
            parts = with_secrets(list(parts), self.secrets)
        texts = [comments.get(next(iter(part)), "") + dump(with_texts(part, self._reference)) for part in parts if part]
        if texts:
            self.files[path] = ("---\n" + "\n".join(texts)).encode()

    def examine(self, where: str, options: Mapping[str, Any]) -> None:
        """Add the options of an object that seem to have a credential outside of the vault to `review`."""
        public = with_texts(with_secrets(marked(options, where), self.secrets), public_part)
        self.review += [f"{where}: {place}" for place in to_review(public)]

    def _reference(self, value: str) -> str:
        if isinstance(value, Mixed):
            # Jinja would read braces as its syntax, and change the ends of lines
            if any(character in public_part(value) for character in "{\r"):
                return self._reference(private(value, f"text_with_{self.secrets[value.parts[1]]}"))
            return Template("".join(map(self._reference, value.parts)))
        if not isinstance(value, Private):
            return value
        return Template(f"{{{{ {add_variable(self.vault, f'vault_{value.name.lower()}', value)} }}}}")


def adopt(hosts: Sequence[Host]) -> Adopted:
    """Return the inventory of the swarm of these hosts. Raises SwarmError if none of them is a live manager."""
    manager, result = live_manager(hosts), Adopted()
    check_complete(manager)
    found = members(READERS["nodes"](cast(Engine, manager)), hosts, result.notes)
    result.secrets = _env_secrets(manager, {name: host for name, (_node, host) in found.items() if host})
    result.notes += virtual_address_notes([host for _node, host in found.values() if host])
    result.notes += left_out_notes(hosts, manager.get("/services"))
    result.add(HOSTS, host_tree(found))
    variables = filled({"swarm_settings": _settings(manager, result.notes), "swarm_ingress": ingress_network(manager, result.notes)})
    lists = _objects(manager, result)
    variables.update(lists)
    result.add(MAIN, EXACT_NODES, *_parts(variables, ""))
    mounted = {mount.get("Source") for service in manager.get("/services") for mount in dig(service, MOUNTS) or ()}
    for name, (node, host) in found.items():
        own: Json = {}
        if host:
            own.update(host_variables(host))
            own.update(local_networks(name, host, result.notes))
            own.update(host_objects(name, host, mounted, result.notes))
        for entry in own.get("swarm_containers", ()):
            result.examine(f"{name}: container {entry['name']}", entry)
        result.add(f"host_vars/{name}.yml", node_variables(node), *_parts(own, name))
    result.add(VAULT, result.vault)
    counts = {"hosts": len(found), **{name.removeprefix("swarm_"): len(entries) for name, entries in lists.items()}}
    result.summary = ", ".join(f"{count} {noun if count > 1 else noun[:-1]}" for noun, count in counts.items())
    result.notes, result.review = _printable(result.notes), _printable(result.review)
    sections = []
    for title, lines in (("Not in this inventory", result.notes), (REVIEW, result.review)):
        if lines:
            bullets = "".join(f"- {line}\n" for line in lines)
            sections.append(f"# {title}\n\n{bullets}")
    if sections:
        result.files[NOTES] = "\n".join(sections).encode()
    return result


def _env_secrets(manager: Host, hosts: Mapping[str, Host]) -> dict[str, str]:
    workloads = list(in_services(manager.get("/services")))
    for name, host in hosts.items():
        for listed in host.get("/containers/json"):
            container = host.get(f"/containers/{listed['Id']}/json")
            workloads.append(of_config(f"{name}_{container['Name'].lstrip('/')}", container["Config"]))
    return env_secrets(workloads)


def _printable(lines: Sequence[str]) -> list[str]:
    """Return each line once. Names and errors come from the hosts, and must not control the terminal."""
    printable = []
    for line in dict.fromkeys(lines):
        printable.append("".join(character if character.isprintable() else " " for character in line))
    return printable


def _parts(variables: Json, host: str) -> Iterator[Json]:
    """Yield each variable alone, with its possible credentials marked. Their names begin with those of the host and of the object."""
    prefix = f"{host}_" if host else ""
    for variable, value in variables.items():
        if isinstance(value, list):
            yield {variable: [marked(entry, prefix + entry["name"]) for entry in value]}
        else:
            yield {variable: marked(value, prefix + variable)}


def _settings(manager: Host, notes: list[str]) -> Json:
    """Return the root certificate is no setting, since Docker has usually generated it, and does not return its key."""
    swarm = read_swarm(manager.get("/swarm"))
    if swarm.values["autolock_managers"]:
        notes.append("The swarm has an unlock key. Show it with `docker swarm unlock-key`, and set swarm_unlock_key in Vault.")
    options = without_defaults(SWARM, swarm.values, {"signing_ca_cert": swarm.values["signing_ca_cert"]})
    return accepted(SWARM, swarm, options, lambda item: check_swarm(item.values), "swarm_settings", notes)


def _objects(manager: Host, result: Adopted) -> Json:
    """Return the lists of the objects of the swarm, by variable. Adds the files of the stacks to the result."""
    notes, current = result.notes, ServiceList(cast(Engine, manager)).services()
    options = {item.name: (item, service_options(item, current, notes)) for item in sorted(current.items, key=lambda item: item.name)}
    services = {name: (item, own) for name, (item, own) in options.items() if own}
    networks, secrets, configs = swarm_networks(manager, notes), contents(SECRET, manager, notes), contents(CONFIG, manager, notes)
    for name, (_item, own) in services.items():
        result.examine(f"service {name}", own)
    for name, (item, own) in configs.items():
        result.examine(f"config {name}", {**own, **config_content(item)})
    stacks = stack_members(services, notes)
    alone = _without(services, {name for own in stacks.values() for name in own})
    # `site` deploys the stacks last, so they cannot define what other services need
    free_networks = _without(networks, {network["name"] for item, _own in alone.values() for network in item.values["networks"]})
    free_configs = _without(configs, {name for item, _own in alone.values() for name in config_names(item.values)})
    # the file of a config in a stack has no variables
    rare = [secret.encode(errors="replace") for secret in result.secrets if is_rare(secret)]
    free_configs = _without(
        free_configs, [name for name, (item, _own) in configs.items() if any(part in config_data(item) for part in rare)]
    )
    files = [compose_file(stack, own, free_networks, free_configs) for stack, own in sorted(stacks.items())]
    defined = {definition for file in files for definition in file.defined}
    if secrets:
        notes.append(f"The contents of the secrets {', '.join(secrets)}: Docker does not return them. They stay as they are.")
    lists: Json = {}
    lists["swarm_networks"] = [
        {"name": name, **short_network(own)} for name, (_item, own) in networks.items() if ("networks", name) not in defined
    ]
    lists["swarm_secrets"] = [
        filled({"name": name, **own, "labels": own_labels(own.get("labels", {}))}) for name, (_item, own) in secrets.items()
    ]
    lists["swarm_configs"] = [
        {"name": name} | own | config_content(item) for name, (item, own) in configs.items() if ("configs", name) not in defined
    ]
    lists["swarm_services"] = [{"name": name, **short_service(own)} for name, (_item, own) in alone.items()]
    # a stack would remove those of its services that are in swarm_services
    partial = {item.values["labels"].get(STACK_LABEL) for item, _own in alone.values()}
    lists["swarm_stacks"] = [_stack(file, result) | ({"prune": False} if file.stack in partial else {}) for file in files]
    return filled(lists)


def _without(objects: Objects, names: Collection[str]) -> Objects:
    return {name: value for name, value in objects.items() if name not in names}


def _stack(file: ComposeFile, result: Adopted) -> Json:
    """Return the entry of a stack. Adds its files to the result."""
    text, variables = file.text(result.secrets)
    result.files[f"{STACKS}/{file.stack}.yml"] = f"---\n{text}".encode()
    result.files.update({f"{STACKS}/{path}": content for path, content in file.contents.items()})
    env = {name: private(value, name) for name, value in variables.items()}
    files = [Template(f"{{{{ inventory_dir }}}}/{STACKS}/{file.stack}.yml")]
    return filled({"name": file.stack, "files": files, "team": file.team, "pinned": file.pinned, "env": env})

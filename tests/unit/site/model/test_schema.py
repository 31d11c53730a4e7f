# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/inventory.schema.json, with which editors complete and check inventories.

`pytest tests/unit/site --write-plans` writes it from the option tables, the documentation of the modules, and the argument specs.
"""

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import jsonschema
import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory import short_forms
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import playbook_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES, Spec, parse_variable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import OF_INVENTORY, role_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import OVERRIDES
from variable_tables import playbooks_variables

from ...modules.test_modules import documented

CHECKOUT = Path(__file__).resolve().parents[4]
FILE = CHECKOUT / "docs" / "inventory.schema.json"
DOCUMENTED = {
    "swarm_address": "cluster.advertise_addr",
    "swarm_listen_addr": "cluster.listen_addr",
    "swarm_data_path_addr": "cluster.data_path_addr",
    "swarm_availability": "nodes.nodes.availability",
    "swarm_labels": "nodes.nodes.labels",
    "swarm_settings": "cluster",
    "swarm_signing_ca_key": "cluster.signing_ca_key",
    "swarm_unlock_key": "cluster.unlock_key",
    "swarm_ingress": "ingress_network",
    "swarm_networks": "networks.networks",
    "swarm_local_networks": "networks.networks",
    "swarm_host_local_networks": "networks.networks",
    "swarm_gwbridge": "gwbridge",
    "swarm_secrets": "secrets.secrets",
    "swarm_configs": "configs.configs",
    "swarm_registries": "services.registries",
    "swarm_services": "services.services",
    "swarm_stacks": "stacks.stacks",
    "swarm_containers": "containers.containers",
    "swarm_volumes": "volumes.volumes",
    "swarm_backups": "_volume_backups.backups",
    "swarm_job_notifications": "_job_timers.notifications",
    "swarm_attachments": "attachments.attachments",
    "swarm_published": "firewall.published",
    "swarm_floating_addresses": "_floating.addresses",
}
"""Where the documentation of each variable is: a module, or one of its options."""
JSON_TYPES = {"bool": "boolean", "int": "integer", "float": "number", "list": "array", "dict": "object"}
SINGLE = {"type": ["string", "number", "boolean"]}
TEMPLATE = {"type": "string", "pattern": r"\{\{"}


def json_schema(spec: Spec, option: str) -> dict[str, Any]:
    """The JSON Schema (draft 7) of one option: its long form, its short forms, and a Jinja template."""
    kind = spec.get("type", "str")
    if kind in ("raw", "json"):
        return {}
    if kind not in JSON_TYPES and not spec.get("choices"):
        return dict(SINGLE)
    choices = [*spec.get("choices", ()), *(int(each) for each in spec.get("choices", ()) if str(each).isdigit())]
    forms: list[dict[str, Any]] = [{"enum": choices} if choices else {"type": JSON_TYPES[kind]}]
    if kind == "list":
        forms = [{"type": "array", "items": json_schema({**spec, "type": spec.get("elements", "raw")}, option)}]
        forms += [{"type": "string"}] if option in short_forms.WORDS else []
    elif kind == "dict" and spec.get("options"):
        forms = [{"type": "object", **options_schema(spec["options"])}]
        forms += [{"type": ["string", "integer"]}] if option in short_forms.ENTRIES else []
    elif kind == "dict" and short_forms.is_pairs(option):
        forms.append({"type": "array", "items": {"type": "string"}})
    return {"anyOf": [*forms, TEMPLATE]}


def options_schema(options: Mapping[str, Spec]) -> dict[str, Any]:
    properties = {name: json_schema(option, name) for name, option in options.items() if not name.startswith("_")}
    if "subnets" in options:
        properties |= {name: {"description": f"The {name} of the only entry of subnets.", **SINGLE} for name in short_forms.SUBNET}
    required = [name for name, option in options.items() if option.get("required")]
    return {"properties": properties, "additionalProperties": False} | ({"required": required} if required else {})


def problems(name: str, value: Any) -> tuple[str, ...]:
    return parse_variable(name, value, lambda unevaluated: unevaluated).problems


def plain(description: Any) -> str:
    """A description without the markup of Ansible: O(services[].image) is services[].image."""
    texts = [description] if isinstance(description, str) else description or []
    return re.sub(r"\b[A-Z]{1,2}\(([^()]*)\)", r"\1", " ".join(texts))


def describe(schema: dict[str, Any], option: Mapping[str, Any]) -> dict[str, Any]:
    """Add the documentation of an option and of its suboptions to its schema."""
    described = {"description": plain(option["description"]), **schema} if option.get("description") else dict(schema)
    suboptions = option.get("suboptions") or {}
    for value in described.get("anyOf", ())[:1]:
        entries = value["items"].get("anyOf", [{}])[0] if "items" in value else value
        for name, each in entries.get("properties", {}).items():
            entries["properties"][name] = describe(each, suboptions.get(name) or {})
    return described


def variable_schema(name: str) -> dict[str, Any]:
    module, *options = DOCUMENTED.get(name, "").split(".")
    found: Mapping[str, Any] = {"suboptions": documented(module)} if module else {}
    for option in options:
        found = found["suboptions"][option]
    own = playbook_variables("inventory").get(name, {})
    return describe(json_schema(VARIABLES[name], name), {"suboptions": own.get("options"), **found, **own})


def spec_schema(name: str, spec: Spec) -> dict[str, Any]:
    """A variable of a role or of a playbook."""
    if "_" not in name:
        # `service` or `file` can also be a group or a variable of the user, so its type is not checked
        return describe({"allOf": [{"$ref": "#/definitions/group"}]}, spec)
    if name in OF_INVENTORY and spec.get("type") in ("list", "dict"):
        return describe({"allOf": [{"$ref": f"#/properties/{OF_INVENTORY[name]}"}]}, spec)
    if name == "stack_options":
        return describe(json_schema(OVERRIDES, name), {**documented("stacks")["stacks"], **spec})
    schema = json_schema(spec, name)
    if spec.get("type") == "list":
        # Ansible splits a text at its commas
        schema["anyOf"][-1] = {"type": "string"}
    return describe(schema, {"suboptions": spec.get("options"), **spec})


def generated() -> dict[str, Any]:
    """The schema of files in group_vars and host_vars, and of inventories, which have the same variables below `vars` and `hosts`."""
    variables = {"additionalProperties": {"$ref": "#"}}
    specs = {**role_variables(), **playbooks_variables()}
    others = {name: spec_schema(name, specs[name]) for name in sorted(specs) if name not in VARIABLES and not name.startswith("_")}
    group = {"vars": {"$ref": "#"}, "hosts": variables, "children": {"additionalProperties": {"$ref": "#/definitions/group"}}}
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "Inventory of meshwork.swarm",
        "properties": {name: variable_schema(name) for name in VARIABLES} | others,
        "additionalProperties": {"$ref": "#/definitions/group"},
        "definitions": {"group": {"properties": group}},
    }


def test_the_schema_is_up_to_date(request: pytest.FixtureRequest) -> None:
    text = json.dumps(generated(), indent=1) + "\n"
    if request.config.getoption("--write-plans"):
        FILE.write_text(text, encoding="utf-8")
    assert FILE.read_text(encoding="utf-8") == text, "run pytest tests/unit/site --write-plans"


def load(text: str) -> Any:
    return yaml.safe_load(text.replace("!unsafe ", ""))


def examples() -> Iterator[Any]:
    """The example inventories, and all examples in the documentation."""
    files = [*CHECKOUT.glob("inventories/*/*.yml"), *CHECKOUT.glob("inventories/*/group_vars/**/*.yml")]
    for file in [*files, CHECKOUT / "tests/unit/inventory/samples/shop.yml"]:
        yield pytest.param(file.read_text(encoding="utf-8"), id=str(file.relative_to(CHECKOUT)))
    for file in [CHECKOUT / "README.md", *CHECKOUT.glob("docs/**/*.md"), *CHECKOUT.glob("roles/*/README.md")]:
        for number, text in enumerate(re.findall(r"^```yaml\n(.*?)^```", file.read_text(encoding="utf-8"), re.DOTALL | re.MULTILINE)):
            if "swarm" in text and isinstance(load(text), dict):
                yield pytest.param(text, id=f"{file.relative_to(CHECKOUT)}:{number}")


@pytest.fixture(scope="module")
def validator() -> Any:
    schema = generated()
    jsonschema.Draft7Validator.check_schema(schema)
    return jsonschema.Draft7Validator(schema)


def with_settings(text: str) -> str:
    """An example in which the references to the production settings have their values, as after Ansible's templating."""
    settings = load((CHECKOUT / "inventories/production/group_vars/swarm/settings.yml").read_text(encoding="utf-8"))
    settings |= load((CHECKOUT / "inventories/one-server/hosts.yml").read_text(encoding="utf-8"))["swarm"]["vars"]
    for name, value in settings.items():
        text = text.replace(f'"{{{{ {name} }}}}"', json.dumps(value)) if isinstance(value, (dict, int, str)) else text
    return text


@pytest.mark.parametrize("text", list(examples()))
def test_all_examples_are_valid(text: str, validator: Any) -> None:
    inventory = load(text)
    assert [error.message for error in validator.iter_errors(inventory)] == []
    variables = {name: value for name, value in load(with_settings(text)).items() if name in VARIABLES and not str(value).startswith("{{")}
    assert [problem for name, value in variables.items() for problem in problems(name, value)] == []


@pytest.mark.parametrize(
    "variables",
    [
        {"swarm_services": [{"name": "web", "replica": 3}]},
        {"swarm_services": [{"image": "nginx:1.27"}]},
        {"swarm_services": {"web": {}}},
        {"swarm_networks": [{"name": "front", "encrypted": "sure"}]},
        {"swarm_availability": "off"},
        {"swarm_settings": {"subnet_size": "large"}},
    ],
    ids=json.dumps,
)
def test_an_editor_finds_the_mistakes_that_the_plan_reports(variables: dict[str, Any], validator: Any) -> None:
    (name,) = variables
    assert problems(name, variables[name])
    group = {"vars": variables}
    host = {"hosts": {"node1": variables}}
    for inventory in (variables, {"swarm": group}, {"swarm": {"children": {"swarm_workers": host}}}):
        assert not validator.is_valid(inventory)


@pytest.mark.parametrize(
    ("name", "right", "wrong"),
    [
        ("scale_services", {"web": 5}, ["web"]),
        ("rotate_secrets", ["ca"], ["root_ca"]),
        ("adopt_path", "production", ["production"]),
        ("site_plan_path", "plan.json", {"path": "plan.json"}),
        ("stack_options", {"env": {"TAG": "1.5"}}, {"environment": {}}),
        ("host_rp_filter", 2, 3),
        ("services_list", [{"name": "web"}], [{"name": "web", "replica": 3}]),
    ],
)
def test_an_editor_checks_the_variables_of_playbooks_and_roles(name: str, right: Any, wrong: Any, validator: Any) -> None:
    assert validator.is_valid({name: right})
    assert not validator.is_valid({name: wrong})


def test_a_short_name_of_a_playbook_can_be_a_group_or_a_variable_of_the_user(validator: Any) -> None:
    assert validator.is_valid({"service": {"hosts": {"node1": None}}, "file": ["a"], "probe": "tcp"})
    assert not validator.is_valid({"stack": {"vars": {"swarm_availability": "off"}}})

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mistakes in the variables of the inventory: misspelled names, missing options, wrong types and wrong values."""

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import about, at, entry_at
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES, locate, unknown_variables, where

from .reading import clean, load, load_inventory, parse, service

CHECKOUT = Path(__file__).resolve().parents[3]
WEB = {"name": "web", "image": "nginx:1.27"}


def mistakes(variable: str, value: Any) -> list[str]:
    return list(parse({variable: value}, variable).problems)


@pytest.mark.parametrize(
    ("variable", "value", "message"),
    [
        ("swarm_services", [{**WEB, "replica": 3}], "swarm_services[0].replica: unknown option. Did you mean replicas?"),
        ("swarm_services", [WEB, {"image": "x"}], "swarm_services[1]: the option name is missing."),
        ("swarm_services", [WEB, None], "swarm_services[1]: this entry is empty."),
        ("swarm_services", {"web": WEB}, "swarm_services: must be a list, not a mapping."),
        ("swarm_services", None, "swarm_services: this variable is empty. Remove it, or set it to []."),
        ("swarm_services", [{**WEB, "replicas": "many"}], "swarm_services[0].replicas: 'many' is not valid. Use a whole number."),
        ("swarm_services", [{**WEB, "replicas": "2.5"}], "swarm_services[0].replicas: '2.5' is not valid. Use a whole number."),
        ("swarm_services", [{**WEB, "image": ["a"]}], "swarm_services[0].image: must be a single value, not a list."),
        ("swarm_services", [{**WEB, "publish": [{"mode": "host"}]}], "swarm_services[0].publish[0]: the option target_port is missing."),
        ("swarm_networks", "front", "swarm_networks: must be a list, not a single value."),
        ("swarm_networks", [{"name": "a", "encrypted": "sure"}], "swarm_networks[0].encrypted: 'sure' is not valid. Use true or false."),
        ("swarm_availability", "off", "swarm_availability: 'off' is not valid. Use one of active, pause, drain."),
        ("swarm_settings", {"colour": 1}, "swarm_settings.colour: unknown option. Remove it, or see docs/reference/inventory.md"),
        ("swarm_settings", "default", "swarm_settings: must be a mapping of options, not a single value."),
        ("swarm_settings", None, "swarm_settings: this variable is empty. Remove it, or set it to {}."),
    ],
)
def test_a_mistake_is_reported_with_its_place_and_a_fix(variable: str, value: Any, message: str) -> None:
    assert mistakes(variable, value)[0].startswith(message)


def test_all_mistakes_are_reported_at_once() -> None:
    networks = [{"nane": "front"}, {"name": "back", "mtu": "large", "encrypt": True}]
    assert [message.partition(":")[0] for message in mistakes("swarm_networks", networks)] == [
        "swarm_networks[0].nane",
        "swarm_networks[1].mtu",
        "swarm_networks[1].encrypt",
    ]


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("swarm_services", [{**WEB, "replicas": "3", "tty": "yes", "command": "sleep 5", "env": "A=1", "hostname": None}]),
        ("swarm_services", [{**WEB, "env": {"DEBUG": 1}, "configs": [{"source": "web", "mode": 440}]}]),
        ("swarm_services", [{**WEB, "seccomp": {"mode": "custom", "profile": {"defaultAction": "SCMP_ACT_ERRNO"}}}]),
        ("swarm_networks", []),
        ("swarm_availability", None),
        ("swarm_labels", {"zone": "a"}),
    ],
)
def test_values_that_ansible_converts_are_valid(variable: str, value: Any) -> None:
    assert mistakes(variable, value) == []


@pytest.mark.parametrize(
    "value", ["hunter2", ["hunter2"], [{"name": "a", "content": ["hunter2"]}], [{"name": "a", "driver": "hunter2"}], [["hunter2"]]]
)
def test_a_message_does_not_contain_a_secret(value: Any) -> None:
    found = mistakes("swarm_secrets", value)
    assert found and "hunter2" not in "".join(found)


@pytest.mark.parametrize(
    ("variable", "entry"),
    [
        ("swarm_secrets", "{name: a, content: abc,hunter2}"),
        ("swarm_secrets", "{name: a, content:hunter2}"),
        ("swarm_secrets", "{name: a, content: 'x{{ a hunter2 }}'}"),
        ("swarm_secrets", "{name: a, content: \"{{ 'hunter2' | to_datetime }}\"}"),
        ("swarm_registries", "{server: a, password: abc,hunter2}"),
        ("swarm_services", "{name: a, env: [hunter2]}"),
        ("swarm_services", "{name: a, env: [=hunter2]}"),
        ("swarm_services", "{name: a, env: [A=hunter2: x]}"),
        ("swarm_services", "{name: a, env: {A: [hunter2]}}"),
        ("swarm_services", "{name: a, env: hunter2}"),
        ("swarm_services", "{name: a, env: {A: 'hunter2{{.Task.Slot}}'}}"),
        ("swarm_services", "{name: a, environment: {A: hunter2}}"),
        ("swarm_services", '{name: a, command: "login \'hunter2"}'),
    ],
)
def test_a_typo_in_a_secret_or_in_env_does_not_show_the_value(variable: str, entry: str) -> None:
    (problem,) = parse(f"{variable}: [{entry}]", variable).problems
    assert problem.startswith(f"all.yml:1: {variable}[0]") and "hunter2" not in problem


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("ports: ['80:80']", "ports: unknown option. Use publish."),
        ("environment: {A: b}", "environment: unknown option. Use env."),
        ("volumes: [data:/data]", "volumes: unknown option. Use mounts."),
        ("constraints: [node.role == worker]", "constraints: unknown option. Use placement.constraints."),
        ("memory: 1G", "memory: unknown option. Use limits.memory or reservations.memory."),
        ("deploy: {replicas: 2}", "deploy: unknown option. Write its options, such as replicas and placement, directly in"),
        ("restart_config: {}", "restart_config: unknown option. Use restart_policy."),
        ("secrets: [{secret_name: db}]", "secrets[0].secret_name: unknown option. Use source."),
        ("publish: [{target: 80}]", "publish[0].target: unknown option. Use target_port."),
        ("Image: nginx", "Image: unknown option. Did you mean image?"),
        ("logging: {xyz: 1}", "logging.xyz: unknown option. Use one of driver, options."),
        ("xyz: 1", "xyz: unknown option. Remove it, or see docs/reference/inventory.md for the options."),
    ],
)
def test_the_name_of_another_tool_gets_one_message_with_ours(options: str, message: str) -> None:
    (problem,) = service(options).problems
    assert problem.startswith(f"all.yml:2: swarm_services[0].{message}")


GO_TEMPLATE = """\
swarm:
  hosts: {node1: }
  vars:
    services_list: "{{ swarm_services | default([]) }}"
    swarm_services:
      - name: tpl
        image: nginx
        hostname: "{{.Node.Hostname}}"
        env:
          A: '{{ index .Service.Labels "a" }}'
"""


def test_each_template_of_docker_gets_the_fix_at_its_line() -> None:
    variables = load_inventory(GO_TEMPLATE)
    parsed = parse(variables)
    assert [problem.partition(": Ansible")[0] for problem in parsed.problems] == [
        "inventory.yml:8: swarm_services[0].hostname",
        "inventory.yml:10: swarm_services[0].env.A",
    ]
    assert all("Write !unsafe" in problem for problem in parsed.problems)
    assert parsed.value == [{"name": "tpl", "image": "nginx", "env": {}}]
    (through_the_role,) = parse(variables, "services_list", VARIABLES["swarm_services"]).problems
    assert through_the_role.startswith("inventory.yml:8: ") and "Write !unsafe" in through_the_role


def test_an_unsafe_text_stays_as_it_is() -> None:
    assert clean(service('hostname: !unsafe "{{.Node.Hostname}}"'))[0]["hostname"] == "{{.Node.Hostname}}"


def test_an_undefined_variable_is_named_and_omit_removes_an_option() -> None:
    parsed = service("image: '{{ web_image }}', user: '{{ web_user | default(omit) }}'")
    assert parsed.problems == ("all.yml:2: swarm_services[0].image: Ansible cannot evaluate this value. 'web_image' is undefined.",)
    assert parsed.value == [{"name": "web"}]


def test_an_unknown_filter_is_named() -> None:
    (problem,) = service("user: '{{ 1 | strng }}'").problems
    assert "No filter named 'strng'" in problem


def test_the_rest_of_a_variable_remains_without_its_mistakes() -> None:
    services = [{"image": "x"}, {**WEB, "replica": 3, "publish": [{"port": 80}, {"target_port": 80}]}]
    assert parse({"swarm_services": services}).value == [{**WEB, "publish": [{"target_port": "80"}]}]


ALIASES = "a0: &a0 [x, x]\n" + "".join(f"a{level + 1}: &a{level + 1} [*a{level}, *a{level}]\n" for level in range(40))


@pytest.mark.parametrize(
    ("options", "before", "message"),
    [
        (f"seccomp: {{profile: {'[' * 400}{']' * 400}}}", "", "nested more than 50 levels"),
        ("seccomp: {profile: *loop}", "loop: &loop [*loop]\n", "nested more than 50 levels"),
        ("seccomp: {profile: '{{ loop }}'}", "loop: &loop [*loop]\n", "Recursive loop"),
        ("seccomp: {profile: *a40}", ALIASES, "values, with aliases expanded"),
        (f"env: {{A: 0x{'f' * 5000}}}", "", "too large"),
        (f"replicas: {'9' * 400}", "", "Use a whole number"),
        ("replicas: 1e999999999", "", "Use a whole number"),
        ("replicas: .inf", "", "Use a whole number"),
        ("env: {A: \"{{ 'x' * 5000000 }}\"}", "", "too large"),
        (f"publish: ['{'1' * 5000}']", "", "Use a port such as"),
    ],
    ids=lambda value: value[:30],
)
def test_a_value_above_a_limit_gets_one_short_message(options: str, before: str, message: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.reader.MAX_VALUES", 10_000)
    (problem,) = service(options, before).problems
    assert message in problem and len(problem) < 300


@pytest.mark.parametrize(("variable", "size"), [("swarm_secrets", 600_000), ("swarm_configs", 10_000_000)])
def test_content_above_the_limit_of_docker_never_reaches_a_module(variable: str, size: int) -> None:
    parsed = parse({variable: [{"name": "a", "content": "x" * size}]}, variable)
    (problem,) = parsed.problems
    assert problem.startswith(f"{variable}[0].content: the content has") and "Docker accepts" in problem
    assert parsed.value == [{"name": "a"}]


def test_thousands_of_mistakes_are_cut_short() -> None:
    found = mistakes("swarm_services", [{"name": f"web{number}", "replica": 3} for number in range(5000)])
    assert len(found) == 101 and "more messages follow" in found[-1]


def known_variables() -> set[str]:
    specs = [yaml.safe_load(file.read_text(encoding="utf-8")) for file in CHECKOUT.glob("roles/*/meta/argument_specs.yml")]
    return {*VARIABLES, *(name for spec in specs for entry in spec["argument_specs"].values() for name in entry.get("options") or ())}


def test_misspelled_variables_are_found() -> None:
    meant = {
        "swarm_netwroks": "swarm_networks",
        "swarm_service": "swarm_services",
        "swarm_registry": "swarm_registries",
        "Swarm_Services": "swarm_services",
        "SWARM_NETWORKS": "swarm_networks",
        "swarmStacks": "swarm_stacks",
        "swarm-labels": "swarm_labels",
        "swram_secrets": "swarm_secrets",
        "firewall_bakend": "firewall_backend",
        "firewal_backend": "firewall_backend",
        "Firewall_Backend": "firewall_backend",
        "engine_verison": "engine_version",
        "services_exclusiv": "services_exclusive",
        "host_sysctl": "host_sysctls",
    }
    assert unknown_variables(load("".join(f"{name}:\n  - a\n" for name in meant)), known_variables()) == [
        f"all.yml:{2 * number + 1}: {name}: unknown variable. Did you mean {ours}?" for number, (name, ours) in enumerate(meant.items())
    ]


def test_variables_of_users_and_results_of_the_roles_are_no_mistakes() -> None:
    tasks = "".join(file.read_text(encoding="utf-8") for file in [*CHECKOUT.glob("roles/*/*/*.yml"), *CHECKOUT.glob("playbooks/*.yml")])
    ours = re.findall(r"register: (\w+)", tasks) + re.findall(r"^ *([a-z]+_\w+):", tasks, re.MULTILINE)
    users = """swarm_networks_of_shop swarm_color swarm_role swarm_name swarm_manager_token swarm_worker_token swarm_manager_ip networks
        host_name host_node host_notes hosts_state cluster_name service_list network_list firewall_rule firewall_rules backup_host
        firewall_allowed_tcp_ports engine_start edge_stats docker_version"""
    variables = {**{name: {} for name in ours}, **dict.fromkeys(users.split(), "a"), "backup_folders": ["/etc"], "swarm_groups": ["a"]}
    assert unknown_variables(variables, known_variables()) == []


def test_the_place_of_an_option_is_the_line_of_its_name() -> None:
    services = load("s:\n  - name: a\n    tty: true\n    env:\n      A: b\n")["s"]
    paths = [(), (0, "tty"), (0, "env"), (0, "env", "A"), (0, "missing"), (7,)]
    assert [where(services, *path) for path in paths] == [f"all.yml:{line}" for line in (2, 3, 4, 5, 2, 2)]
    assert where([{"name": "a"}], 0) == ""


@pytest.mark.parametrize(
    ("problem", "place"),
    [
        (about(entry_at("networks", 0, "back"), "differs."), "all.yml:4: "),
        (about(at(entry_at("networks", 1, "back"), "mtu"), "too large."), "all.yml:5: "),
        (about(entry_at("networks", 0), "differs."), "all.yml:2: "),
        ("The swarm is locked.", ""),
    ],
)
def test_the_message_of_a_module_gets_the_place_of_its_entry(problem: str, place: str) -> None:
    variables = load("one:\n  - name: front\ntwo:\n  - name: back\n    mtu: 9000\n")
    assert locate(problem, [variables["one"], None, variables["two"]]) == place + problem


def test_every_variable_of_the_roles_is_checked() -> None:
    files = [
        *CHECKOUT.glob("roles/*/defaults/*.yml"),
        *CHECKOUT.glob("roles/*/tasks/*.yml"),
        CHECKOUT / "docs" / "reference" / "inventory.md",
    ]
    used = {name for file in files for name in re.findall(r"(?<![\w./])swarm_[a-z_]+", file.read_text(encoding="utf-8"))}
    groups, plumbing = {"swarm_managers", "swarm_workers"}, {"swarm_view"}
    assert used - groups - plumbing == set(VARIABLES)

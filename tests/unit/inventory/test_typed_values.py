# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values that YAML, JSON or INI change arrive as the user has typed them."""

from pathlib import Path
from typing import Any

import pytest
from ansible import context
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret, VaultSecretsContext
from ansible.template import is_trusted_as_template
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES

from .reading import clean, load, load_inventory, parse, service

CHANGED = [
    "1.10",
    "1.0",
    ".5",
    "NO",
    "yes",
    "Off",
    "0755",
    "010",
    "00",
    "22:22",
    "1:30.5",
    "1e3",
    "1.0e+3",
    "0x1F",
    "1_000",
    "+49",
    ".inf",
    ".nan",
]
DATES = ["2026-01-02", "2026-01-02T10:00:00Z", "2026-01-02 10:00:00.50"]
SHOP = (Path(__file__).parent / "samples" / "shop.yml").read_text(encoding="utf-8")


@pytest.mark.parametrize("typed", CHANGED + DATES)
def test_a_text_is_what_the_user_has_typed(typed: str) -> None:
    flow = f"env: {{A: {typed}, {typed}: a}}, user: {typed}, args: [ü, {typed}], logging: {{options: {{a: {typed}}}}}"
    assert clean(service(flow)) == [
        {"name": "web", "env": {"A": typed, typed: "a"}, "user": typed, "args": ["ü", typed], "logging": {"options": {"a": typed}}}
    ]
    block = f"swarm_stacks:\n  - name: shop\n    env:\n      A: {typed}  # why\n      B:\n        {typed}\n      C: !unsafe {typed}\n"
    assert clean(parse(block, "swarm_stacks"))[0]["env"] == dict.fromkeys("ABC", typed)


def test_ordinary_integers_and_booleans_stay() -> None:
    (web,) = clean(service("env: {A: 8080, B: true, C: False, D: null, E: -1, F: 0}, replicas: 3, tty: yes, init: 'no'"))
    assert repr(web["env"]) == repr({"A": 8080, "B": True, "C": False, "D": None, "E": -1, "F": 0})
    assert (web["replicas"], web["tty"], web["init"]) == (3, True, False)


def test_a_boolean_as_an_argument_is_refused() -> None:
    (problem,) = service("args: [--debug, true]").problems
    assert problem.startswith("all.yml:2: swarm_services[0].args[1]: YAML reads this value as a boolean")
    assert clean(service("args: [--debug, 'true', '{{ true | string }}']"))[0]["args"] == ["--debug", "true", "True"]


def test_amounts_and_settings_of_the_daemon_stay_numbers() -> None:
    (web,) = clean(service("limits: {cpus: 0.50, memory: 8_388_608}, sysctls: {a: 1_024}"))
    assert (web["limits"], web["sysctls"]) == ({"cpus": "0.5", "memory": "8388608"}, {"a": 1024})
    assert clean(parse("engine_daemon: {debug: no, mtu: 1400}", "engine_daemon", {"type": "dict"})) == {"debug": False, "mtu": 1400}


def test_a_whole_number_is_neither_octal_nor_sexagesimal() -> None:
    assert clean(service("replicas: 010"))[0]["replicas"] == 10
    (problem,) = service("replicas: 22:22").problems
    assert problem.endswith("replicas: '22:22' is not valid. Use a whole number.")
    limits = clean(parse("swarm_published: [{port: 22:22, sources: []}, {port: 022, sources: []}]", "swarm_published"))
    assert [limit["port"] for limit in limits] == ["22:22", "022"]


def test_anchors_and_merge_keys() -> None:
    before = "tag: &tag 1.10\nland: &land NO\nbase: &base {A: yes, B: off, on: 010}\n"
    (web,) = clean(service("env: {<<: *base, A: NO, C: *tag, D: *land}", before))
    assert web["env"] == {"A": "NO", "B": "off", "on": "010", "C": "1.10", "D": "NO"}
    assert clean(service("env: {<<: *base, A: NO}", "base: &base {A: false}\n"))[0]["env"] == {"A": "NO"}


def test_values_that_templates_pass_on() -> None:
    variables = load(
        "tag: 1.10\nimage: 'shop:{{ tag }}'\nbase: {A: NO}\nmore: {B: off}\n"
        "swarm_services:\n  - name: web\n    image: '{{ image }}'\n    env: '{{ base | combine(more) }}'\n"
        "    labels: {a: '{{ tag }}', b: \"{{ 'v' ~ tag }}\", c: '{{ tag | default(2) }}/{{ tag }}'}\n"
        "services_list: '{{ swarm_services | default([]) + [] }}'\n"
    )
    expected = [
        {"name": "web", "image": "shop:1.10", "env": {"A": "NO", "B": "off"}, "labels": {"a": "1.10", "b": "v1.10", "c": "1.10/1.10"}}
    ]
    assert clean(parse(variables)) == expected
    assert clean(parse(variables, "services_list", VARIABLES["swarm_services"])) == expected


@pytest.mark.parametrize("value", ["'{{ 1.10 }}'", "'1.1-{{ tag }}'"])
def test_a_number_whose_text_is_unknown_is_refused_without_the_value(value: str) -> None:
    parsed = service(f"env: {{A: {value}}}", "tag: 1.10\n")
    (problem,) = parsed.problems
    assert problem.startswith("all.yml:3: swarm_services[0].env.A: ") and "in quotes" in problem


@pytest.mark.parametrize("name", ["country", "shop.country"])
def test_a_word_in_a_variable_that_yaml_reads_as_a_boolean_is_refused(name: str) -> None:
    before = "country: NO\nshop: {country: NO}\ndebug: true\n"
    parsed = service(f"env: {{A: '{{{{ {name} }}}}', B: '{{{{ debug }}}}'}}", before)
    (problem,) = parsed.problems
    assert problem.startswith(f"all.yml:5: swarm_services[0].env.A: YAML has not read the variable {name} as text")


def test_the_drivers_of_docker_get_booleans() -> None:
    networks = "swarm_networks: [{name: a, driver_opts: {com.docker.network.bridge.enable_icc: no, land: no}}]"
    assert clean(parse(networks, "swarm_networks"))[0]["driver_opts"] == {"com.docker.network.bridge.enable_icc": False, "land": "no"}


def test_the_result_is_no_template_for_ansible() -> None:
    (web,) = clean(service("user: a, env: {A: \"{{ '{{ 1 }}' }}\"}"))
    assert web["env"] == {"A": "{{ 1 }}"}
    assert not any(map(is_trusted_as_template, [web["user"], *web, *web["env"], web["env"]["A"]]))


def test_ini() -> None:
    variables = load_inventory(
        "[swarm]\nnode1 engine_version=28.10\n[swarm:vars]\nswarm_labels={'a': 1.10, 'b': 1e3, 'c': True, 'd': 0x10}\n",
        "hosts.ini",
    )
    assert clean(parse(variables, "engine_version", {"type": "str"})) == "28.10"
    assert clean(parse(variables, "swarm_labels")) == {"a": "1.10", "b": "1e3", "c": True, "d": "0x10"}


def test_json() -> None:
    variables = load('{"swarm_labels": {"a": 1.10, "b": 1e3, "c": true, "d": 5, "e": "1.1", "f": 2.5, "g": 2.50}}', "all.json")
    parsed = parse(variables, "swarm_labels")
    assert parsed.value == {"a": "1.10", "b": "1e3", "c": True, "d": 5, "e": "1.1", "f": 2.5, "g": 2.5}
    assert [problem.partition(": Ansible")[0] for problem in parsed.problems] == ["all.json: swarm_labels.f", "all.json: swarm_labels.g"]


@pytest.mark.parametrize("text", ["{swarm_labels: {a: 1.10, b: NO}}", '{"swarm_labels": {"a": 1.10, "b": "NO"}}'])
def test_extra_variables(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(context, "CLIARGS", {"extra_vars": ("a=b", "{other: 2.50}", text)})
    assert clean(parse(DataLoader().load(text), "swarm_labels")) == {"a": "1.10", "b": "NO"}


def test_vault(monkeypatch: pytest.MonkeyPatch) -> None:
    secrets = [("default", VaultSecret(b"password"))]
    monkeypatch.setattr(VaultSecretsContext, "_current", VaultSecretsContext(secrets))
    loader, vault = DataLoader(), VaultLib(secrets)
    loader.set_vault_secrets(secrets)
    encrypted = load(vault.encrypt("pin: 0123\nswarm_labels: {a: NO}\n"), "vault.yml", loader)
    inline = vault.encrypt("010").decode().replace("\n", "\n      ")
    plain = load(f"swarm_secrets:\n  - {{name: a, content: '{{{{ pin }}}}'}}\n  - name: b\n    content: !vault |\n      {inline}")
    assert [each["content"] for each in clean(parse({**encrypted, **plain}, "swarm_secrets"))] == ["0123", "010"]
    assert clean(parse(encrypted, "swarm_labels")) == {"a": "NO"}


def test_a_file_that_has_changed_since_ansible_read_it_gives_no_other_value() -> None:
    variables = load("swarm_labels: {a: 1.10}")
    Path("all.yml").write_text("swarm_labels: {a: 1.20}", encoding="utf-8")
    parsed = parse(variables, "swarm_labels")
    assert (parsed.value, len(parsed.problems)) == ({"a": 1.1}, 1)


@pytest.mark.parametrize(
    ("typed", "mode"), [("0400", "0400"), ("'400'", "400"), ("0620", "0620"), ("288", 288), ("256", 256), ("511", 511)]
)
def test_the_mode_of_a_file(typed: str, mode: Any) -> None:
    assert clean(service(f"secrets: [{{source: db, mode: {typed}}}]"))[0]["secrets"] == [{"source": "db", "mode": mode}]


@pytest.mark.parametrize("typed", ["400", "444", "600", "1777"])
def test_a_mode_without_its_leading_zero_is_octal(typed: str) -> None:
    assert clean(service(f"secrets: [{{source: db, mode: {typed}}}]"))[0]["secrets"][0]["mode"] == typed.zfill(4)


@pytest.mark.parametrize(
    "saved",
    [
        SHOP.replace("\n", "\r\n"),
        "\ufeff" + SHOP,
        "\ufeff" + SHOP.replace("\n", "\r\n"),
        SHOP.replace("\n", "\r"),
        SHOP.rstrip(),
        SHOP.replace("\n", "  \n") + "\n\n",
        SHOP.replace("  ", "    ").replace("- ", "-   "),
        SHOP.replace("# Zürich", "# Zürich \U0001f600"),
    ],
    ids=["crlf", "bom", "bom-crlf", "cr", "no-final-newline", "trailing-spaces", "four-spaces", "emoji"],
)
def test_an_inventory_is_the_same_however_an_editor_saves_it(saved: str) -> None:
    reference, variables = load_inventory(SHOP, "reference.yml"), load_inventory(saved)
    assert clean(parse(variables))[0]["env"] == {"CITY": "Zürich", "TAG": "1.10", "PORT": 8080}
    for name in ("swarm_labels", "swarm_networks", "swarm_services"):
        assert clean(parse(variables, name)) == clean(parse(reference, name))

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mistakes of a first inventory: each gets one message, at its place, with a hint that leads to the fix."""

from textwrap import indent

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose import model
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory import compose_places

from .validating import assert_messages, encrypted, project

STACK = "swarm_stacks: [{name: app, files: [compose.yml]}]"
WEB = "services:\n  web:\n    image: app\n"
HOST_PORT = "publish: [{published_port: 80, target_port: 80, mode: host}]"
GUESSES = {
    "swarm_advertise_addr": "swarm_address",
    "swarm_default_addr_pool": "swarm_settings.default_addr_pool",
    "swarm_autolock": "swarm_settings.autolock_managers",
    "swarm_ingress_subnet": "swarm_ingress.subnet",
    "swarm_node_labels": "swarm_labels",
    "swarm_node_availability": "swarm_availability",
    "swarm_overlay_networks": "swarm_networks",
    "swarm_published_ports": "swarm_published",
    "swarm_services_exclusive": "services_exclusive",
}


def test_a_guessed_variable_gets_the_real_name() -> None:
    report = project(*(f"{guess}: a" for guess in GUESSES))
    assert report.warnings == []
    assert_messages(report.problems, *((guess, f"Did you mean {meant}?") for guess, meant in GUESSES.items()))


def test_a_limit_that_misses_its_port_is_refused() -> None:
    report = project(
        "swarm_services: [{name: a, image: app, publish: ['15432:5432', '5353:53/udp', '80:80', '8080:80', '9091:91']}]",
        "swarm_containers: [{name: bb, image: app, publish: ['16379:6379']}]",
        "swarm_published:",
        *(f"  - {{port: {port}, sources: []}}" for port in (5432, 5353, 6379, 80, 91, 9091, 7000)),
    )
    assert_messages(report.problems, ("swarm.yml:4", "`port: 15432`"), ("swarm.yml:5", "`protocol: udp`"), ("swarm.yml:6", "`port: 16379`"))


def test_the_hosts_are_the_nodes_and_entries_must_agree() -> None:
    report = project(
        "swarm_networks: [{name: small, subnet: 10.20.9.0/29}, {name: old, state: absent}, {name: typo, driver: overlya}]",
        "swarm_secrets: [{name: key, state: absent}]",
        "swarm_services:",
        "  - {name: many, image: app, replicas: 20, networks: [small]}",
        "  - {name: user, image: app, networks: [old], secrets: [key]}",
        f"  - {{name: five, image: app, replicas: 5, {HOST_PORT.replace('80', '81')}}}",
        f"  - {{name: one, image: app, mode: global, {HOST_PORT}}}",
        f"  - {{name: two, image: app, mode: global, {HOST_PORT}}}",
        "  - {name: app_web, image: other}",
        STACK,
        files={"compose.yml": WEB},
    )
    assert_messages(
        report.problems,
        ("swarm.yml:4", "it has 6 addresses"),
        ("swarm.yml:5", "network old, which has `state: absent`"),
        ("swarm.yml:5", "secret key, which has `state: absent`"),
        ("swarm.yml:6", "only 3 of 5"),
        ("swarm.yml:7", "only 3 of 6"),
        ("swarm.yml:9", "belongs to stack app"),
        ("swarm.yml:1", "Did you mean overlay?"),
    )
    assert report.summary == "Checked 3 hosts, 4 networks, 6 services, 1 stack, 1 secret."


@pytest.mark.parametrize(
    "placements",
    [
        ("constraints: [node.role == manager]", "constraints: [node.role == worker]"),
        ("constraints: [node.hostname != a.example.org]", "constraints: [node.hostname != b.example.org]"),
        ("constraints: [node.labels.zone != a]", "constraints: [node.labels.zone == a]"),
        ("platforms: '{{ vault_arm }}'", "constraints: '{{ vault_others }}'"),
        ("platforms: [{os: linux, architecture: arm64}]", "platforms: [{os: linux, architecture: amd64}]"),
    ],
)
def test_services_that_can_be_on_different_nodes_can_share_a_port(placements: tuple[str, str]) -> None:
    entries = [f"  - {{name: a{name}, image: app, mode: global, {HOST_PORT}, placement: {{{own}}}}}" for name, own in enumerate(placements)]
    report = project("swarm_services:", *entries)
    assert (report.problems, report.warnings) == ([], [])


def test_an_inventory_without_workers_can_lack_nodes() -> None:
    hosts = {"hosts.yml": "swarm: {children: {swarm_managers: {hosts: {m1: }}}}"}
    report = project(f"swarm_services: [{{name: a, image: app, replicas: 2, {HOST_PORT}}}]", files=hosts)
    assert report.problems == []
    assert "swarm.yml:1: service a: port 80/tcp is published in host mode by a, so only 1 of 2" in str(report.not_checked)


def test_each_host_needs_a_valid_address_of_its_own() -> None:
    report = project("swarm_address: 10.5.0.1", files={"host_vars/w2.yml": "swarm_address: 10.5.0.300"})
    assert "w2.yml:1: swarm_address: 10.5.0.300 is not valid" in str(report.problems)
    assert "swarm.yml:1: swarm_address: m1 and w1 both have 10.5.0.1" in str(report.problems)


def test_the_nodes_can_have_a_plugin_for_a_volume() -> None:
    report = project("swarm_services: [{name: a, image: app, mounts: ['d:/data']}]")
    assert report.problems == []
    assert "local volume with the name 'd'" in str(report.warnings)


@pytest.mark.parametrize(
    ("options", "is_refused"),
    [
        ("driver_opts: {attachable: true}", True),
        ("driver_opts: {internal: ''}", True),
        ("driver_opts: {attachable: false}", False),
        ("driver: plugin, driver_opts: {internal: true}", False),
    ],
)
def test_an_option_of_a_network_is_no_driver_option(options: str, is_refused: bool) -> None:
    report = project(f"swarm_networks: [{{name: a, {options}}}]")
    assert ("beside driver_opts" in str(report.problems)) == is_refused


def test_encryption_needs_one_interface() -> None:
    report = project("swarm_networks: [{name: a, encrypted: true}]", "swarm_address: eth0", "swarm_data_path_addr: eth1")
    assert_messages(report.problems, ("swarm.yml:1", "does not encrypt"))


def test_a_fact_hides_no_other_mistake() -> None:
    report = project(
        "swarm_services:",
        "  - {name: web, image: 'app:{{ verison }}'}",
        "  - {name: api, image: app, env: {NODE: '{{ ansible_facts.hostname }}'}}",
        "  - {name: docs, image: app, ports: ['8080:80']}",
    )
    assert_messages(report.problems, ("swarm.yml:2", "'verison' is undefined"), ("swarm.yml:4", "Use publish"))
    assert_messages(report.not_checked, ("swarm.yml:3", "facts"))


@pytest.mark.parametrize(
    ("line", "hint"),
    [
        ("swarm_data_path_port: 7789", "swarm_settings.data_path_port"),
        ("swarm_networks: [{name: a, external: true}]", "needs no entry"),
        ("swarm_networks: [{name: a, opts: [encrypted]}]", "`encrypted: true`"),
        ("swarm_networks: [{name: a, opt: encrypted}]", "`encrypted: true`"),
        ("swarm_networks: [{name: a, subnet: 10.21.0.0/24, ip-range: 10.21.0.0/25}]", "Use ip_range"),
        ("swarm_services: [{name: a, image: app, constraint: a}]", "placement.constraints"),
        ("swarm_services: [{name: a, image: app, limit_memory: 1G}]", "limits.memory"),
        ("swarm_services: [{name: a, image: app, update_delay: 1s}]", "update_config.delay"),
        ("swarm_services: [{name: a, image: app, with_registry_auth: true}]", "swarm_registries"),
        ("swarm_services: [{name: a, image: app, publish: ['80800:80']}]", "65535"),
        ("""swarm_secrets: [{name: a, content: "{{ lookup('file', 'key.txt') }}"}]""", "inventory_dir ~ '/key.txt'"),
        ("""swarm_configs: [{name: a, content: "{{ lookup('template', 'a.j2') }}"}]""", "inventory_dir ~ '/a.j2'"),
        ("swarm_stacks: [{name: a, files: ['{{ playbook_dir }}/compose.yml']}]", "inventory_dir"),
    ],
)
def test_a_hint_leads_to_the_fix(line: str, hint: str) -> None:
    report = project(line)
    assert_messages(report.problems, ("swarm.yml:1", hint))
    assert "already exist" not in str(report.not_checked)


def test_json_in_an_ini_file_gets_its_fix() -> None:
    hosts = '[swarm_managers]\nm1\n[all:vars]\nswarm_networks=[{"name": "a", "encrypted": true}]'
    assert_messages(project(files={"hosts.ini": hosts}, source="hosts.ini").problems, ("hosts.ini:4", "True and False"))


def test_an_object_without_an_entry_gets_one_note() -> None:
    entries = [f"  - {{name: {name}, image: app, networks: [bakend]}}" for name in ("one", "two")]
    report = project("swarm_networks: [{name: backend}]", "swarm_services:", *entries)
    assert_messages(report.not_checked, ("swarm.yml:3", "Did you mean backend?"))


def test_each_message_is_in_the_file_of_its_option() -> None:
    labels = "[traefik.enable=true, traefik.http.services.web.loadbalancer.server.port=80]"
    files = {
        "proxy.yml": "services:\n  traefik:\n    image: traefik:v3.1\n    command: [--providers.swarm=true]\n    ports: ['80:80']",
        "app.yml": f"{WEB}    ports: ['80:80']\n    deploy: {{labels: {labels}}}\n    container_name: web\n    user: $NOT_SET",
        "base.yml": f"{WEB}    deploy:\n      placement:\n        constraints: [node.role = manager]",
        "over.yml": "services:\n  web:\n    environment: {A: b}",
        "syn.yml": f"{WEB}    ports\n      - 80\n    user: x",
        "shop.yml.j2": WEB + "{% if true %}\n    user: {{ 1 }}\n    prots: []\n{% endif %}",
    }
    stacks = {"proxy": "proxy.yml", "app": "app.yml", "ov": "base.yml, over.yml", "syn": "syn.yml", "shop": "shop.yml.j2"}
    report = project("swarm_stacks:", *(f"  - {{name: {name}, files: [{own}]}}" for name, own in stacks.items()), files=files)
    in_files = (("base.yml:6", "constraint"), ("proxy.yml:5", "app.yml:4"), ("syn.yml:4", "':'"), ("shop.yml.j2:6", "prots"))
    assert_messages([*report.problems, *report.warnings], *in_files, ("app.yml:2", "Traefik"), ("app.yml:7", "NOT_SET"))


def test_one_line_of_the_entry_gets_an_unchanged_compose_file_through() -> None:
    files = {"compose.yml": "services: {db: {image: 'postgres:17'}}"}
    assert "meshwork.swarm.disposable" in str(project(STACK, files=files).problems)
    labels = "{db: {meshwork.swarm.disposable: /var/lib/postgresql/data, tier: 1, public: false}}"
    assert project(f"swarm_stacks: [{{name: app, files: [compose.yml], service_labels: {labels}}}]", files=files).problems == []


def test_a_check_or_a_backup_can_be_for_a_service_of_another_play() -> None:
    backup = "{name: night, service: blog, volumes: [blog], repository: 's3:https://s3.example.org/a', password: long-enough}"
    assert project("swarm_checks: [{service: blog, port: 80}]", f"swarm_backups: [{backup}]").problems == []
    (problem,) = project(STACK, "swarm_checks: [{service: web, port: 80}]", files={"compose.yml": WEB}).problems
    assert "_web" in problem


def test_a_stack_above_the_limit_is_not_parsed_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(model, "MAX_VALUES", 5)
    monkeypatch.setattr(compose_places, "yaml_root", lambda _text: pytest.fail("parses the file again"))
    assert_messages(project(STACK, files={"compose.yml": WEB}).problems, ("swarm.yml:1", "more than 5 values"))


@pytest.mark.parametrize("content", ["vault_key | mandatory", "vault_key | default('')", "key | mandatory | trim", "vault.key | d('')"])
def test_a_correct_inventory_needs_no_vault_password(content: str) -> None:
    report = project(
        f'swarm_secrets: [{{name: key, content: "{{{{ {content} }}}}"}}]',
        "swarm_stacks: [{name: app, files: [compose.yml], env: '{{ vault_env }}'}]",
        files={"compose.yml": "services: {web: {image: 'app:${TAG}', user: '${PW:?}'}}", "group_vars/all/vault.yml": encrypted("a: 1")},
    )
    assert (report.problems, report.warnings) == ([], [])
    assert_messages(report.not_checked, ("vault.yml", "password"), ("swarm.yml:1", ""), ("swarm.yml:2", "vault_env"))


@pytest.mark.parametrize("tag", ["${TAG:+v1}", "${TAG+v1}", "${TAG:-}", "${NEW:-${TAG}}", "${TAG:?}", "$TAG"])
def test_an_encrypted_dotenv_can_set_each_variable(tag: str) -> None:
    report = project(STACK, files={"compose.yml": f"services:\n  web:\n    image: app:{tag}\n", ".env": encrypted("TAG=1")})
    assert (report.problems, report.counts["service"]) == ([], 1)


HIDDEN = f"""
    env_file: app.env
    secrets: [key]
    volumes: ["${{DATA}}:/data"]
    stop_grace_period: ${{GRACE}}
    read_only: ${{READ_ONLY}}
    ports: ["${{PORT}}:81", "90:80"]
    user: !vault |
{indent(encrypted("root"), "      ")}
secrets: {{key: {{file: key}}}}
"""


@pytest.mark.parametrize(
    ("option", "expected"),
    [
        ("deploy: {replicas: $COUNT, resources: {limits: {memory: $MEMORY}}}", []),
        ("prots: ['90:80']", [("compose.yml:4", "Did you mean ports?")]),
        ("deploy: {endpoint_mode: dnsrr}", [("compose.yml:4", "dnsrr")]),
    ],
)
def test_an_encrypted_file_hides_only_its_values(option: str, expected: list[tuple[str, str]]) -> None:
    locked = dict.fromkeys((".env", "app.env", "key"), encrypted("A=1"))
    report = project(STACK, files={"compose.yml": f"{WEB}    {option}{HIDDEN}", **locked})
    assert_messages(report.problems, *expected)
    assert report.warnings == []
    assert expected or report.counts["service"] == 1


@pytest.mark.parametrize(("addresses", "is_valid"), [(("10.9.0.4", "10.9.0.5"), True), (("10.9.0.4", "10.9.0.4"), False)])
def test_containers_with_their_own_fixed_addresses_can_share_a_macvlan_subnet(addresses: tuple[str, str], is_valid: bool) -> None:
    network = "swarm_local_networks: [{name: lan, driver: macvlan, subnet: 10.9.0.0/24, driver_opts: {parent: eth1}}]"
    container = "swarm_containers: [{name: pets, image: a, networks: [{name: lan, ipv4_address: %s}]}]"
    files = {f"host_vars/w{number}.yml": container % address for number, address in enumerate(addresses, 1)}
    problems = project(files={"group_vars/swarm_workers.yml": network, **files}).problems
    assert ["overlap" in problem for problem in problems] == [True] * (not is_valid)


@pytest.mark.parametrize(
    ("options", "text"),
    [("volumes: ['uploads:/uploads'], deploy: {update_config: {order: start-first}}", "start-first"), ("volumes: [/data]", "anonymous")],
)
def test_what_the_first_release_would_refuse_is_not_valid(options: str, text: str) -> None:
    compose = f"services: {{web: {{image: 'blog:1', {options}}}}}\nvolumes: {{uploads: }}"
    assert_messages(project(STACK, files={"compose.yml": compose}).problems, ("compose.yml:1", text))


@pytest.mark.parametrize(
    ("options", "is_refused"),
    [
        ("mounts: ['uploads:/uploads']", True),
        ("mounts: ['uploads:/uploads'], labels: {meshwork.swarm.shared: /uploads}", False),
        ("mounts: ['uploads:/uploads'], pinned: true", False),
        ("mounts: ['uploads:/uploads:ro', '/srv/logs:/var/log/app', '/var/run/docker.sock:/var/run/docker.sock']", False),
    ],
)
def test_replicas_do_not_split_a_volume(options: str, is_refused: bool) -> None:
    problems = project(f"swarm_services: [{{name: web, image: app, replicas: 3, {options}}}]").problems
    assert ["where volume uploads is empty or old" in problem for problem in problems] == [True] * is_refused, problems


@pytest.mark.parametrize(
    ("source", "volume"),
    [("/srv/files", "{}"), ("files", "{external: true}"), ("files", "{driver_opts: {type: none, o: bind, device: /srv/files}}")],
    ids=["folder", "external volume", "volume on a folder"],
)
def test_only_a_host_knows_whether_a_mount_is_a_share(source: str, volume: str) -> None:
    web = f"{{image: 'blog:1', volumes: ['{source}:/uploads'], deploy: {{replicas: 3, update_config: {{order: start-first}}}}}}"
    report = project(STACK, files={"compose.yml": f"services: {{web: {web}}}\nvolumes: {{files: {volume}}}"})
    assert (report.problems, report.warnings) == ([], [])


def test_a_database_cannot_start_first_on_any_folder() -> None:
    db = "{name: db, image: 'mariadb:11', mounts: ['/srv/db:/var/lib/mysql'], update_config: {order: start-first}}"
    assert_messages(project(f"swarm_services: [{db}]").problems, ("swarm.yml:1", "second database server"))

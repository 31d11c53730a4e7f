# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role validate finds in an inventory, and what it leaves to a real run."""

import importlib
import socket
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import PHASES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.planners import MODULES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.report import Report

from .validating import CHECKOUT, assert_messages, validated

HOSTS = """
swarm:
  children:
    swarm_managers: {hosts: {node1: {ansible_host: 192.0.2.1, models_range: 192.0.2.64/27}}}
    swarm_workers: {hosts: {node2: {ansible_host: 192.0.2.2, models_range: 192.0.2.96/27}}}
  vars: {models_subnet: 192.0.2.0/24, models_gateway: 192.0.2.254, models_parent: eth1}
"""
STACK = "swarm_stacks: [{name: shop, files: [compose.yml]}]"
Check = Callable[..., Report]


@pytest.fixture(autouse=True)
def without_the_outside(monkeypatch: pytest.MonkeyPatch) -> None:
    # Ansible runs ldconfig when it first imports its filters.
    importlib.import_module("ansible.utils.encrypt")
    monkeypatch.setattr(socket.socket, "connect", lambda _socket, address: pytest.fail(f"connects to {address}"))
    monkeypatch.setattr(subprocess, "Popen", lambda command, **_options: pytest.fail(f"runs {command}"))


@pytest.fixture
def check(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Check:
    """Validates two hosts with these lines as their variables."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "hosts.yml").write_text(HOSTS)

    def run(*lines: str, compose: str = "") -> Report:
        (tmp_path / "group_vars" / "swarm.yml").write_text("\n".join(lines))
        (tmp_path / "compose.yml").write_text(compose)
        return validated(tmp_path / "hosts.yml")

    return run


def test_one_run_finds_invalid_values_and_conflicts_between_their_entries(check: Check) -> None:
    report = check(
        "swarm_networks:",
        "  - {name: a, subnet: 10.20.1.0/24}",
        "  - {name: b, subnet: 10.20.1.0/25}",
        "  - {name: c, subnet: 10.20.300.0/24}",
        "swarm_services:",
        "  - {name: web, image: app, publish: ['8080:8080'], update_config: {delay: 10}}",
        "  - {name: web2, image: app, publish: ['8080:8080'], limits: {memory: lots}}",
        "  - {name: web, image: app}",
    )
    assert_messages(
        report.problems,
        ("swarm.yml:2", "overlap"),
        ("swarm.yml:4", "10.20.300.0/24"),
        ("swarm.yml:6", "update_config.delay"),
        ("swarm.yml:6", "web and web2 publish the same port"),
        ("swarm.yml:7", "'lots'"),
        ("swarm.yml:8", "each name only once"),
    )


MISTAKES = {
    "Did you mean swarm_networks?": "swarm_netwroks: []",
    "Did you mean replicas?": "swarm_services: [{name: web, image: app, replcas: '{{ vault_count }}'}]",
    "'tga' is undefined": "swarm_services: [{name: web, image: 'app:{{ tga }}'}]",
    "7946": "swarm_services: [{name: gossip, image: app, publish: ['7946:7946']}]",
    "dnsrr": "swarm_services: [{name: web, image: app, endpoint_mode: dnsrr, publish: ['80:80']}]",
    "'lots'": "own: [{name: a, image: '{{ vault_image }}', limits: {memory: lots}}]\nswarm_services: '{{ own + [] }}'",
    "'few'": "own: [{name: a, image: '{{ ansible_machine }}', replicas: few}]\nswarm_services: '{{ own + [] }}'",
    "team": "swarm_services: [{name: a, image: app, networks: [pay]}]\nswarm_networks: [{name: pay, allowed_teams: [b]}]",
    "overlap": "swarm_networks: [{name: a, subnet: 10.1.0.0/24}]\nswarm_ingress: {subnet: 10.1.0.0/16}",
    "does not encrypt": "swarm_networks: [{name: a, encrypted: true}]\nswarm_data_path_addr: '10.0.0.{{ ansible_host[-1] }}'",
    "ranges of network lan": "swarm_local_networks: [{name: lan, config_only: true, subnet: 10.9.0.0/24, driver_opts: {parent: eth1}}]",
    "address of node2": "swarm_networks: [{name: a, subnet: 10.7.0.0/24}]\nswarm_address: '10.{{ 5 + ansible_host[-1] | int }}.0.9'",
    "address of node1": "swarm_ingress: {subnet: 10.6.0.0/24}\nswarm_address: '10.{{ 5 + ansible_host[-1] | int }}.0.9'",
    "docker_gwbridge": "swarm_networks: [{name: a, subnet: 10.1.0.0/24}]\nswarm_gwbridge: {subnet: 10.1.0.0/16}",
    ": 'Sun 05:00'": "swarm_backups: [{name: a, folders: [/a], repository: /srv, password: long-enough, schedule: '0 5 * * 0'}]",
    ": '03:00'": "swarm_services: [{name: a, image: app, mode: replicated-job, labels: {meshwork.swarm.schedule: '0 3 * * *'}}]",
    "live-restore": "engine_daemon: {live-restore: true}",
    "prune_days": "host_prune_days: -1",
    "subnet_size": "swarm_settings: {subnet_size: 31}",
    "'nowhere'": "swarm_gwbridge: {subnet: nowhere}",
    "10.1.0.0/33": "swarm_ingress: {subnet: 10.1.0.0/33}",
    "'office'": "swarm_published: [{port: 80, sources: [office]}]",
    "300.1.1.1": "swarm_floating_addresses: [{address: 300.1.1.1}]",
    "absolute path": "swarm_volumes: [{path: data}]",
    "content_base64": "swarm_secrets: [{name: key, content_base64: '%%%'}]",
    "no URL": "swarm_job_notifications: [{name: job, ntfy_url: ntfy}]",
    "files or a dump": "swarm_backups: [{name: db, service: db, repository: /srv/restic, password: '{{ vault_restic }}'}]",
    "PEM": "swarm_signing_ca_key: key.pem",
    "credentials": "swarm_registries: [{server: web}]\nswarm_services: [{name: web, image: app}]",
    "10.9.9.9": "swarm_containers: [{name: db, image: app, networks: [{name: a, ipv4_address: 10.9.9.9}]}]\n"
    "swarm_networks: [{name: a, attachable: true, subnet: 10.1.0.0/24}]",
    "cannot be read": "swarm_stacks: [{name: shop, files: [missing.yml]}]",
}


@pytest.mark.parametrize("words", MISTAKES)
def test_a_mistake_is_reported_once_with_its_line(check: Check, words: str) -> None:
    assert_messages(check("---", MISTAKES[words]).problems, ("swarm.yml:2", words))


def test_hosts_in_the_default_address_pool_are_no_mistake(check: Check) -> None:
    report = check("swarm_address: '10.0.{{ ansible_host[-1] | int - 1 }}.9'", "swarm_networks: [{name: a}]", "swarm_ingress: {mtu: 1400}")
    assert report.problems == []


def test_entries_without_a_name_keep_their_numbers(check: Check) -> None:
    report = check("swarm_published:", "  - {port: http, sources: []}", "  - {port: 81, sources: [office]}")
    assert_messages(report.problems, ("swarm.yml:2", "swarm_published[0].port"), ("swarm.yml:3", "swarm_published[1].sources"))


def test_a_warning_of_a_planner_has_its_line(check: Check) -> None:
    report = check("swarm_services:", "  - {name: bad, image: A B}", "  - {name: git, image: app, publish: ['22:22']}")
    assert_messages(report.warnings, ("swarm.yml:3", "SSH"))


def test_a_swarm_needs_a_manager(check: Check, tmp_path: Path) -> None:
    (tmp_path / "hosts.yml").write_text("swarm: {hosts: {node1: }}")
    (problem,) = check().problems
    assert "Add them to swarm_managers" in problem


def test_two_containers_cannot_have_one_port(check: Check) -> None:
    entries = [f"  - {{name: {name}, image: app, publish: ['80:80']}}" for name in ("one", "two")]
    problems = check("swarm_containers:", *entries).problems
    assert problems
    assert all("swarm.yml:" in problem and "80" in problem for problem in problems)


@pytest.mark.parametrize(
    ("words", "line"),
    [
        ("facts", "swarm_labels: {arch: '{{ ansible_facts.architecture }}'}"),
        ("facts", "swarm_services: [{name: web, image: app, replicas: '{{ ansible_processor_count * 2 }}'}]"),
        ("facts", "own: [{name: a, image: app, replicas: '{{ ansible_processor_count * 2 }}'}]\nswarm_services: '{{ own }}'"),
        ("vault_env", "swarm_services: [{name: web, image: app, env: '{{ vault_env }}'}]"),
        ("vault_port", "swarm_services: [{name: web, image: app, publish: ['{{ vault_port }}:80']}]"),
        ("vault_all", "swarm_services: '{{ vault_all }}'"),
        ("vault_key", "swarm_secrets: [{name: key, content_base64: '{{ vault_key }}'}]"),
        ("vault_url", "swarm_checks: [{url: '{{ vault_url }}'}]"),
        ("vault_url", "swarm_job_notifications: [{name: job, ntfy_url: '{{ vault_url }}'}]"),
        ("vault_subnet", "swarm_networks: [{name: a, subnet: '{{ vault_subnet }}'}]"),
        ("vault_office", "swarm_published: [{port: 80, sources: ['{{ vault_office }}']}]"),
        ("vault_ca", "swarm_settings: {signing_ca_cert: '{{ vault_ca }}'}"),
        ("vault_s3", "swarm_backups: [{name: a, service: a, volumes: [a], repository: '{{ vault_s3 }}', password: long-enough}]"),
        ("no image", "swarm_services: [{name: web, replicas: 3}]"),
        ("no image", "swarm_services: [{name: job, total_completions: 3}]"),
        ("names a stack", "swarm_services: [{name: shop_web, stack: shop, image: app}]"),
        ("no attachable network a", "swarm_containers: [{name: db, image: app, networks: [a]}]\nswarm_networks: [{name: a}]"),
        ("no network proxy", "swarm_services: [{name: web, image: app, networks: [proxy]}]"),
        ("no secret key", "swarm_services: [{name: web, image: app, secrets: [key]}]"),
        ("25:00", "swarm_services: [{name: a, image: app, mode: replicated-job, labels: {meshwork.swarm.schedule: '25:00'}}]"),
        ("dayly", "swarm_backups: [{name: a, service: a, volumes: [a], repository: /srv, password: long-enough, schedule: dayly}]"),
        ("no content", "swarm_secrets: [{name: key}]"),
        ("on the manager", "swarm_configs: [{name: conf, src: /only/on/the/manager}]"),
    ],
)
def test_what_needs_more_than_the_inventory_is_listed_and_no_failure(check: Check, words: str, line: str) -> None:
    report = check("---", line)
    assert report.problems == []
    assert_messages(report.not_checked, ("swarm.yml:2", words))


@pytest.mark.parametrize("line", ["swarm_data_path_addr: eth0", "swarm_address: '{{ ansible_facts.default_ipv4.address }}'"])
def test_unknown_addresses_do_not_refuse_an_encrypted_network(check: Check, line: str) -> None:
    report = check(line, "swarm_networks: [{name: a, encrypted: true}]")
    assert report.problems == []
    assert "The addresses of the hosts" in str(report.not_checked)


def test_mistakes_in_a_compose_file_have_their_lines(check: Check) -> None:
    report = check(STACK, compose="services:\n  web:\n    image: app\n    prots: []\n    ports:\n      - 80:80\n      - http\n")
    assert_messages(report.problems, ("compose.yml:4", "Did you mean ports?"), ("compose.yml:7", "'http'"))


def test_a_stack_shares_the_ports_with_the_services_of_the_inventory(check: Check) -> None:
    compose = "services:\n  web: {image: app, ports: ['80:80']}\n  tool: {image: app, privileged: true}"
    report = check(STACK, "swarm_services: [{name: proxy, image: app, publish: ['80:80']}]", compose=compose)
    assert_messages(report.problems, ("compose.yml:2", "proxy and shop_web"), ("compose.yml:3", "privileged"))


def test_a_required_variable_can_come_from_the_last_deploy(check: Check) -> None:
    stack = "swarm_stacks: [{name: shop, files: [compose.yml], keep_env: [SHOP_IMAGE]}]"
    report = check(stack, compose="services: {web: {image: '${SHOP_IMAGE:?}'}}")
    assert report.problems == []
    assert_messages(report.not_checked, ("swarm.yml:1", "SHOP_IMAGE"))


def test_a_compose_template_can_depend_on_a_fact(check: Check, tmp_path: Path) -> None:
    (tmp_path / "shop.yml.j2").write_text("services:\n{% if ansible_facts.machine %}\n  web: {image: app}\n{% endif %}")
    report = check("swarm_stacks: [{name: shop, files: [shop.yml.j2]}]")
    assert report.problems == []
    assert "stack shop: its objects" in str(report.not_checked)


def test_each_module_of_site_is_checked_or_has_a_reason() -> None:
    on_the_controller = {"stacks", "_floating"}
    need_a_swarm = {"_images", "_config_users", "_data_manager"}
    assert {phase.module for phase in PHASES if phase.has_plan} == {*MODULES, *on_the_controller, *need_a_swarm}


def example_name(path: Path) -> str:
    return str(path.relative_to(CHECKOUT))


INVENTORIES = [path for path in sorted(CHECKOUT.glob("inventories/*/hosts.yml")) if path.parent.name != "models"]
MODELS = [path for path in sorted(CHECKOUT.glob("inventories/models/*.yml")) if "compose" not in path.name]


@pytest.mark.parametrize("path", INVENTORIES, ids=example_name)
def test_each_example_inventory_is_valid(path: Path) -> None:
    report = validated(path)
    assert (report.problems, report.warnings) == ([], [])


@pytest.mark.parametrize("path", [CHECKOUT / "inventories/lab/group_vars/swarm.yml", *MODELS], ids=example_name)
def test_each_example_without_hosts_is_valid(check: Check, monkeypatch: pytest.MonkeyPatch, path: Path) -> None:
    monkeypatch.chdir(CHECKOUT)
    # without its command line, Ansible finds a lookup only by its short name
    assert check(path.read_text().replace("ansible.builtin.", "")).problems == []


@pytest.mark.usefixtures("check")
@pytest.mark.parametrize("path", sorted(CHECKOUT.glob("molecule/*/inventory.yml")), ids=example_name)
def test_the_inventory_of_each_scenario_is_valid(tmp_path: Path, path: Path) -> None:
    assert validated(tmp_path / "hosts.yml", path).problems == []

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files as people write them. The expected values are those of `docker stack deploy` 29.5.2, or else of `docker compose config`."""

import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import differences
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE, read_service
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.spec import all_options, exact_spec
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import StackRequest, load_stacks
from fakes.stack_folder import load_folder, specs

DIGEST = "@sha256:" + "4f" * 32


def service(options: str, rest: str = "") -> dict[str, str]:
    return {"compose.yml": f"services:\n  a:\n    image: nginx:1.27\n    {options}\n{rest}"}


def container(request: StackRequest, name: str = "s_a") -> Any:
    return specs(request)[name]["TaskTemplate"]["ContainerSpec"]


def accepted(folder: Path, files: dict[str, str], refusal: str) -> StackRequest:
    """The stack after the user has followed its only refusal, which has this text. Without a text, it has none."""
    problems = load_folder(folder, files).problems
    assert [refusal in str(problem) for problem in problems] == ([True] if refusal else []), problems
    names = [re.findall(r"add (\S+) to `ignore`", str(problem))[0] for problem in problems]
    request = load_folder(folder, files, ignore=names)
    assert request.problems == ()
    return request


@pytest.mark.parametrize(
    ("typed", "value"),
    [
        *((same, same) for same in ("yes", "NO", "22:22", "8080", "0.0001", "-0", "1e999", "0xFFFFFFFFFFFFFFFFF", "2024-13-01", "._5")),
        ("1.10", "1.1"),
        ("1.0", "1"),
        ("0755", "493"),
        ("1_000", "1000"),
        ("100000.0", "100000"),
        ("1000000.0", "1e+06"),
        ("0.00001", "1e-05"),
        ("0123456789", "1.23456789e+08"),
        ("18446744073709551616", "1.8446744073709552e+19"),
    ],
)
def test_unquoted_value_is_refused_if_docker_changes_it(tmp_path: Path, typed: str, value: str) -> None:
    refusal = "" if typed == value else "services.a.environment.A: Docker reads the value as a number"
    request = accepted(tmp_path, service(f"environment:\n      A: {typed}"), refusal)
    assert container(request)["Env"] == [f"A={value}"]


@pytest.mark.parametrize("typed", ["2024-01-02", "2024-1-2", "2024-01-02 03:04:05", "2024-01-02T03:04:05.120+02:00"])
def test_unquoted_date_stays_as_with_docker_26(tmp_path: Path, typed: str) -> None:
    request = load_folder(tmp_path, service(f"environment:\n      A: {typed}"))
    assert container(request)["Env"] == [f"A={typed}"]


@pytest.mark.parametrize(
    ("options", "field", "value"),
    [
        ("environment: {A: True, B: '1.10', C: !!str 1.10, D: !!binary aGk=}", "Env", ["A=true", "B=1.10", "C=1.10", "D=hi"]),
        ("command: [run, 1.10, 0755]", "Args", ["run", "1.10", "0755"]),
        (r"""command: a 'b "c' "d\"e' f"g h\ i "" j#k # it's""", "Args", ["a", 'b "c', "d\"e' fg", "h i", "", "j#k"]),
        ('command: "a # it\'s\\nb"', "Args", ["a", "b"]),
        ("cap_add: ['${NONE:-}', kill]", "CapabilityAdd", ["CAP_KILL"]),
        ("extra_hosts: ['db: 10.0.0.1']", "Hosts", ["10.0.0.1 db"]),
    ],
)
def test_value_of_an_option(tmp_path: Path, options: str, field: str, value: Any) -> None:
    request = load_folder(tmp_path, service(options))
    assert container(request)[field] == value


@pytest.mark.parametrize(
    ("options", "rest"),
    [
        ("deploy: {resources: {limits: {pids: -1}}}", ""),
        ("pids_limit: -1\n    mem_limit: -1", ""),
        ("deploy: {mode: '${MODE:-}', endpoint_mode: VIP, resources: {limits: {cpus: ''}}}", ""),
        ("healthcheck: {test: []}\n    isolation: ''\n    network_mode: default", ""),
        ("logging: {x-note: 1}\n    deploy: {update_config: {x-note: 1}}", ""),
        ("tty:", "networks: {unused: {driver: macvlan}}"),
    ],
)
def test_option_without_an_effect_is_accepted(tmp_path: Path, options: str, rest: str) -> None:
    assert specs(load_folder(tmp_path, service(options, rest))) == specs(load_folder(tmp_path, service("")))


def test_alias_refers_to_the_last_anchor_with_its_name(tmp_path: Path) -> None:
    file = "services:\n  a: &base {image: 'nginx:1'}\n  b: &base {image: 'nginx:2'}\n  c: *base"
    assert container(load_folder(tmp_path, {"compose.yml": file}), "s_c")["Image"] == "nginx:2"


@pytest.mark.parametrize(
    ("typed", "mode", "refusal"),
    [
        *((typed, 0o400, "") for typed in ("0400", "0o400", "'0400'", "'400'", "256")),
        ("292", 0o444, ""),
        ("511", 0o777, ""),
        *((typed, int(typed, 8), "") for typed in ("400", "500", "644")),
        ("289", 0o441, "289 is a decimal number, and so the mode 0441."),
    ],
)
def test_mode_of_a_secret(tmp_path: Path, typed: str, mode: int, refusal: str) -> None:
    request = accepted(tmp_path, service(f"secrets: [{{source: k, mode: {typed}}}]", "secrets: {k: {content: x}}"), refusal)
    assert container(request)["Secrets"][0]["File"]["Mode"] == mode


@pytest.mark.parametrize(
    ("source", "path", "refusal"),
    [("~", "/home/ops", ""), ("~/data", "/home/ops/data", ""), ("~bob/data", "/home/opsbob/data", "Use an absolute path.")],
)
def test_home_folder(tmp_path: Path, source: str, path: str, refusal: str) -> None:
    request = accepted(tmp_path, service(f"volumes: ['{source}:/data']"), refusal)
    assert container(request)["Mounts"][0]["Source"] == path


def test_home_folder_in_the_device_of_a_volume(tmp_path: Path) -> None:
    request = load_folder(tmp_path, service("volumes: ['d:/d']", "volumes: {d: {driver: local, driver_opts: {o: bind, device: ~/d}}}"))
    assert container(request)["Mounts"][0]["VolumeOptions"]["DriverConfig"]["Options"]["device"] == "/home/ops/d"


def test_tmpfs_has_only_options_that_the_engine_accepts(tmp_path: Path) -> None:
    request = accepted(tmp_path, service("tmpfs: ['/tmp:rw,exec,noexec,nosuid,uid=1000']"), "does not support the tmpfs option uid.")
    assert container(request)["Mounts"][0]["TmpfsOptions"] == {"Options": [["noexec"]]}


def test_restart_counts_only_without_a_restart_policy(tmp_path: Path) -> None:
    request = load_folder(tmp_path, service("restart: never\n    deploy: {restart_policy: {condition: none}}"))
    assert specs(request)["s_a"]["TaskTemplate"]["RestartPolicy"]["Condition"] == "none"
    accepted(tmp_path, service("restart: no"), "Docker Swarm does not support restart (no)")


@pytest.mark.parametrize(
    ("written", "image"),
    [
        ("nginx", "nginx:latest"),
        ("docker.io/library/nginx:1", "nginx:1"),
        ("index.docker.io/shop/web", "shop/web:latest"),
        ("localhost:5000/web", "localhost:5000/web:latest"),
        (f"library/nginx{DIGEST}", f"nginx{DIGEST}"),
        (f"nginx:latest{DIGEST}", f"nginx:latest{DIGEST}"),
        ("4f" * 32, "4f" * 32),
    ],
)
def test_image_is_normalized_and_a_service_with_the_written_name_keeps_its_tasks(tmp_path: Path, written: str, image: str) -> None:
    request = load_folder(tmp_path, {"compose.yml": f"services: {{a: {{image: '{written}'}}}}"})
    spec = specs(request)["s_a"]
    assert (container(request)["Image"], spec["Labels"]["com.docker.stack.image"]) == (image, written)
    spec["TaskTemplate"]["ContainerSpec"]["Image"] = written
    current = read_service({"ID": "1", "Version": {"Index": 1}, "Spec": spec})
    (item,) = parse_items(SERVICE, request.stacks[0].services, "services")
    assert differences(SERVICE, all_options(item), current.values) == ()
    assert exact_spec(item, current)["TaskTemplate"]["ContainerSpec"]["Image"] == written


@pytest.mark.parametrize("name", ["nginx", "nginx:latest"])
def test_reference_of_an_image_is_found_by_both_names(tmp_path: Path, name: str) -> None:
    (tmp_path / "compose.yml").write_text("services: {a: {image: nginx}}")
    request = load_stacks({"stacks": [{"name": "s", "files": [str(tmp_path / "compose.yml")]}], "image_references": {name: "nginx:1"}})
    assert container(request)["Image"] == "nginx:1"


def test_compose_profiles_counts_unless_the_stack_has_profiles(tmp_path: Path) -> None:
    files = {**service("", "  b: {image: b, profiles: [extra]}\n  c: {image: c, profiles: [debug]}"), ".env": "COMPOSE_PROFILES=x, extra"}
    assert set(specs(load_folder(tmp_path, files))) == {"s_a", "s_b"}
    assert set(specs(load_folder(tmp_path, files, env={"COMPOSE_PROFILES": "*"}))) == {"s_a", "s_b", "s_c"}
    assert set(specs(load_folder(tmp_path, files, profiles=["debug"]))) == {"s_a", "s_c"}


def test_objects_of_inactive_services_are_left_out(tmp_path: Path) -> None:
    rest = "  b: {image: b, profiles: [extra], secrets: [k], env_file: missing.env}\nsecrets: {k: {file: missing.txt}}"
    request = load_folder(tmp_path, service("", rest))
    assert (set(specs(request)), request.stacks[0].secrets) == ({"s_a"}, ())


def test_unused_secret_is_created_if_its_file_exists(tmp_path: Path) -> None:
    request = load_folder(tmp_path, {**service("", "secrets: {k: {file: k.txt}, m: {file: missing.txt}}"), "k.txt": "x"})
    assert [secret["name"] for secret in request.stacks[0].secrets] == ["s_k"]
    assert request.problems == ()


def test_cycle_of_dependencies_without_a_condition_is_accepted(tmp_path: Path) -> None:
    rest = "  b: {image: b, depends_on: [a]}\n  c: {image: c, depends_on: {a: {condition: service_healthy}}}"
    request = load_folder(tmp_path, service("depends_on: [b]", rest))
    assert request.stacks[0].waves == (("s_a", "s_b"), ("s_c",))
    assert request.problems == ()


def test_folder_named_dotenv_is_skipped(tmp_path: Path) -> None:
    assert set(specs(load_folder(tmp_path, {**service(""), ".env/pyvenv.cfg": "home = /usr/bin"}))) == {"s_a"}


@pytest.mark.parametrize(
    ("files", "unknown"),
    [
        (service("command: ${PW:-dev}"), "PW"),
        (service("", "  b: {image: b, profiles: [prod]}"), "COMPOSE_PROFILES"),
        (service("command: $HOME $$PW"), ""),
        (service("command: run  # or with ${PW}"), ""),
        (service("environment: [PW]"), "PW"),
        ({"compose.yml": "include: [db.yml]", "db.yml": "services: {db: {image: 'db:${TAG:-1}'}}"}, "TAG"),
    ],
)
def test_a_lost_dotenv_does_not_count_as_an_empty_one(tmp_path: Path, files: dict[str, str], unknown: str) -> None:
    (tmp_path / ".env").symlink_to("../shared/prod.env")
    problems = [*map(str, load_folder(tmp_path, files).problems)]
    assert bool(problems) == (f"can set {unknown}." in str(problems)) == bool(unknown)


def test_password_in_dotenv_can_begin_with_a_hash(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("P", raising=False)
    assert container(load_folder(tmp_path, {**service("environment: {P: '${P}'}"), ".env": "P=#abc\n"}))["Env"] == ["P=#abc"]


def test_env_of_the_stack_stays_text(tmp_path: Path) -> None:
    files = {"compose.yml": "services:\n  a:\n    image: nginx:${TAG}\n    environment:\n      COUNTRY:\n      UMASK: $UMASK"}
    found = container(load_folder(tmp_path, files, env={"TAG": "1.10", "COUNTRY": "NO", "UMASK": "022"}))
    assert (found["Image"], found["Env"]) == ("nginx:1.10", ["COUNTRY=NO", "UMASK=022"])


def test_number_in_env_of_the_stack_with_an_unknown_text_is_refused(tmp_path: Path) -> None:
    files = service("environment: [A, B]")
    assert container(load_folder(tmp_path, files, env={"A": 3, "B": True}))["Env"] == ["A=3", "B=true"]
    (problem,) = load_folder(tmp_path, files, env={"A": 1.10}).problems
    assert "stack s: env.A: YAML reads the value as a number" in str(problem)


@pytest.mark.parametrize("line", ["export A=1", "A = 1", "A: 1"])
def test_env_file_that_only_docker_compose_reads_has_its_rules(tmp_path: Path, line: str) -> None:
    request = load_folder(tmp_path, {**service("env_file: e.env"), "e.env": f'B="2"\n{line}\n'})
    assert container(request)["Env"] == ["A=1", "B=2"]


@pytest.mark.parametrize("value", ['"x"', "'x'", "x # note", "x "])
def test_env_file_keeps_what_docker_compose_removes_only_on_request(tmp_path: Path, value: str) -> None:
    for entry, refusal in (("e", "e: line 2: quotes, comments and spaces are a part of the value"), ("{path: e, format: raw}", "")):
        request = accepted(tmp_path, {**service(f"env_file: [{entry}]"), "e": f"A=a b#c\nB={value}\n"}, refusal)
        assert container(request)["Env"] == ["A=a b#c", f"B={value}"]


def test_env_file_uses_its_own_variables_and_those_of_the_service(tmp_path: Path) -> None:
    files = {**service("env_file: [{path: a}, {path: b}]\n    environment: {C: c}"), "a": "A=a", "b": "A=b\nB=$A$C"}
    assert container(load_folder(tmp_path, files))["Env"] == ["A=b", "B=bc", "C=c"]


@pytest.mark.parametrize(("entry", "value"), [("e.env", "file"), ("{path: e.env}", "base")])
def test_env_file_of_a_later_file(tmp_path: Path, entry: str, value: str) -> None:
    files = {**service("environment: {A: base, B: base}"), "override.yml": f"services: {{a: {{env_file: [{entry}]}}}}", "e.env": "A=file"}
    request = load_folder(tmp_path, files)
    assert container(request)["Env"] == [f"A={value}", "B=base"]


def test_later_file_replaces_the_target_of_a_published_port(tmp_path: Path) -> None:
    files = {**service("ports: ['8080:80', '8080:80/udp']"), "override.yml": "services: {a: {ports: ['8080:8000']}}"}
    ports = specs(load_folder(tmp_path, files))["s_a"]["EndpointSpec"]["Ports"]
    assert sorted((port["Protocol"], port["TargetPort"]) for port in ports) == [("tcp", 8000), ("udp", 80)]


@pytest.mark.parametrize(
    ("options", "encrypted", "refusal"),
    [
        *((f"encrypted: {value}", True, "") for value in ("", "''", "true", "'true'", "1")),
        *((f"encrypted: {value}", True, "Docker enables encrypted with any value") for value in ("false", "'false'", "0", "no")),
        ("com.docker.network.driver.encrypted: 'true'", False, "this option does not encrypt an overlay network."),
        *((f"{name}: 'true'", False, "does not encrypt") for name in ("encrypt", "Encrypted", "encripted", "encryption", "secure")),
        ("com.docker.network.bridge.enable_icc: 'false'", False, "which this option does not protect"),
        ("com.docker.network.bridge.host_binding_ipv4: 127.0.0.1", False, "which this option does not protect"),
        ("com.docker.network.bridge.name: shop0", False, ""),
        ("attachable: 'true'", False, "Write `attachable: true` beside driver_opts."),
        ("attachable: 'false'", False, ""),
        ("dsr: 'false'", False, "Docker enables dsr with any value"),
    ],
)
def test_network_is_encrypted_if_the_option_is_present(tmp_path: Path, options: str, encrypted: bool, refusal: str) -> None:
    request = accepted(tmp_path, service("", f"networks:\n  default:\n    internal: 'false'\n    driver_opts:\n      {options}"), refusal)
    (network,) = request.stacks[0].networks
    assert (network.get("encrypted", False), network["internal"]) == (encrypted, False)

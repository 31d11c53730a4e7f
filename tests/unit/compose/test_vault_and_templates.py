# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of a stack can be in the vault, and can be templates."""

import base64
import codecs
import json
import textwrap
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation.model import Contents, RequestedContents
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation.plan import plan_contents
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.model import CONFIG, SECRET, Family
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import SitePlan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.gates import read_review
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import vault_values
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import StackRequest, load_stacks
from fakes.site import run_of
from fakes.stack_folder import load_folder, write_files

PASSWORD = VaultSecret(b"right")
BINARY = bytes(range(256))
APP = "services:\n  app:\n    image: app:1\n"
SHOP = APP + "    env_file: app.env\n    secrets: [db_password]\nsecrets:\n  db_password: {file: ./db_password}\n"


def vault(content: str | bytes, password: VaultSecret = PASSWORD) -> bytes:
    return bytes(VaultLib().encrypt(content, password))


@pytest.fixture(autouse=True)
def passwords(monkeypatch: pytest.MonkeyPatch) -> list[Any]:
    """The vault passwords of the run."""
    found = [("default", PASSWORD)]
    monkeypatch.setattr(vault_values, "_vault_secrets", lambda: found)
    return found


def rendered(folder: Path, files: Mapping[str, str | bytes], **variables: Any) -> StackRequest:
    """Return the stack of the first file."""
    write_files(folder, files)
    loader = DataLoader()
    loader.set_vault_secrets([("default", PASSWORD)])
    stack = {"name": "s", "files": [str(folder / next(iter(files)))]}
    return load_stacks({"stacks": [stack]}, Templar(loader, variables).template)


def environment(request: StackRequest) -> Any:
    assert request.problems == ()
    return request.stacks[0].services[0]["env"]


def secret(request: StackRequest) -> bytes:
    assert request.problems == ()
    return base64.b64decode(request.stacks[0].secrets[0]["content_base64"])


@pytest.mark.parametrize("content", [b"example-password", BINARY])
def test_a_secret_and_an_env_file_are_decrypted(tmp_path: Path, content: bytes) -> None:
    request = load_folder(tmp_path, {"compose.yml": SHOP, "db_password": vault(content), "app.env": vault("MESSAGE=hi\n")})
    assert secret(request) == content
    assert environment(request) == {"MESSAGE": "hi"}


def test_compose_files_and_dotenv_are_decrypted_also_after_an_editor_has_saved_them(tmp_path: Path) -> None:
    dotenv = codecs.BOM_UTF8 + vault("A=1\n").replace(b"\n", b"\r\n")
    files = {"compose.yml": vault("include: [app.yml]\n"), "app.yml": vault(APP + "    environment: [A=$A]\n"), ".env": dotenv}
    assert environment(load_folder(tmp_path, files)) == {"A": "1"}


def test_an_encrypted_value_in_a_compose_file_keeps_its_dollar_signs(tmp_path: Path) -> None:
    value = textwrap.indent(vault("pa$word").decode(), " " * 8)
    request = load_folder(tmp_path, {"compose.yml": f"{APP}    environment:\n      A: !vault |\n{value}"})
    assert environment(request) == {"A": "pa$word"}


@pytest.mark.parametrize("password", ["pa$hidden", "$apr1$hidden$x"])
def test_a_password_that_a_template_would_cut_is_refused_and_not_shown(tmp_path: Path, password: str) -> None:
    request = rendered(tmp_path, {"compose.yml.j2": APP + '    environment: {A: "{{ password }}"}\n'}, password=password)
    (problem,) = map(str, request.problems)
    assert "services.app.environment.A: the template inserts a text with a $" in problem
    assert "hidden" not in f"{problem}"


def test_the_advised_filter_keeps_a_password_whole(tmp_path: Path) -> None:
    template = APP + """    environment: {A: "{{ password | replace('$', '$$') }}"}\n"""
    assert environment(rendered(tmp_path, {"compose.yml.j2": template}, password="pa$word")) == {"A": "pa$word"}


def test_variables_of_compose_still_work_in_a_template(tmp_path: Path) -> None:
    files = {"compose.yml.j2": APP + '    environment: {A: "$SHOP_EMPTY", B: "{{ tag }}"}\n', ".env": "SHOP_TAG=2\nSHOP_EMPTY="}
    assert environment(rendered(tmp_path, files, tag="$SHOP_TAG")) == {"A": "", "B": "2"}


@pytest.mark.parametrize("name", ["compose.yml", ".env", "app.env", "db_password"])
def test_without_the_password_the_problem_names_the_file(tmp_path: Path, passwords: list[Any], name: str) -> None:
    files = {"compose.yml": SHOP, ".env": "A=1", "app.env": "B=1", "db_password": "x"}
    encrypted = {**files, name: vault(files[name], VaultSecret(b"other"))}
    (wrong,) = map(str, load_folder(tmp_path, encrypted).problems)
    passwords.clear()
    (missing,) = map(str, load_folder(tmp_path, encrypted).problems)
    assert wrong.startswith(f"{tmp_path / name}: the file is encrypted with Ansible Vault, and no vault password of this run opens it.")
    assert missing.startswith(f"{tmp_path / name}: the file is encrypted with Ansible Vault, and this run has no vault password. Add --")


def test_a_secret_stays_encrypted_on_request(tmp_path: Path, passwords: list[Any]) -> None:
    stored = vault("x")
    passwords.clear()
    request = load_folder(tmp_path, {"compose.yml": APP + "secrets:\n  a: {file: a, x-decrypt: false}\n", "a": stored})
    assert secret(request) == stored
    assert request.stacks[0].secrets[0]["labels"]["meshwork.swarm.accept"] == "vault"


def deployed(family: Family, content: bytes, current: Contents, **options: Any) -> Any:
    items = parse_items(family.table, [{"name": "db"}], family.plural)
    return plan_contents(family, RequestedContents(items, {"db": content}, b"salt", **options), current)


@pytest.mark.parametrize("family", [SECRET, CONFIG])
def test_the_plan_says_that_an_encrypted_text_in_the_swarm_changes(tmp_path: Path, family: Family) -> None:
    stored = vault("plain")
    request = load_folder(tmp_path, {"compose.yml": SHOP, "db_password": stored, "app.env": ""})
    vault_texts = {"db": base64.b64decode(request.stacks[0].secrets[0]["_vault_base64"])}
    earlier = deployed(family, stored, Contents())
    upgrade = deployed(family, b"plain", earlier.after, vault_texts=vault_texts)
    later = deployed(family, b"new", upgrade.after, vault_texts=vault_texts)
    assert "the content is still encrypted with Ansible Vault" in earlier.problems[0].reason
    assert upgrade.warnings[0].startswith(f"{family.noun} db changes now: it has the encrypted text of its vault file")
    assert later.warnings == ()


@pytest.mark.parametrize("saved", [str.encode, vault, lambda text: text.replace("\n", "\r\n").encode("utf-8-sig")])
def test_a_compose_file_with_j2_is_rendered(tmp_path: Path, saved: Any) -> None:
    text = APP + '    environment:\n      MESSAGE: "{{ app_message }}"\n'
    request = rendered(tmp_path / "it's {{ odd }}", {"compose.yml.j2": saved(text)}, app_message="hello")
    assert environment(request) == {"MESSAGE": "hello"}


def test_a_template_can_include_others_and_its_env_file_can_be_one(tmp_path: Path) -> None:
    files = {"compose.yml.j2": "{% include 'app.j2' %}", "app.j2": APP + "    env_file: app.env.j2\n", "app.env.j2": "A={{ a }}\n"}
    assert environment(rendered(tmp_path, files, a=1)) == {"A": "1"}


def test_a_template_of_docker_gets_a_fix_that_works(tmp_path: Path) -> None:
    text = APP + '    environment:\n      A: "{{ \'{{.Node.ID}}\' }}"\n      B: "SLOT"\n'
    (problem,) = map(str, rendered(tmp_path, {"compose.yml.j2": text.replace("SLOT", "{{.Task.Slot}}")}).problems)
    fix = problem.partition("as in ")[2].removesuffix(".")
    request = rendered(tmp_path, {"compose.yml.j2": text.replace("SLOT", fix)})
    assert problem.startswith(f"{tmp_path}/compose.yml.j2: line 6 has a template of Docker")
    assert environment(request) == {"A": "{{.Node.ID}}", "B": "{{.Task.Slot}}"}


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("{{ nothing }}", "'nothing' is undefined. Set the variable"),
        ("{{ hunter2 hunter2 }}", "the template has a syntax error in line 4."),
        ("{{ password | from_json }}", "Ansible cannot render this template."),
    ],
)
def test_a_mistake_in_a_template_has_its_file_and_no_secret(tmp_path: Path, value: str, expected: str) -> None:
    (problem,) = map(str, rendered(tmp_path, {"compose.yml.j2": f"{APP}    hostname: {value}\n"}, password="hunter2").problems)
    assert problem.startswith(f"{tmp_path}/compose.yml.j2: ")
    assert expected in problem
    assert "hunter2" not in problem


@pytest.mark.parametrize(
    ("option", "content", "is_refused"),
    [("x-template: true", b"a\\n=1\n", False), ("x-template: false", b"a\\n={{ a }}\n", False), ("", b"a\\n={{ a }}\n", True)],
)
def test_a_secret_is_rendered_only_on_request(tmp_path: Path, option: str, content: bytes, is_refused: bool) -> None:
    files = {"compose.yml.j2": f"{APP}secrets:\n  a:\n    file: a.j2\n    {option}\n", "a.j2": vault("a\\n={{ a }}\n")}
    request = rendered(tmp_path, files, a=1)
    assert is_refused or secret(request) == content
    assert any("add `x-template: true`" in str(problem) for problem in request.problems) is is_refused


@pytest.mark.parametrize("options", ["content: a, x-template: true", "file: a, x-template: true, x-decrypt: false"])
def test_a_request_to_render_is_never_ignored(tmp_path: Path, options: str) -> None:
    (problem,) = map(str, load_folder(tmp_path, {"compose.yml": f"{APP}    secrets: [a]\nsecrets:\n  a: {{{options}}}\n"}).problems)
    assert "secrets.a: x-template " in problem


def test_an_approved_plan_can_be_in_the_vault(tmp_path: Path) -> None:
    (tmp_path / "plan.json").write_bytes(vault(json.dumps(SitePlan((), (), (), 1).shown())))
    run = run_of({"m1": {"site_approved_plan": str(tmp_path / "plan.json")}})
    assert read_review(run, "").approved_path == str(tmp_path / "plan.json")

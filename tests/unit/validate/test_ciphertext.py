# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ciphertext of SOPS or git-crypt does not become a secret. Like a locked vault, it is no mistake for `validate`."""

import base64
from typing import Any

import pytest
from fakes.engine import FakeEngine
from fakes.module import Runner

from .validating import assert_messages, project

SOPS = "ENC[AES256_GCM,data:ZXhhbXBsZQ==,iv:ZXhhbXBsZQ==,tag:ZXhhbXBsZQ==,type:str]"
GIT_CRYPT = "\0GITCRYPT\0\x80\x81"


@pytest.fixture
def engine(run_module: Runner) -> FakeEngine:
    engine = FakeEngine()
    run_module("cluster", engine, {})
    return engine


def options(content: str, module: str = "secrets") -> dict[str, Any]:
    return {module: [{"name": "key", "content_base64": base64.b64encode(content.encode()).decode()}]}


@pytest.mark.parametrize("module", ["secrets", "configs"])
@pytest.mark.parametrize(("content", "tool"), [(SOPS, "SOPS"), (f'"{SOPS}"\r\n', "SOPS"), (GIT_CRYPT, "git-crypt")])
def test_a_ciphertext_replaces_no_content(run_module: Runner, engine: FakeEngine, module: str, content: str, tool: str) -> None:
    run_module(module, engine, options("plain", module))
    result = run_module(module, engine, options(content, module))
    assert (result["failed"], result["changed"]) == (True, False)
    assert f"still encrypted with {tool}" in result["msg"]


@pytest.mark.parametrize("module", ["secrets", "configs"])
def test_the_text_of_a_vault_file_needs_consent(run_module: Runner, engine: FakeEngine, module: str) -> None:
    given = options("$ANSIBLE_VAULT;1.1;AES256\n3132", module)
    result = run_module(module, engine, given)
    assert (result["failed"], result["changed"]) == (True, False) and "still encrypted with Ansible Vault" in result["msg"]
    given[module][0]["labels"] = {"meshwork.swarm.accept": "vault"}
    result = run_module(module, engine, given)
    assert (result["failed"], result["changed"], run_module.warnings) == (False, True, [])


def test_a_whole_file_of_sops_gets_a_warning(run_module: Runner, engine: FakeEngine) -> None:
    result = run_module("secrets", engine, options(f"password: {SOPS}\nsops: {{mac: '{SOPS}'}}"))
    assert (result["failed"], result["changed"]) == (False, True)
    assert "values that SOPS encrypted" in run_module.warnings[0]


def test_validate_lists_a_ciphertext_as_not_checked() -> None:
    files = {
        "group_vars/all/secrets.sops.yml": f"db_password: {SOPS}",
        "compose.yml": "services: {web: {image: app, secrets: [key]}}\nsecrets: {key: {file: tls.key}}",
        "tls.key": GIT_CRYPT,
    }
    secrets = "swarm_secrets: [{name: db, content: '{{ db_password }}'}]"
    report = project(secrets, "swarm_stacks: [{name: shop, files: [compose.yml]}]", files=files)
    assert (report.problems, report.warnings) == ([], [])
    assert_messages(report.not_checked, ("swarm.yml:1", "SOPS"), ("compose.yml:2", "git-crypt"))


@pytest.mark.parametrize("exists", [False, True])
def test_a_ciphertext_becomes_no_variable_of_a_service(run_module: Runner, engine: FakeEngine, exists: bool) -> None:
    def deploy(password: str) -> dict[str, Any]:
        return run_module("services", engine, {"services": [{"name": "web", "image": "app:1", "env": {"PASSWORD": password}}]})

    if exists:
        assert deploy("plain")["changed"]
    result = deploy(SOPS)
    assert (result["failed"], result["changed"]) == (True, False)
    assert "env.PASSWORD: the content is still encrypted with SOPS" in result["msg"]

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""inventories/one-server has no published password, and survives a second application."""

import os
import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes.engine import FakeEngine

FOLDER = Path(__file__).resolve().parents[3] / "inventories" / "one-server"
PAGE = (FOLDER / "README.md").read_text()
PASSWORDS = {"vault_db_password", "vault_app_token", "vault_restic_password"}
ENV = {
    "PUBLIC_NAME": "app.example.org",
    "ACME_EMAIL": "ops@example.org",
    "APP_IMAGE": "app:1",
    "APP_PORT": "8080",
    "APP_HEALTH_PATH": "/",
    "APP_TOKEN": "token",
    "DB_PASSWORD": "password",
}


def new_vault(home):
    """Run the commands of the page that create the vault, and return its variables."""
    (home / "group_vars/swarm").mkdir(parents=True)
    (home / "ansible.cfg").write_text((FOLDER / "ansible.cfg").read_text())
    lines = re.findall(r"^\$ ((?:test -e|passwords\(\)) .+)$", PAGE, flags=re.MULTILINE)
    script = "\n".join([*lines, "ansible-vault view group_vars/swarm/vault.yml"])
    environment = {"HOME": str(home), "LANG": "C.UTF-8", "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    done = subprocess.run(
        ["sh", "-ec", script], cwd=home, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True, timeout=300
    )
    return yaml.safe_load(done.stdout)


@pytest.mark.slow
def test_each_copy_gets_its_own_passwords(tmp_path):
    first, second = new_vault(tmp_path / "first"), new_vault(tmp_path / "second")
    assert set(first) == PASSWORDS
    assert len({*first.values(), *second.values()}) == 6
    assert {len(password) for password in first.values()} == {48}


def test_no_sample_text_replaces_a_generated_password():
    files = [*FOLDER.rglob("*.md"), *FOLDER.rglob("*.yml")]
    defined = re.findall(r"^ *(vault_\w+):", "".join(file.read_text() for file in files), flags=re.MULTILINE)
    assert defined != []
    assert PASSWORDS.isdisjoint(defined)


@pytest.fixture
def stacks(tmp_path):
    """The example, and a second application whose service is also called web."""
    blog = {"services": {"web": {"image": "blog:1", "networks": ["front"]}}, "networks": {"front": {"name": "app_front", "external": True}}}
    (tmp_path / "blog.yml").write_text(yaml.safe_dump(blog))
    entries = [{"name": "app", "files": [str(FOLDER / "compose.yml")], "env": ENV}, {"name": "blog", "files": [str(tmp_path / "blog.yml")]}]
    request = load_stacks({"stacks": entries})
    assert request.problems == ()
    return request.stacks


def test_the_route_leads_only_to_the_first_application(stacks, run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {"advertise_addr": "10.0.0.11"})
    app, blog = stacks
    for module in ("networks", "secrets", "configs", "services"):
        waiting = {"wait": False} if module == "services" else {}
        result = run_module(module, engine, {module: [*getattr(app, module), *getattr(blog, module)], **waiting})
        assert not result["failed"], result["msg"]

    routes = yaml.safe_load((FOLDER / "compose.yml").read_text())["configs"]["routes"]["content"]
    (server,) = yaml.safe_load(routes)["http"]["services"]["web"]["loadBalancer"]["servers"]
    target = urlsplit(server["url"]).hostname
    reached = []
    for service in engine.get("/services"):
        names = {service["Spec"]["Name"]}
        for network in service["Spec"]["TaskTemplate"]["Networks"]:
            names.update(network["Aliases"])
        if target in names:
            reached.append(service["Spec"]["Name"])
    assert reached == ["app_web"]


def test_a_new_route_does_not_replace_the_proxy(stacks):
    app, _blog = stacks
    assert [service["name"] for service in app.services if service.get("configs")] == ["app_routes"]

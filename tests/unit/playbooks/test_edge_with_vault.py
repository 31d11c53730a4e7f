# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The edge follows a deploy also if the domain of a route is in the vault."""

from dataclasses import asdict, replace

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import parse
from fakes.edge import service, swarm, written

from .conftest import CHANGED
from .test_edge import EDGE, READ, run

__all__ = ["run"]

OLD = service("wiki", 8081, host="wiki.example.org", check="/healthz")
NEW_CHECK = service("wiki", 8081, host="wiki.example.org", check="/ready")
NEW_PORT = service("wiki", 8083, host="wiki.example.org", check="/healthz")


@pytest.mark.parametrize("new", [NEW_CHECK, NEW_PORT], ids=["new check", "new port"])
def test_site_updates_the_backend(run, tmp_path, new):
    secret = "example.org"
    (tmp_path / "key").write_text("key")
    (tmp_path / "vault.yml").write_bytes(VaultLib().encrypt(f"vault_domain: {secret}", VaultSecret(b"key")))
    configured = asdict(parse(written(swarm(OLD))))
    read = {**READ, "configured": configured, "running": configured["digest"]}
    done = run(
        *("site", "-e", f"@{tmp_path}/vault.yml", "--vault-password-file", f"{tmp_path}/key"),
        edge=replace(EDGE, results={**EDGE.results, "_edge_host": read}),
        state=swarm(OLD),
        plans={"*": {"*": {}, "services": {**CHANGED, "diff": [{"before": {"wiki": OLD}, "after": {"wiki": new}}]}}},
        swarm_services=[{option: new[option] for option in ("name", "image", "publish", "labels")}],
    )
    assert done.returncode == 0, done.output
    assert done.of("services")
    assert done.of("_edge_reload"), done.output
    assert secret not in done.output

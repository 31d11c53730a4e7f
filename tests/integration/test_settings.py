# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The root CA of a swarm, checked with the docker CLI and openssl. The contract tests have the other settings."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from stories.machines import CHECKOUT, LAB, Machines, eventually, run
from stories.playing import Ansible, Run

FOLDER = "/var/lib/docker/swarm/certificates"
SIGNER = "https://10.97.0.1:8888/api/v1/cfssl/sign"


def swarm_of(cluster: Machines) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(cluster.shell(cluster.manager, "curl -s --unix-socket /var/run/docker.sock http://docker/swarm"))
    return found


def issuers(cluster: Machines) -> dict[str, str]:
    """The issuer of each node's certificate. Older versions of OpenSSL write spaces around the equals sign."""
    return cluster.everywhere_stripped(f"openssl x509 -in {FOLDER}/swarm-node.crt -noout -issuer | sed 's/ = /=/'")


def trusted(cluster: Machines) -> dict[str, str]:
    """The fingerprint of the root CA on each node, after its certificate was verified with this CA."""
    verified = "openssl verify -CAfile swarm-root-ca.crt swarm-node.crt >&2"
    return cluster.everywhere_stripped(f"cd {FOLDER} && {verified} && openssl x509 -in swarm-root-ca.crt -noout -fingerprint -sha256")


class Root:
    """A root CA from openssl. `secret` is a line of its private key."""

    def __init__(self, folder: Path, name: str) -> None:
        self.name = name
        key, certificate = folder / f"{name}.key", folder / f"{name}.crt"
        run(["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", str(key)])
        run(["openssl", "req", "-x509", "-new", "-key", str(key), "-subj", f"/CN={name}", "-days", "3650", "-out", str(certificate)])
        self.key, self.certificate = key.read_text(), certificate.read_text()
        self.fingerprint = run(["openssl", "x509", "-in", str(certificate), "-noout", "-fingerprint", "-sha256"]).stdout.strip()
        self.secret = self.key.splitlines()[1]

    def options(self) -> dict[str, Any]:
        return {"signing_ca_cert": self.certificate, "signing_ca_key": self.key}

    def is_not_in(self, *runs: Run) -> None:
        for each in runs:
            assert self.secret not in each.output
            assert self.secret not in json.dumps([result.values for result in each.results])


@pytest.fixture(scope="module")
def restored_settings(cluster: Machines, ansible: Ansible) -> Iterator[None]:
    """Restore the settings of the swarm after these tests, with a new root CA that the swarm creates."""
    before = swarm_of(cluster)["Spec"]
    yield
    assert ansible.module(cluster.manager, "cluster", {"external_cas": [], "rotate": ["ca"]}).succeeded().only.changed
    assert set(issuers(cluster).values()) == {"issuer=CN=swarm-ca"}
    after = swarm_of(cluster)["Spec"]
    before["CAConfig"].pop("ForceRotate", None)
    after["CAConfig"].pop("ForceRotate")
    assert after == before


@pytest.mark.usefixtures("restored_settings")
def test_rotation_reports_the_missing_node_and_ends_without_help(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    own = Root(tmp_path, "first-ca")
    node = cluster.workers[-1]
    run([str(LAB), "--name", cluster.name, "fault", "partition", node])
    try:
        refused = ansible.module(cluster.manager, "cluster", {**own.options(), "wait_timeout": 4}, "-vvvv")
        message = refused.refused()
    finally:
        run([str(LAB), "--name", cluster.name, "fault", "heal"])
    assert message.startswith("Timed out after 4 s: ") and node in message
    assert not [each for each in cluster.nodes if each != node and each in message]
    own.is_not_in(refused)
    eventually(lambda: swarm_of(cluster)["RootRotationInProgress"], lambda rotating: not rotating, 60, "the rotation ends")
    waited = ansible.module(cluster.manager, "cluster", own.options()).succeeded()
    assert not waited.only.changed
    assert trusted(cluster) == dict.fromkeys(cluster.nodes, own.fingerprint)


@pytest.mark.usefixtures("restored_settings")
def test_own_root_ca_is_used_and_an_external_ca_stays(cluster: Machines, ansible: Ansible, tmp_path: Path, figures: list[str]) -> None:
    own = Root(tmp_path, "story-ca")
    settings = yaml.safe_load((CHECKOUT / "inventories/lab/group_vars/swarm.yml").read_text())["swarm_settings"]
    elsewhere = Root(tmp_path, "elsewhere-ca")
    settings |= {"signing_ca_cert": own.certificate, "external_cas": [{"url": SIGNER, "ca_cert": elsewhere.certificate}]}
    written = tmp_path / "settings.yml"
    written.write_text(yaml.safe_dump({"swarm_settings": settings, "swarm_signing_ca_key": own.key}))
    tasks = cluster.tasks("web")

    built = ansible.playbook("site.yml", "-vvvv", "--diff", "-e", f"@{written}").succeeded()
    (changed,) = [result for result in built.of("_phases") if result.changed]
    assert changed.host == cluster.manager
    figures.append(f"own root on {len(cluster.nodes)} nodes: {changed.seconds:.1f} s")

    assert issuers(cluster) == dict.fromkeys(cluster.nodes, f"issuer=CN={own.name}")
    assert trusted(cluster) == dict.fromkeys(cluster.nodes, own.fingerprint)
    assert f"cfssl: {SIGNER}" in cluster.shell(cluster.manager, "docker info")
    assert swarm_of(cluster)["Spec"]["CAConfig"]["ExternalCAs"][0]["CACert"] == elsewhere.certificate
    assert cluster.tasks("web") == tasks, "the root CA does not affect the services"

    again = ansible.module(cluster.manager, "cluster", {**own.options(), "snapshot_interval": 10000}, "-vvvv", "--diff").succeeded()
    assert not again.only.changed
    own.is_not_in(built, again)
    for node in cluster.nodes:
        assert own.secret not in cluster.shell(node, "journalctl --no-pager --since -10min --output verbose", timeout=120)
        left = cluster.shell(node, "grep -rlF -f /dev/stdin /root /tmp /var/tmp /etc 2>/dev/null || true", stdin=own.secret + "\n")
        assert not left.split(), f"files of {node}"

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA certificates of private registries."""

import subprocess
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan_role import certificate_files, plan_certificates

NAME = "registry.example.org:5000"
FILE = f"/etc/docker/certs.d/{NAME}/ca.crt"


@pytest.fixture(scope="module")
def certificate() -> str:
    command = "openssl req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=test"
    return subprocess.run(command.split(), capture_output=True, text=True, check=True, timeout=30).stdout


def test_a_certificate_is_installed_replaced_and_removed_once(certificate: str) -> None:
    def descriptions(text: str | None, current: str | None) -> list[str]:
        return [step.description for step in plan_certificates({NAME: text}, {FILE: current})[0]]

    assert descriptions(certificate, None) == [f"install the CA certificate of registry {NAME}"]
    assert descriptions(certificate, "another") == [f"replace the CA certificate of registry {NAME}"]
    assert descriptions(None, certificate) == [f"remove the CA certificate of registry {NAME}"]
    # the lookup `file` removes the last newline
    assert descriptions(certificate.strip(), certificate) == descriptions(None, None) == []


@pytest.mark.parametrize("name", ["https://registry.example.org", "registry.example.org/team", "../../ssl", "..", "", "host\n"])
def test_an_invalid_name_is_no_path(name: str, certificate: str) -> None:
    steps, (problem,) = plan_certificates({name: certificate}, {})
    assert (steps, certificate_files({name: certificate})) == ([], ()) and "not the name of a registry" in problem.reason


@pytest.mark.parametrize("value", ["files/ca.crt", "", True, ["a"], "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"])
def test_a_value_that_is_no_certificate_is_refused(value: Any) -> None:
    steps, (problem,) = plan_certificates({NAME: value}, {})
    assert not steps and "not a certificate in PEM format" in problem.reason


def test_a_private_key_is_refused_and_not_shown(certificate: str) -> None:
    steps, (problem,) = plan_certificates({NAME: certificate + "-----BEGIN PRIVATE KEY-----\nhush\n"}, {})
    assert not steps and "private key" in problem.reason and "hush" not in str(problem)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The private interfaces of ansible-core. Run these tests with the oldest and with the newest version."""

from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, VaultSecret, VaultSecretsContext
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import decrypted, origin

from .reading import load


def test_a_value_has_its_file_line_and_column() -> None:
    variables = load("a: true\nb: [x, 1.10]\n")
    assert origin(variables["b"][1]) == (str(Path("all.yml").resolve()), 2, 8)
    assert origin(variables["a"]) is None


def test_a_file_is_decrypted_with_the_passwords_of_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    secrets = [("default", VaultSecret(b"password"))]
    encrypted = VaultLib(secrets).encrypt("a: 1")
    monkeypatch.setattr(VaultSecretsContext, "_current", None)
    with pytest.raises(AnsibleError):
        decrypted(encrypted)
    VaultSecretsContext.initialize(VaultSecretsContext(secrets))
    assert (decrypted(encrypted), decrypted(b"a: 2")) == (b"a: 1", b"a: 2")

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Digests of secrets: they show whether a content is the same, without the content."""

import hashlib

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.digest import COST, digest, same_content

CONTENT, SALT = b"a password", b"0123456789abcdef"
CHEAP = (4, 1, 1)


def test_digest_matches_only_its_content() -> None:
    text = digest(CONTENT, SALT)
    assert text.startswith("scrypt$14$8$1$")
    assert same_content(CONTENT, text)
    assert not same_content(CONTENT + b" ", text)


def test_same_content_has_different_digests_with_different_salts() -> None:
    assert digest(CONTENT, SALT, CHEAP) != digest(CONTENT, SALT[::-1], CHEAP)
    assert same_content(CONTENT, digest(CONTENT, SALT[::-1], CHEAP)), "the text has its own cost, so that the default can be raised later"


def test_each_attempt_to_guess_a_content_is_expensive() -> None:
    exponent, blocks, lanes = COST
    assert (128 * blocks * 2**exponent, lanes) == (16 * 2**20, 1)


@pytest.mark.parametrize("text", ["", "x", "scrypt$", "scrypt$14$8$1$no base64$x", "md5$4$1$1$c2FsdA==$x", "scrypt$30$8$1$c2FsdA==$x"])
def test_invalid_digest_matches_no_content(text: str) -> None:
    assert not same_content(CONTENT, text)


def test_python_without_scrypt_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(hashlib, "scrypt")
    with pytest.raises(SwarmError, match="Set `digest: false` and a `version` for each secret"):
        digest(CONTENT, b"another salt")

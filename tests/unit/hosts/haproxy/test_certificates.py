# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The certificates of the role edge: those of certbot are found, and a renewal changes their digest."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.read import read_certificates


@pytest.mark.parametrize("renewed", ["link", "directory", "separate_key"])
def test_renewed_certificate_changes_the_digest(tmp_path: Path, renewed: str) -> None:
    folder = tmp_path / "certificates"
    folder.mkdir()
    file, target, key = folder / "shop.pem", tmp_path / "archive.pem", folder / "shop.pem.key"
    if renewed == "link":
        file.symlink_to(target)
    for each in (file, key):
        each.write_text("before")
    path = str(folder if renewed == "directory" else file)
    before = read_certificates(path)
    (key if renewed == "separate_key" else file).write_text("renewed")
    assert read_certificates(path) != before and before["linked"] == []


@pytest.mark.parametrize(
    ("path", "names"),
    [("", "ab"), ("live", "ab"), ("live/b/", "b"), ("live/b/fullchain.pem", "b"), ("live/b/cert.pem", "b"), ("missing", "")],
)
def test_certificates_of_certbot_are_found(tmp_path: Path, path: str, names: str) -> None:
    (tmp_path / "renewal").mkdir()
    for name in "ab":
        (tmp_path / "live" / name).mkdir(parents=True)
        for file in ("cert.pem", "chain.pem", "fullchain.pem", "privkey.pem"):
            (tmp_path / f"{name}-{file}").write_text("before")
            (tmp_path / "live" / name / file).symlink_to(tmp_path / f"{name}-{file}")
    (tmp_path / "live" / "README").touch()
    before = read_certificates(f"{tmp_path}/{path}")
    assert before["linked"] == [
        {"name": name, "chain": f"{tmp_path}/live/{name}/fullchain.pem", "key": f"{tmp_path}/live/{name}/privkey.pem"} for name in names
    ]
    (tmp_path / "b-fullchain.pem").write_text("renewed")
    assert (read_certificates(f"{tmp_path}/{path}") != before) == bool(names)


CERTIFICATE, KEY = "-----BEGIN CERTIFICATE-----\n", "-----BEGIN PRIVATE KEY-----\n"


@pytest.mark.parametrize(
    ("path", "pairs"),
    [
        ("", [("all.pem", "all.pem"), ("old.crt", "old.crt.key"), ("shop.example.org.crt", "shop.example.org.key")]),
        ("shop.example.org.crt", [("shop.example.org.crt", "shop.example.org.key")]),
        ("old.crt", []),
    ],
)
def test_a_key_can_have_the_name_of_its_certificate(tmp_path: Path, path: str, pairs: list[tuple[str, str]]) -> None:
    files = {"all.pem": CERTIFICATE + KEY, "old.crt": CERTIFICATE, "old.crt.key": KEY, "shop.csr": "-----BEGIN CERTIFICATE REQUEST-----"}
    for name, text in {**files, "shop.example.org.crt": CERTIFICATE, "shop.example.org.key": KEY}.items():
        (tmp_path / name).write_text(text)
    before = read_certificates(str(tmp_path / path))
    assert [(Path(each["chain"]).name, Path(each["key"]).name) for each in before["linked"]] == pairs
    (tmp_path / "shop.example.org.key").write_text(KEY + "renewed")
    assert (read_certificates(str(tmp_path / path)) != before) == bool(pairs)


def test_a_certificate_without_a_key_is_named(tmp_path: Path) -> None:
    (tmp_path / "shop.crt").write_text(CERTIFICATE)
    with pytest.raises(CommandFailed, match=r"shop\.crt has no private key\. Put it into .*/shop\.key\."):
        read_certificates(str(tmp_path))

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bind sources that a later mount covers."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_mounts import (
    FileSystems,
    Mount,
    covering,
    unseen_below,
)

ROOT, SHARE = Mount("8:1", "/", "/", "ext4"), Mount("0:50", "/", "/mnt/share", "nfs4")


@pytest.mark.parametrize(
    ("host", "source", "seen", "point"),
    [
        ((ROOT, SHARE), "/mnt/share", ("8:1", "/mnt/share"), "/mnt/share"),
        ((SHARE, ROOT), "/mnt/share/db", ("8:1", "/mnt/share/db"), "/mnt/share"),
        ((ROOT, Mount("8:1", "/srv/nas", "/mnt/share", "ext4")), "/mnt/share", ("8:1", "/mnt/share"), "/mnt/share"),
        ((ROOT, SHARE), "/mnt/share/db", ("0:50", "/db"), ""),
        ((ROOT, Mount("0:40", "/", "/mnt/share", "autofs"), SHARE), "/mnt/share", ("0:50", "/"), ""),
        ((ROOT, SHARE), "/mnt/shared", ("8:1", "/mnt/shared"), ""),
        ((ROOT, Mount("8:1", "/srv", "/srv", "ext4")), "/srv/db", ("8:1", "/srv/db"), ""),
        ((ROOT,), "/etc/app.conf", ("8:1", "/etc/app.conf//deleted"), ""),
    ],
    ids=["late", "folder in it", "same disk", "in time", "automount", "similar name", "mounted on itself", "replaced file"],
)
def test_a_source_is_covered_if_the_container_sees_what_is_below(
    host: tuple[Mount, ...], source: str, seen: tuple[str, str], point: str
) -> None:
    assert covering(host, source, Mount(*seen, "/data", "")) == point


@pytest.mark.parametrize(
    ("mount", "seen", "unseen"),
    [
        (SHARE, ("/", "/data"), {"/data/share": "/mnt/share"}),
        (SHARE, ("/", "/data", "/data/share"), {}),
        (Mount("0:50", "/", "/mnt/a/b", "cifs"), ("/data", "/data/a"), {}),
        (Mount("0:50", "/", "/mnt/run", "tmpfs"), ("/data",), {}),
        (Mount("0:50", "/", "/mnt2/share", "nfs4"), ("/data",), {}),
    ],
    ids=["late", "in time", "hidden by a mount of the container", "no data", "similar name"],
)
def test_a_later_mount_below_a_source(mount: Mount, seen: tuple[str, ...], unseen: dict[str, str]) -> None:
    assert unseen_below((ROOT, mount), "/mnt", "/data", seen) == unseen


def test_links_are_followed_on_local_file_systems_only(tmp_path: Path) -> None:
    (tmp_path / "data").symlink_to("share/db")
    systems = FileSystems()
    systems._types = {"/": "ext4"}
    assert systems.resolved(f"{tmp_path}/data/rows") == f"{tmp_path}/share/db/rows"
    systems._types = {"/": "ext4", str(tmp_path): "nfs4"}
    assert systems.resolved(f"{tmp_path}/data/rows") == f"{tmp_path}/data/rows"

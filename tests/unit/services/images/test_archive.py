# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Images without a registry: archives without the layers that a host has."""

import io
import json
import tarfile
from collections.abc import Mapping

from ansible_collections.meshwork.swarm.plugins.module_utils._services.images.archive import copy_missing
from ansible_collections.meshwork.swarm.plugins.module_utils._services.images.plan import chain_ids

BASE, FIRST, SECOND = "sha256:base", "sha256:first", "sha256:second"
FILES = {
    "base/layer.tar": "base",
    "first/layer.tar": "the first version",
    "second/layer.tar": "2",
    "1.json": json.dumps({"rootfs": {"diff_ids": [BASE, FIRST]}}),
    "2.json": json.dumps({"rootfs": {"diff_ids": [BASE, SECOND]}}),
    "manifest.json": json.dumps(
        [
            {"Config": "1.json", "Layers": ["base/layer.tar", "first/layer.tar"], "RepoTags": ["shop:1"]},
            {"Config": "2.json", "Layers": ["base/layer.tar", "second/layer.tar"], "RepoTags": ["shop:2"]},
        ]
    ),
}


def archive(files: Mapping[str, str], links: Mapping[str, str] | None = None) -> tarfile.TarFile:
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as written:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            written.addfile(member, io.BytesIO(content.encode()))
        for name, target in (links or {}).items():
            member = tarfile.TarInfo(name)
            member.type, member.linkname = tarfile.SYMTYPE, target
            written.addfile(member)
    stream.seek(0)
    return tarfile.open(fileobj=stream)


def copied(source: tarfile.TarFile, present: list[str]) -> dict[str, str]:
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as target:
        size = copy_missing(source, target, present)
    stream.seek(0)
    with tarfile.open(fileobj=stream) as target:
        members = target.getmembers()
        assert size == sum(member.size for member in members)
        return {member.name: content.read().decode() for member in members if (content := target.extractfile(member))}


def test_an_archive_for_an_empty_host_is_complete() -> None:
    assert copied(archive(FILES), []) == FILES


def test_layers_of_the_host_are_left_out() -> None:
    present = [*chain_ids([BASE, FIRST])]
    assert {*FILES} - {*copied(archive(FILES), present)} == {"base/layer.tar", "first/layer.tar"}


def test_a_layer_on_top_of_another_one_is_not_the_same() -> None:
    """Docker finds a layer only by its whole chain."""
    assert "first/layer.tar" in copied(archive(FILES), [FIRST])


def test_a_file_that_another_image_needs_through_a_link_stays() -> None:
    manifest = [{"Config": "1.json", "Layers": ["base/layer.tar", "link/layer.tar"], "RepoTags": ["shop:1"]}]
    files = {name: content for name, content in FILES.items() if name != "first/layer.tar"}
    source = archive({**files, "manifest.json": json.dumps(manifest)}, {"link/layer.tar": "../base/layer.tar"})
    assert copied(source, [BASE])["base/layer.tar"] == "base"

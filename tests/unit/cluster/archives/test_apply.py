# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Archives of a state folder: created and restored."""

import hashlib
import io
import tarfile
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import ArchivedNode, Manifest, Restored

MANIFEST = Manifest(
    "c1", "n1", "node1", "10.0.0.11", "20.10.24", False, "2026-11-20T15:28:42Z", (ArchivedNode("n1", "node1", "manager", "10.0.0.11"),)
)


@pytest.fixture
def state(tmp_path: Path) -> Path:
    folder = tmp_path / "docker" / "swarm"
    (folder / "raft").mkdir(parents=True)
    (folder / "raft" / "log").write_bytes(b"\0" * 5000)
    (folder / "raft" / "log").chmod(0o600)
    (folder / apply.STATE_FILE).write_text("{}")
    return folder


@pytest.fixture
def archive(state: Path, tmp_path: Path) -> str:
    path = str(tmp_path / "swarm.tar.gz")
    apply.write_archive(path, str(state), MANIFEST)
    return path


def contents(folder: Path) -> dict[str, tuple[int, bytes]]:
    files = [path for path in folder.rglob("*") if path.is_file()]
    return {str(path.relative_to(folder)): (path.stat().st_mode & 0o777, path.read_bytes()) for path in files}


def test_a_restored_folder_has_the_same_files(state: Path, archive: str, tmp_path: Path) -> None:
    digest = hashlib.sha256(Path(archive).read_bytes()).hexdigest()
    assert Path(archive).stat().st_mode & 0o777 == 0o600
    assert apply.read_archive(archive, digest, digest) == MANIFEST
    target = apply.StateFolder(str(tmp_path / "new"))
    assert not target.occupied(digest)
    target.restore(archive, digest)
    assert contents(target.path) == contents(state)
    assert target.has_raft() and target.occupied(digest)


def test_the_file_of_another_user_is_not_written_to(state: Path, tmp_path: Path) -> None:
    path, other = tmp_path / "swarm.tar.gz", tmp_path / "other"
    Path(f"{path}.part").symlink_to(other)
    apply.write_archive(str(path), str(state), MANIFEST)
    assert not other.exists()
    assert path.stat().st_mode & 0o777 == 0o600 and not path.is_symlink()


def test_a_wrong_checksum_is_an_error(archive: str) -> None:
    with pytest.raises(SwarmError, match=r"its SHA-256 checksum is .*, not 000"):
        apply.read_archive(archive, hashlib.sha256(Path(archive).read_bytes()).hexdigest(), "0" * 64)


def test_an_interrupted_restore_can_be_repeated(state: Path, archive: str, tmp_path: Path) -> None:
    digest = hashlib.sha256(Path(archive).read_bytes()).hexdigest()
    target = apply.StateFolder(str(tmp_path / "new"))
    target.path.mkdir()
    (target.path / apply.INCOMPLETE).write_text(digest)
    (target.path / "half").write_text("of a file")
    assert not target.occupied(digest)
    assert target.occupied("of another archive")
    target.restore(archive, digest)
    assert contents(target.path) == contents(state)


def test_the_host_is_in_the_swarm_only_after_the_last_file(archive: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    order: list[str] = []
    extract = tarfile.TarFile.extract

    def record(self: tarfile.TarFile, member: tarfile.TarInfo, *arguments: object, **more: object) -> None:
        order.append(member.name)
        extract(self, member, *arguments, **more)  # type: ignore[arg-type]

    monkeypatch.setattr(tarfile.TarFile, "extract", record)
    apply.StateFolder(str(tmp_path / "new")).restore(archive, hashlib.sha256(Path(archive).read_bytes()).hexdigest())
    assert order[-1] == apply.STATE_FILE and len(order) == 3


def test_other_state_is_moved_and_not_deleted(state: Path) -> None:
    before = contents(state)
    apply.StateFolder(str(state)).move_to("swarm-before")
    assert contents(state) == {}
    assert contents(state.with_name("swarm-before")) == before


def test_detached_state_keeps_all_files_but_is_not_used(state: Path) -> None:
    folder = apply.StateFolder(str(state))
    folder.detach()
    folder.detach()
    assert sorted(contents(state)) == [f"{apply.STATE_FILE}.before", "raft/log"]
    assert folder.has_raft()


@pytest.mark.parametrize("name", ["swarm/../../etc/passwd", "swarm//etc/passwd"])
def test_an_archive_cannot_write_outside_of_the_folder(name: str, tmp_path: Path) -> None:
    path = tmp_path / "evil.tar"
    with tarfile.open(path, "w") as opened:
        entry = tarfile.TarInfo(name)
        entry.size = 4
        opened.addfile(entry, io.BytesIO(b"evil"))
    with pytest.raises(SwarmError, match=r"which is not part of a swarm state"):
        apply.StateFolder(str(tmp_path / "new")).restore(str(path), "x")
    assert contents(tmp_path / "new") == {apply.INCOMPLETE: (0o644, b"x")}


def test_another_file_is_not_an_archive(tmp_path: Path) -> None:
    path = tmp_path / "other.tar"
    with tarfile.open(path, "w"):
        pass
    with pytest.raises(SwarmError, match="this is not an archive of meshwork"):
        apply.read_archive(str(path), "x", "x")


def test_the_modes_stay_with_the_default_filter_of_python_3_14(state: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    extract = tarfile.TarFile.extract

    def filtered(self: tarfile.TarFile, entry: tarfile.TarInfo, path: str, numeric_owner: bool) -> None:
        if getattr(self, "extraction_filter", None) is None:
            entry.mode = 0o755
        extract(self, entry, path, numeric_owner=numeric_owner)

    monkeypatch.setattr(tarfile.TarFile, "extract", filtered)
    (state / "raft").chmod(0o700)
    archive = str(tmp_path / "swarm.tar.gz")
    apply.write_archive(archive, str(state), MANIFEST)
    apply.StateFolder(str(tmp_path / "new")).restore(archive, hashlib.sha256(Path(archive).read_bytes()).hexdigest())
    assert (tmp_path / "new/raft").stat().st_mode & 0o777 == 0o700


def test_the_record_of_a_restore_is_in_no_later_archive_and_leaves_with_its_state(state: Path, tmp_path: Path) -> None:
    folder, record = apply.StateFolder(str(state)), Restored("0" * 64, MANIFEST.created, "node1")
    folder.record(record)
    assert folder.restored() == record
    apply.write_archive(str(tmp_path / "later"), str(state), MANIFEST)
    folder.move_to("before")
    folder.restore(str(tmp_path / "later"), "1" * 64)
    assert folder.restored() == Restored()

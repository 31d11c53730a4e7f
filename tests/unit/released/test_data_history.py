# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The switches that each version has stored open as the history of their service."""

from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_files, apply_state
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_history import read_histories, record

BACKUPS = yaml.safe_load(Path(__file__).with_name("volume_backups.yml").read_text())
HISTORIES = yaml.safe_load(Path(__file__).with_name("data_history.yml").read_text())


@pytest.mark.parametrize(
    ("file", "text", "expected"),
    [
        ("db.switch.json", BACKUPS["1.4.0-beta1"]["journal"], [("", "open")]),
        ("db.switch.json", BACKUPS["1.5.0-beta1"]["journal"], [("restore", "open")]),
        ("db/switch.json", BACKUPS["1.5.0-beta1"]["journal"], [("restore", "kept")]),
        ("db.history.json", HISTORIES["1.6.0"], [("restore", "void"), ("restore", "kept"), ("undo", "kept")]),
        ("db.history.json", HISTORIES["1.7.0"], [("restore", "open")]),
    ],
    ids=["1.4.0", "1.5.0 interrupted", "1.5.0", "1.6.0", "1.7.0"],
)
def test_a_stored_file_opens_and_is_rewritten_whole(tmp_path, monkeypatch, file, text, expected):
    monkeypatch.setattr(apply_state, "STATE", str(tmp_path))
    apply_files.save(str(tmp_path / file), text)
    entries = read_histories()["db"]
    assert [(entry.switch.cause.purpose, entry.outcome) for entry in entries] == expected
    assert bool(entries[-1].switch.unconfirmed) == ("unconfirmed" in text)
    record("db", entries[-1])
    assert read_histories() == {"db": entries}
    assert [path.name for path in tmp_path.rglob("*.json")] == ["db.history.json"]

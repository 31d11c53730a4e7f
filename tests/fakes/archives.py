# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Archives of the swarm state, as the playbook backup leaves them on the controller."""

import hashlib
from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import write_archive
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply_key import KEY_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import ArchivedNode, Manifest

NODES = (ArchivedNode("n1", "node1", "manager", "10.0.0.11"), ArchivedNode("n2", "node2", "worker", "10.0.0.12"))
MANIFEST = Manifest("c1", "n1", "node1", "10.0.0.11", "29.7.2", False, "2027-01-08T11:00:00Z", NODES, "", ["db", "web"], ["token"])


def archive_in(folder: Path, key_file: str = "", **changes: Any) -> Path:
    """Write an archive in cleartext, and its checksum."""
    key = folder / "state" / KEY_FILE
    key.parent.mkdir(parents=True)
    key.write_text(key_file)
    path = folder / "c1-2027-01-08T110000Z.tar.gz"
    write_archive(str(path), str(folder / "state"), replace(MANIFEST, **changes))
    Path(f"{path}.sha256").write_text(f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n")
    return path

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What version 3.0.0 stores in an archive, and beside a restored state. Add releases; never edit one."""

import json

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import StateFolder
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import Restored, read_manifest, show_manifest

MANIFEST = """{"format_version": 1, "cluster_id": "c1", "node_id": "n1", "hostname": "node1", "node_addr": "10.0.0.11",
"engine_version": "29.7.2", "autolock": false, "created": "2027-01-08T11:00:00Z", "availability": "active",
"nodes": [{"id": "n1", "hostname": "node1", "role": "manager", "address": "10.0.0.11"}], "services": ["web"], "secrets": []}"""
RESTORED = '{"checksum": "2c26b46b", "created": "2027-01-08T11:00:00Z", "format_version": 1, "hostname": "node1"}'


def test_a_manifest_with_the_names_of_services_and_secrets():
    manifest = read_manifest(json.loads(MANIFEST), "archive")
    assert (manifest.services, manifest.secrets) == (["web"], [])
    assert {"format_version": 1, **show_manifest(manifest)} == json.loads(MANIFEST)


def test_the_record_of_a_restore(tmp_path):
    (tmp_path / ".restored").write_text(RESTORED)
    assert StateFolder(str(tmp_path)).restored() == Restored("2c26b46b", "2027-01-08T11:00:00Z", "node1")

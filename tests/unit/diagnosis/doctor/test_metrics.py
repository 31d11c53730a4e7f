# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""doctor_metrics_path."""

import os
from datetime import UTC, datetime
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import HINT, NOT_CHECKED, Finding, Note
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.metrics import PREFIX, doctor_metrics
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.files import replace_file
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from fakes.evidence import recorded

NOW = 1_800_000_000.7


def samples(hosts, findings=(), notes=()) -> dict[str, int]:
    lines = doctor_metrics(read_cluster(hosts), findings, notes, NOW).split("\n")[:-1]
    pairs = [line.removeprefix(PREFIX).rsplit(" ", 1) for line in lines if not line.startswith("#")]
    assert len(dict(pairs)) == len(pairs), "each series is unique"
    return {name: int(value) for name, value in pairs}


def test_a_healthy_swarm() -> None:
    found = samples(recorded())
    expected = {
        "doctor_last_run_timestamp_seconds": 1_800_000_000,
        "doctor_hosts": 3,
        "doctor_findings": 0,
        "quorum": 1,
        "managers": 1,
        "managers_reachable": 1,
        'node_certificate_expiry_timestamp_seconds{host="node1"}': 1_805_286_480,
        'network_addresses{network="ingress"}': 254,
    }
    assert {name: found[name] for name in expected} == expected
    assert sorted(value for name, value in found.items() if name.startswith("network_free")) == [244, 246, 247]


def test_without_a_majority_the_values_of_the_swarm_are_missing() -> None:
    found = samples(recorded() | {"node1": {"error": "no route to host", "unreachable": True}})
    assert found["quorum"] == 0
    assert not [name for name in found if name.startswith(("managers", "network", "root")) or "node1" in name]


def test_the_root_certificate() -> None:
    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=swarm-ca")
    begin, end = (datetime(year, 1, 1, tzinfo=UTC) for year in (2026, 2046))
    root = x509.CertificateBuilder(name, name, key.public_key(), 1, begin, end).sign(key, hashes.SHA256())
    hosts = recorded()
    hosts["node1"]["swarm"]["root_certificate"] = root.public_bytes(serialization.Encoding.PEM).decode()
    assert samples(hosts)["root_certificate_expiry_timestamp_seconds"] == end.timestamp()


def test_findings_with_the_same_labels_are_one_series_and_their_text_stays_text() -> None:
    finding = Finding("F28", "node1", 'a "b"\\\nc', "", "", "", "", "")
    found = samples(recorded(), [finding, finding], [Note(NOT_CHECKED, "node1", "", ""), Note(HINT, "node1", "", "")])
    assert found[r'doctor_finding{id="F28",host="node1",subject="a \"b\"\\\nc"}'] == found["doctor_findings"] == 2
    assert found["doctor_not_checked"] == 1


def test_a_backup_that_never_succeeded_has_no_age() -> None:
    common = {"service": "db", "has_data": True, "last_attempt": 1_799_990_000.0, "snapshot": ""}
    hosts = recorded()
    hosts["node2"]["backups"] = [
        {**common, "name": "db", "last_success": 1_799_990_000.0, "age": 10_000.0, "error": "", "overdue": False, "last_proof": 5.0},
        {**common, "name": "files", "last_success": None, "age": None, "error": "wrong password", "overdue": True, "test_error": "x"},
    ]
    assert {name: value for name, value in samples(hosts).items() if name.startswith("backup")} == {
        'backup_last_success_timestamp_seconds{backup="db",host="node2"}': 1_799_990_000,
        'backup_last_success_timestamp_seconds{backup="files",host="node2"}': 0,
        'backup_age_seconds{backup="db",host="node2"}': 10_000,
        'backup_failed{backup="db",host="node2"}': 0,
        'backup_failed{backup="files",host="node2"}': 1,
        'backup_overdue{backup="db",host="node2"}': 0,
        'backup_overdue{backup="files",host="node2"}': 1,
        'backup_last_proof_timestamp_seconds{backup="db",host="node2"}': 5,
        'backup_last_proof_timestamp_seconds{backup="files",host="node2"}': 0,
        'backup_drill_failed{backup="db",host="node2"}': 0,
        'backup_drill_failed{backup="files",host="node2"}': 1,
        'backup_repository_damaged{backup="db",host="node2"}': 0,
        'backup_repository_damaged{backup="files",host="node2"}': 0,
    }


def test_a_reader_keeps_the_old_text_and_the_file_keeps_its_mode_and_its_link(tmp_path: Path) -> None:
    file, link = tmp_path / "swarm.prom", tmp_path / "link"
    file.write_text("old")
    file.chmod(0o640)
    link.symlink_to(file)
    with file.open() as reader:
        replace_file(str(link), "new", "the metrics")
        assert reader.read() == "old"
    assert (file.read_text(), file.stat().st_mode & 0o777, link.is_symlink()) == ("new", 0o640, True)
    assert sorted(os.listdir(tmp_path)) == ["link", "swarm.prom"]


@pytest.mark.parametrize(("name", "reason"), [("missing/a.prom", "No such file or directory"), ("", "it is not a regular file")])
def test_a_wrong_path_is_one_message(tmp_path: Path, name: str, reason: str) -> None:
    with pytest.raises(SwarmError, match=f"Cannot write the metrics to .*: {reason}"):
        replace_file(str(tmp_path / name), "new", "the metrics")
    assert not os.listdir(tmp_path)

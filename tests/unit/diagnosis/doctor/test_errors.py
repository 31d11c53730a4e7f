# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The distinct errors of a journal."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.credentials import without_credentials
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.errors import LENGTH, distinct_errors

TIME = 'time="2026-12-26T21:00:00Z"'


def test_errors_that_differ_in_their_ids_are_one() -> None:
    found = distinct_errors(
        [
            f'10.0 n dockerd[7]: {TIME} level=error msg="fatal task error" error="no \\"runc\\" for {"a1" * 32}" task.id=x',
            f'11.0 n dockerd[7]: {TIME} level=info msg="Daemon has completed initialization"',
            "12.0 n kernel: nf_conntrack: table full, dropping packet",
            f'13.0 n dockerd[7]: {TIME} level=error msg="fatal task error" error="no \\"runc\\" for {"b2" * 32}" task.id=y',
        ]
    )
    assert found == [
        {"source": "kernel", "count": 1, "first": 12.0, "last": 12.0, "text": "nf_conntrack: table full, dropping packet"},
        {"source": "dockerd", "count": 2, "first": 10.0, "last": 13.0, "text": 'fatal task error: no "runc" for b2b2b2b2b2b2'},
    ]


def test_the_last_words_of_a_daemon_count_but_not_its_stack_trace() -> None:
    lines = [
        "panic: page 3 already freed",
        "goroutine 1 [running]:",
        "go.etcd.io/bbolt.(*freelist).free(0xc0, 0x1)",
        "/src/freelist.go:176 +0x3",
    ]
    assert [each["text"] for each in distinct_errors(f"1.0 n dockerd[7]: {line}" for line in lines)] == lines[:1]


def test_a_long_error_keeps_its_reason() -> None:
    (found,) = distinct_errors([f"1.0 n dockerd[7]: failed to start daemon: {'because ' * 100}the disk is gone"])
    assert found["text"].startswith("failed to start daemon") and found["text"].endswith("the disk is gone")
    assert len(found["text"]) < LENGTH + 10


@pytest.mark.parametrize(
    "text",
    [
        "proxyconnect http://user:hunter2@proxy:3128 refused",
        "join with SWMTKN-1-hunter2-x failed",
        "unlock with SWMKEY-1-hunter2",
        'Get "https://blobs.example/layer?Signature=hunter2": EOF',
        "Authorization: Bearer hunter2",
        "mount //nas/x, data: username=me,password=hunter2,vers=3: permission denied",
        "invalid environment variable: =a hunter2",
        "exec DB_PASS=hunter2 failed",
        '{"splunk-token": "hunter2"}',
    ],
)
def test_credentials_are_hidden(text: str) -> None:
    assert "hunter2" not in without_credentials(text)


def test_the_reason_after_a_credential_stays() -> None:
    assert without_credentials("data: addr=10.0.0.9,password=x: permission denied").endswith(": permission denied")


def test_a_packet_that_the_kernel_has_logged_keeps_its_fields() -> None:
    line = "[UFW BLOCK] IN= OUT=eth0 SRC=10.0.0.2 DST=10.0.0.3 LEN=60 TOS=0x00 TTL=64 PROTO=TCP SPT=4711 DPT=7946 WINDOW=64240"
    packet, other = distinct_errors([f"1.0 n kernel: {line}", "2.0 n kernel: unknown parameter DB_PASS=hunter2"])
    assert packet["text"] == line
    assert "hunter2" not in other["text"]

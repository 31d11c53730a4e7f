# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The doctor knows the errors of tasks in the words of old and new Engines."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_errors import _error

RESOLVE = 'failed to resolve reference "r.test/shop:2": '


@pytest.mark.parametrize(
    ("error", "identity", "words"),
    [
        ("No such image: r.test/shop:2", "F111", "cannot pull it"),
        (RESOLVE + "r.test/shop:2: not found", "F111", "cannot pull it"),
        (RESOLVE + 'failed to do request: Head "https://r.test/v2/shop/manifests/2": i/o timeout', "F111", "does not reach its registry"),
        ('Get "https://r.test/v2/": dial tcp 192.0.2.1:443: connect: connection refused', "F111", "does not reach its registry"),
        ("Error starting userland proxy: listen tcp4 0.0.0.0:8081: bind: address already in use", "F55", "another program"),
        ("failed to bind host port 0.0.0.0:8081/tcp: address already in use", "F55", "another program"),
        ("could not find an available, non-overlapping IPv4 address pool among the defaults", "F21", "docker_gwbridge"),
        ("all predefined address pools have been fully subnetted", "F21", "docker_gwbridge"),
    ],
)
def test_the_cause_of_an_error(error, identity, words):
    cause = _error(error)
    assert cause.id == identity and words in cause.text

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of a service that `replicas: 0` has stopped, as version 3.1.0 stores it."""

import base64

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from ..services.test_whole_entries import WEB, Swarm

CONTENT = b'{"format_version": 2, "stack": "", "stopped": ["web"]}'


def test_a_recorded_stop_ends_with_its_line(run_module):
    swarm = Swarm(run_module)
    swarm.task({**WEB, "replicas": 0})
    record = {"Name": "meshwork.swarm.release.0123456789abcdef.1", "Labels": {"io.meshwork.swarm.release": "service web"}}
    swarm.engine.do(Call("POST", "/configs/create", body={**record, "Data": base64.b64encode(CONTENT).decode()}))

    swarm.converge(WEB)

    assert swarm.options()["replicas"] == 1

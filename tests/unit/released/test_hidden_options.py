# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The labels with which version 1.7.0 names the options that have a secret."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.private import hide
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import read_service

SPEC = {
    "Name": "cache",
    "Labels": {"auth": "tide", "tier": "1", "io.meshwork.swarm.hidden.args": "true", "io.meshwork.swarm.hidden.labels.auth": "true"},
    "TaskTemplate": {"ContainerSpec": {"Image": "redis:8", "Args": ["--requirepass", "tide"]}},
}


def test_the_named_options_stay_hidden():
    shown = hide(read_service({"ID": "a", "Version": {"Index": 1}, "Spec": SPEC}).values)
    assert (shown["args"], shown["labels"]) == (["(hidden)", "(hidden)"], {"auth": "(hidden)", "tier": "1"})

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of roles for the ingress network and docker_gwbridge accept what those of the inventory accept."""

from typing import Any

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables, role_variables

EACH = pytest.mark.parametrize("name", ["ingress_network", "host_gwbridge"])


@EACH
@pytest.mark.parametrize("value", [{"subnet": "10.9.0.0/24", "labels": ["a=b"]}, {"subnets": ["10.9.0.0/24"], "labels": {"a": "b"}}])
def test_a_role_alone_accepts_the_short_forms(name: str, value: dict[str, Any]) -> None:
    # Ansible checks the argument spec before the first task of the role
    assert ArgumentSpecValidator({name: role_variables()[name]}).validate({name: value}).error_messages == []
    assert Variables({name: value}, lambda each: each).value(name) == {"subnets": [{"subnet": "10.9.0.0/24"}], "labels": {"a": "b"}}


@EACH
def test_a_misspelled_option_is_an_error(name: str) -> None:
    (problem,) = Variables({name: {"mtuu": 1400}}, lambda each: each).problems_of(name)
    assert "mtuu" in problem and "mtu?" in problem

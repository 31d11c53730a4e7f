# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Large input gets a result or its limit, and a message has the place of the value that counts."""

import pytest
from ansible import context
from ansible.utils.vars import load_extra_vars
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec import ports
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.ports import Port, merge_ports, same_ports

from .validating import assert_messages, project

RANGE = "10000-11999:10000-11999/udp"


@pytest.mark.parametrize(
    "line", [f"swarm_services: [{{name: a, image: a, publish: ['{RANGE}']}}]", "swarm_stacks: [{name: s, files: [compose.yml]}]"]
)
def test_the_ports_of_a_range_are_not_compared_again_for_each_port(line, monkeypatch):
    calls, matched = [], ports._matched
    monkeypatch.setattr(ports, "_matched", lambda *lists: calls.append(1) or matched(*lists))
    assert project(line, files={"compose.yml": f"services: {{a: {{image: a, ports: ['{RANGE}']}}}}"}).problems == []
    assert 0 < len(calls) < 200


def test_ports_with_a_number_choose_before_the_others():
    found = [Port(80, number, "tcp", "ingress") for number in (8080, 30000, 30001)]
    any_port = Port(80, 0, "tcp", "ingress")
    assert merge_ports([any_port, any_port, found[0]], found) == tuple(found)
    assert not same_ports([found[0], found[0], any_port], found)


def test_aliases_that_multiply_get_the_limit():
    aliases = ["my0: &a0 [x]", *(f"my{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 10)}]" for n in range(1, 13))]
    report = project(*aliases, "swarm_services: [{name: a, image: x, args: *a12}]")
    assert_messages(report.problems, ("group_vars/swarm.yml:14", "more than 1000000 values"))


def test_a_message_has_the_index_of_its_entry_after_an_invalid_one():
    report = project("swarm_published:", "  - {port: [80, 443], sources: [peers]}", "  - {port: 8080, sources: [10.0.0.300]}")
    assert_messages(report.problems, ("swarm.yml:2", "swarm_published[0].port"), ("swarm.yml:3", "swarm_published[1].sources[0]"))


@pytest.mark.parametrize(
    "extra",
    [
        "swarm_wait_timeout=soon",
        "swarm_address=10.0.0.300",
        '{"swarm_wait_timeout": true}',
        '{"swarm_services": null}',
        '{"swarm_services": [true]}',
        '{"swarm_services": [{"name": "a", "image": "a", "replicas": -1}]}',
        '{"swarm_settings": {"task_history_retention_limit": -2, "dispatcher_heartbeat_period": "5"}}',
        "@extra.yml",
    ],
)
def test_a_mistake_in_an_extra_variable_is_not_blamed_on_the_inventory(extra, monkeypatch, tmp_path):
    (tmp_path / "extra.yml").write_text("\n\nswarm_wait_timeout: true")
    monkeypatch.setattr(context, "CLIARGS", {"extra_vars": (extra.replace("@", f"@{tmp_path}/"),)})
    monkeypatch.setattr(load_extra_vars, "extra_vars", None, raising=False)
    correct = ("swarm_wait_timeout: 5", "swarm_address: eth0", "swarm_services: []", "swarm_settings: {autolock_managers: false}")
    problems = project(*correct).problems
    assert problems and "swarm.yml" not in str(problems)
    assert ("extra.yml:3: " in str(problems)) is extra.startswith("@")

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A value that cannot work gets one message, with the place of the definition that counts."""

import pytest

from .validating import assert_messages, project

COMPOSE = {"c.yml": "services: {a: {image: a}}"}
JUNK = {
    "swarm_services: [{name: a, image: a, _deploy: {x: 1}}]": "swarm_services[0]._deploy: unknown option",
    "swarm_services: [{name: a, image: a, _earlier_release: true}]": "_earlier_release: unknown option",
    "swarm_containers: [{name: ab, image: a, _defined_by: x}]": "_defined_by: unknown option",
    "swarm_secrets: [{name: a, content: text, _vault_base64: x}]": "unknown option",
    "swarm_networks: [{name: a, subnets: [{subnet: ''}]}]": "Use a subnet such as",
    "swarm_local_networks: [{name: a, driver: bridge, subnets: [{subnet: ''}]}]": "Use a subnet such as",
    "swarm_gwbridge: {subnets: [{subnet: ''}]}": "Use a subnet such as",
    'swarm_stacks: [{name: s, files: ["a\\0.yml"]}]': "null character",
    "swarm_stacks: [{name: s, files: [c.yml], team: a b}]": "team: 'a b' is not valid",
    "swarm_stacks: [{name: s, files: [c.yml], failure_timeout: -1}]": "failure_timeout: -1 is not valid",
    "swarm_group: nowhere": "the inventory has no group nowhere",
    "swarm_managers_group: a:b": "it takes one group",
}


@pytest.mark.parametrize("line", JUNK)
def test_junk_gets_one_message_with_its_line(line):
    problems = [text for text in project("# line 1", line, files=COMPOSE).problems if "files is empty" not in text]
    assert_messages(problems, ("swarm.yml:2", JUNK[line]))


def test_an_image_without_a_reference_stays():
    assert project("swarm_services: [{name: a, image: a}]", "services_image_references: {a: }").problems == []


@pytest.mark.parametrize(
    ("correct", "wrong", "place"),
    [
        ("swarm_wait_timeout: 5", "swarm_wait_timeout: true", ""),
        ("swarm_availability: active", "swarm_availability: no", ""),
        ("swarm_networks: []", "swarm_networks:", ""),
        ("swarm_wait_timeout: 5", "swarm_wait_timeout: soon", "group_vars/swarm.yml:1: "),
        ("swarm_gwbridge: {}", "swarm_gwbridge: {subnets: [{subnet: 'fd00::/64'}]}", "group_vars/swarm.yml:1: "),
        ("", "swarm_wait_timeout: true", "group_vars/swarm.yml:1: "),
        ("", "swarm_networks:", "group_vars/swarm.yml:1: "),
    ],
)
def test_a_definition_that_another_overrides_is_not_blamed(correct, wrong, place):
    """Ansible knows no origin of a boolean or a null. The variables of a play, of a role and of tasks override in the same way."""
    (problem,) = project(wrong, files={"group_vars/all.yml": correct}).problems
    assert problem.startswith(place or "swarm_") and "all.yml" not in problem


def test_a_boolean_in_an_ini_file_has_its_line():
    hosts = "[swarm_managers]\nm1 ansible_host=192.0.2.1\n[all:vars]\nswarm_wait_timeout=True"
    assert_messages(project(files={"hosts.ini": hosts}, source="hosts.ini").problems, ("hosts.ini:4", "Use a whole number"))


@pytest.mark.parametrize(
    ("variable", "first", "second"),
    [
        ("swarm_published", "{port: 80, sources: [peers]}", "{port: 81, sources: [10.0.0.300]}"),
        ("swarm_published", "{port: [80], sources: [peers]}", "{port: 81, sources: [10.0.0.300]}"),
        ("swarm_services", "{name: a, image: a}", "{name: b, image: a, replica: 1}"),
    ],
)
def test_an_entry_of_merged_lists_has_its_own_line_and_its_index_in_the_whole(variable, first, second):
    problems = project(f"one: [{first}]", f"two: [{second}]", f"{variable}: '{{{{ one + two }}}}'").problems
    assert problems[-1].startswith(f"group_vars/swarm.yml:2: {variable}[1]"), problems

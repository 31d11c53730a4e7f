# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""From the inventory to the plan of a host, and the findings about the holders."""

import json
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.floating_addresses import files, model
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.floating_addresses.plan import Observed, plan_floating, unapplied
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_floating import check_floating
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import rule_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.floating_role.tasks import await_floating_addresses as floating_state
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.floating_role.tasks import (
    check_floating_holders,
    configure_floating_addresses,
    floating_problems,
)
from fakes.site import report, run_of

ADDRESS = "10.0.0.100"
NEW = Observed(links={"eth0": ["10.0.0.1/24"], "eth1": ["10.0.1.1/24"]})


def inventory(*lists, host="m1", **common):
    """A manager and workers, each with its list of addresses, or None."""
    names = ["m1", *(f"w{number}" for number in range(1, len(lists)))]
    own = [{} if each is None else {model.VARIABLE: each} for each in lists]
    reports = [{"live_manager_info": report(number, "worker" if number > 1 else "manager")} for number in range(1, len(lists) + 1)]
    return run_of({name: {**variables, **info} for name, variables, info in zip(names, own, reports, strict=True)}, host, common)


def requested(*entries, **common):
    return model.parse_floating({"start": True, **configure_floating_addresses(inventory([*entries], [*entries], **common))})


def running(wanted):
    written = plan_floating(wanted, NEW).after.files
    settings = json.loads(written[model.SETTINGS])
    status = {"program": settings["program"], "settings": files.digest(written[model.SETTINGS])}
    return replace(NEW, files=written, settings=settings, status=status, enabled=True, active=True)


def descriptions(wanted, found):
    return [step.description for step in plan_floating(wanted, found).steps]


def test_an_inventory_without_the_variable_runs_no_module_and_keeps_the_firewall_rule():
    run = inventory(None, None)
    assert configure_floating_addresses(run) is None and floating_state(run) is None and "vrrp" not in rule_options(run)


def test_only_the_hosts_with_an_address_share_it_and_the_others_lose_it():
    run = inventory([ADDRESS], [{"address": ADDRESS}], None)
    assert configure_floating_addresses(run)["shared"] == {ADDRESS: {"hosts": {"m1": "10.0.0.1", "w1": "10.0.0.2"}, "edge": False}}
    assert configure_floating_addresses(replace(run, host="w2"))["addresses"] == [] and rule_options(run)["vrrp"] is True
    assert rule_options(inventory([], []))["vrrp"] is False


@pytest.mark.parametrize(
    ("lists", "text"),
    [
        ([[f"{ADDRESS}/24"]] * 2, "without a prefix length"),
        ([["fd00::1"]] * 2, "one IPv4 address"),
        ([["224.0.0.18"]] * 2, "a free address"),
        ([["10.0.0.2"]] * 2, "this is the address of w1"),
        ([[{"address": ADDRESS, "router_id": 256}]] * 2, "a number from 1 to 255"),
        ([[{"address": ADDRESS, "servce": "web"}]] * 2, "service"),
        ([[ADDRESS, ADDRESS]] * 2, "twice"),
        ([[ADDRESS, "10.0.1.100"]] * 2, "has the router ID 100, too"),
        ([[ADDRESS], None], "only m1 has it"),
        ([[ADDRESS], [{"address": ADDRESS, "router_id": 7}]], "differs between the hosts"),
    ],
)
def test_a_mistake_gets_one_message(lists, text):
    run = inventory(*lists)
    (problem,) = floating_problems(run)
    assert text in problem and configure_floating_addresses(run) is None


def test_a_new_host_gets_the_files_and_a_second_plan_is_empty():
    wanted = requested(ADDRESS, {"address": "10.0.1.101", "service": "proxy"})
    assert descriptions(wanted, replace(NEW, installed=False)) == [
        f"add floating address {ADDRESS} on eth0, for a host that answers through the routing mesh; "
        "add floating address 10.0.1.101 on eth1, for a host that runs service proxy",
        "install the package keepalived",
        f"start {model.UNIT}",
    ]
    found = running(wanted)
    assert "10.0.1.101/32 dev eth1" in found.files[model.CONFIGURATION] and found.files[model.CONFIGURATION].count("interface eth0") == 2
    assert descriptions(wanted, found) == unapplied(wanted, found) == []
    assert not any(path.startswith("/etc/keepalived") for path in found.files)


def test_only_a_new_program_restarts_the_unit():
    wanted = requested(ADDRESS)
    found = running(wanted)
    assert descriptions(requested({"address": ADDRESS, "port": 80}), found) == [f"update the configuration of floating address {ADDRESS}"]
    assert plan_floating(replace(wanted, program="pass"), found).steps[-1].action == "restart"
    assert descriptions(requested(), found) == [f"remove floating address {ADDRESS}"] and descriptions(requested(), NEW) == []


def test_a_drain_waits_until_the_address_has_left():
    drained = requested(ADDRESS, swarm_availability="drain")
    assert descriptions(drained, running(requested(ADDRESS))) == ["take no floating address while the node is drained"]
    holding = replace(running(drained), links={"eth0": ["10.0.0.1/24", f"{ADDRESS}/32"]})
    assert unapplied(drained, holding) == [f"the drained node still has {ADDRESS}"]


@pytest.mark.parametrize(
    ("changes", "text"),
    [
        ({"foreign": {"/etc/keepalived/a.conf": "virtual_router_id 100"}}, "has the router ID 100"),
        ({"foreign": {"/etc/keepalived/a.conf": f"  {ADDRESS}/24"}}, "has this address"),
        ({"foreign": {"/etc/keepalived/a.conf": f"# virtual_router_id 100\nvirtual_router_id 10\n1{ADDRESS}"}}, ""),
        ({"foreign": {"/etc/keepalived/keepalived.conf": "x"}, "installed": False}, "would start it"),
        ({"links": {"eth0": ["10.0.0.1/24", f"{ADDRESS}/24"]}}, "already has this address"),
        ({"links": {"eth0": ["10.0.0.1/28"]}}, "no interface has a subnet"),
        ({"links": {"eth0": ["10.0.0.9/24"]}}, "would send VRRP to 10.0.0.1"),
    ],
)
def test_what_the_host_already_has_is_not_taken_over(changes, text):
    problems = plan_floating(requested(ADDRESS), replace(NEW, **changes)).problems
    assert [text in str(problem) for problem in problems] == [True] * bool(text)


@pytest.mark.parametrize("count", [2, 3, 7, 200])
def test_each_host_has_a_priority_of_its_own(count):
    address = model.Address(ADDRESS, 100, {f"h{number}": "" for number in range(count)})
    found = {files.priority(address, host) for host in address.hosts}
    assert len(found) == count and min(found) >= 1 and max(found) < 255


def state(held, reason=""):
    return {ADDRESS: {"hosts": ["m1", "w1"], "held": held, "reason": reason}}


@pytest.mark.parametrize(
    ("first", "second", "finding", "text"),
    [
        (state(True), state(False), None, ""),
        (state(True), state(True), "F131", "VRRP"),
        (state(False, "it is off"), state(False, "it is off"), "F130", "m1, w1: it is off"),
    ],
)
def test_site_and_doctor_report_an_address_that_is_not_on_one_host(first, second, finding, text):
    run = run_of({name: {"floating_state": {"addresses": own}} for name, own in (("m1", first), ("w1", second))})
    assert [text in problem for problem in check_floating_holders(run)["problems"]] == [True] * bool(finding)
    cluster = Cluster((HostState("m1", {"floating": first}, 0), HostState("w1", {"floating": second}, 0)))
    assert [(case.finding.id, text in case.finding.cause) for case in check_floating(cluster, run)] == [(finding, True)] * bool(finding)


def test_doctor_sees_an_address_that_was_added_by_hand_and_does_not_guess_about_excluded_hosts():
    run, stray = run_of({"m1": {}}), HostState("w2", {"kernel": {"links": {"eth0": {"addresses": [f"{ADDRESS}/24"]}}}}, 0)
    (case,) = check_floating(Cluster((HostState("m1", {"floating": state(True)}, 0), stray)), run)
    assert (case.finding.host, case.finding.id) == ("m1, w2", "F131") and "w2: it does not share" in case.finding.cause
    assert not list(check_floating(Cluster((HostState("m1", {"floating": state(False)}, 0),)), run))

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The address for IPsec: what a host reports, what the plan says, and what readdress does."""

import json
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import apply_state_files, read
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.ipsec_address import (
    IpsecAddress,
    with_advertised_address,
    wrong_ipsec_address,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role import ipsec_addresses
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import judge_member_states, list_node_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.tasks import list_last_restarts, plan_address_moves

from .test_changed_addresses import NO_LEADER, PENDING, swarm, work

OLD, NEW = "10.97.0.11", "10.97.1.11"
JOINED = {"LocalAddr": "", "RemoteAddr": "10.97.0.12:2377", "ListenAddr": "0.0.0.0:2377", "AdvertiseAddr": f"{NEW}:2377"}
ENCRYPTED = {"swarm_networks": [{"name": "back", "encrypted": True}]}
CONSENT = {"readdress_allow_interruption": True}


@pytest.mark.parametrize(
    ("stored", "source", "in_use", "expected"),
    [
        pytest.param({}, OLD, [OLD], (OLD, OLD), id="joined through the old network"),
        pytest.param({}, OLD, [], (OLD, OLD), id="before the first encrypted network"),
        pytest.param({}, NEW, [OLD], (OLD, NEW), id="the old network was switched off"),
        pytest.param({}, OLD, [NEW], (NEW, OLD), id="a route has changed since the start"),
        pytest.param({}, "", [NEW], (NEW, ""), id="no route"),
        pytest.param({"LocalAddr": OLD}, NEW, [], (OLD, OLD), id="a stored old address"),
        pytest.param({}, NEW, [NEW], None, id="right"),
        pytest.param({}, NEW, [OLD, NEW], None, id="an old policy beside the right one"),
        pytest.param({"LocalAddr": NEW}, OLD, [], None, id="stored"),
        pytest.param({"ListenAddr": f"{NEW}:2377"}, OLD, [], None, id="a single listen address"),
        pytest.param({"AdvertiseAddr": "198.51.100.1:2377"}, OLD, [OLD], None, id="behind NAT"),
        pytest.param({"AdvertiseAddr": ""}, OLD, [OLD], None, id="no advertised address"),
        pytest.param({"DataPathAddr": OLD}, OLD, [OLD], None, id="a separate data path"),
        pytest.param({"DataPathAddr": OLD}, "", [], (NEW, ""), id="a separate data path without a route"),
        pytest.param({"AdvertiseAddr": "198.51.100.1:2377"}, "", [], (OLD, ""), id="behind NAT without a route"),
        pytest.param({"AdvertiseAddr": "", "DataPathAddr": NEW}, "", [], (NEW, ""), id="no advertised address and no route"),
        pytest.param({"AdvertiseAddr": "", "LocalAddr": NEW}, "", [], None, id="repaired"),
    ],
)
def test_the_address_now_and_after_the_next_start(stored, source, in_use, expected):
    found = wrong_ipsec_address({**JOINED, **stored}, [OLD, NEW], source, in_use)
    assert (found and (found.now, found.next_start)) == expected


def test_a_stored_address_counts_as_wrong_until_docker_has_written_the_file_again():
    stored = with_advertised_address(JOINED, IpsecAddress(NEW, OLD, OLD))
    assert wrong_ipsec_address(stored, [OLD, NEW], OLD, []) == IpsecAddress(NEW, OLD, NEW, is_stored=True)
    assert wrong_ipsec_address({name: stored[name] for name in JOINED}, [OLD, NEW], OLD, []) is None


@pytest.fixture
def folder(tmp_path, monkeypatch):
    state = tmp_path / "swarm"
    (state / "certificates").mkdir(parents=True)
    (state / "certificates" / "swarm-node.key").write_text("key")
    (state / "docker-state.json").write_text(json.dumps(JOINED))
    monkeypatch.setattr(read.host_network, "interfaces", lambda: {"eth0": (OLD,), "eth1": (NEW,)})
    monkeypatch.setattr(read.host_network, "source_address", lambda _address: OLD)
    monkeypatch.setattr(read.netlink, "ipsec_policies", list)
    monkeypatch.setattr(apply_state_files, "control", lambda *_arguments: None)
    monkeypatch.setattr(apply_state_files, "start_docker", lambda _timeout: None)
    return state


def files(folder):
    return {str(path.relative_to(folder)): path.read_text() for path in folder.rglob("*") if path.is_file()}


def test_the_stored_file_keeps_its_other_keys_and_stays_private(folder):
    apply_state_files.store_ipsec_address(str(folder))
    file = folder / "docker-state.json"
    assert json.loads(file.read_text()).items() >= {**JOINED, "LocalAddr": NEW}.items()
    assert file.stat().st_mode & 0o777 == 0o600


def test_a_discarded_state_has_a_private_copy(folder):
    before = files(folder)
    apply_state_files.discard_state(str(folder), 1)
    copy = folder.with_name("swarm.before-rejoin")
    assert (files(folder), files(copy), copy.stat().st_mode & 0o777) == ({}, before, 0o700)


def test_the_state_returns_if_docker_fails_without_it_too(folder, monkeypatch):
    def fail(_timeout):
        raise CommandFailed("docker.service has failed")

    before = files(folder)
    monkeypatch.setattr(apply_state_files, "start_docker", fail)
    with pytest.raises(SwarmError, match="its swarm state is not the cause"):
        apply_state_files.discard_state(str(folder), 1)
    assert files(folder) == before


def with_wrong(names, host, now=OLD, next_start=OLD, is_stored=False, **variables) -> Run:
    run = swarm(names, {}, **variables)
    advertised = run.info_of(host)["membership"]["node_addr"]
    run.info_of(host)["host"]["_ipsec"] = vars(IpsecAddress(advertised, now or advertised, next_start or advertised, is_stored))
    return run


def test_site_names_the_node_and_readdress_restarts_it_in_place():
    run = with_wrong("m1 m2 m3", "m2", **ENCRYPTED)
    states = judge_member_states(run)
    assert states["problems"] == [] and not list_node_repairs(run)["restarts"]
    assert states["faults"] == [
        f"m2: this node advertises 10.0.0.2, but Docker uses {OLD} for IPsec, so encrypted networks do not work on it. "
        "Run the playbook readdress."
    ]
    assert work(run) == [] and plan_address_moves(run)["_ipsec"] == ["m2"]
    assert list(list_last_restarts(run)["restarts"]) == ["m2"]


@pytest.mark.parametrize(("now", "variables"), [(OLD, {}), ("", ENCRYPTED)])
def test_docker_does_not_restart_while_no_encrypted_network_suffers(now, variables):
    run = with_wrong("m1 w2", "m1", now=now, **variables)
    assert work(run) == [] and plan_address_moves(run)["_ipsec"] == ["m1"]
    assert list_last_restarts(run)["restarts"] == {}


@pytest.mark.parametrize(("next_start", "is_fault"), [(OLD, False), ("", True)])
def test_without_encrypted_networks_only_a_docker_that_cannot_start_is_a_fault(next_start, is_fault):
    run = with_wrong("m1 m2 m3", "m2")
    run.info_of("m2")["host"]["_ipsec"]["next_start"] = next_start
    states = judge_member_states(run)
    assert bool(states["faults"]) == is_fault and not states["warnings"]


def test_the_only_manager_restarts_only_with_consent():
    (problem,) = plan_address_moves(with_wrong("m1 w2", "m1", **ENCRYPTED))["problems"]
    assert "readdress_allow_interruption" in problem
    assert work(with_wrong("m1 w2", "m1", **ENCRYPTED, **CONSENT)) == []


@pytest.mark.parametrize(("variables", "restarts"), [(ENCRYPTED, ["w2"]), ({}, [])])
def test_the_role_cluster_completes_a_join_once_a_network_is_encrypted(variables, restarts):
    run = with_wrong("m1 w2", "w2", next_start="", is_stored=True, **variables)
    assert list(list_node_repairs(run)["restarts"]) == restarts
    assert judge_member_states(run)["warnings"] == []


def test_only_a_new_encrypted_network_is_refused_and_not_for_a_drained_node():
    run = with_wrong("m1 w2", "w2", **ENCRYPTED)
    assert ipsec_addresses.encryption_problems(run) == []
    run.own.raw["__live_manager_hosts"]["hosts"]["newly_encrypted"] = ["back"]
    run = replace(run)
    (problem,) = ipsec_addresses.encryption_problems(run)
    assert problem.startswith("w2: ") and problem.endswith("Run the playbook readdress first.")
    run.info_of("m1")["nodes"][1]["availability"] = "drain"
    assert ipsec_addresses.encryption_problems(run) == []


@pytest.mark.parametrize(("listen", "first"), [("0.0.0.0:2377", "10.0.1.1"), ("10.0.0.{}:2377", "10.0.0.1")])
def test_a_moving_node_calls_a_manager_in_its_new_network(listen, first):
    changes = {f"m{n}": {"has": [f"10.0.0.{n}", f"10.0.1.{n}"], "listen_addr": listen.format(n)} for n in (1, 2, 3)}
    assert work(swarm("m1 m2 m3", changes)) == [f"move m2 via {first}:2377", f"move m3 via {first}:2377", "move m1 via 10.0.1.2:2377"]


STOPPED = {"state": "unknown", "node_addr": "", "managers": []}


@pytest.mark.parametrize(
    ("names", "host", "state"),
    [
        ("m1 w2", "w2", {}),
        ("m1 w2", "w2", PENDING),
        ("m1 w2", "w2", STOPPED),
        ("m1 w2", "w2", {**STOPPED, "node_id": ""}),
        ("m1 m2 m3", "m3", {}),
        ("m1 m2 m3", "m3", NO_LEADER),
    ],
)
def test_a_named_node_joins_again_with_consent(names, host, state):
    (problem,) = plan_address_moves(swarm(names, {host: state}, readdress_rejoin=host))["problems"]
    assert "-e swarm_allow_interruption=true" in problem
    run = swarm(names, {host: state}, readdress_rejoin=host, **CONSENT)
    assert work(run) == [f"move {host} via 10.0.0.1:2377"]
    (move,) = plan_address_moves(run)["moves"]
    assert (move["old_ids"], move["addresses"]["advertise_addr"]) == ([f"n{host[1]}"], f"10.0.0.{host[1]}")
    assert (move["_copies_state"], move["_discards_state"]) == (True, state.get("state") == "unknown")


@pytest.mark.parametrize(
    ("names", "changes", "host", "words"),
    [
        ("m1 w2", {}, "m1", "at least 3 managers"),
        ("m1 m2", {}, "m2", "at least 3 managers"),
        ("m1 m2 m3", {"m3": NO_LEADER}, "m2", "would lose the majority"),
        ("m1 w2", {"m1": {**STOPPED, "live_manager": False}}, "m1", "run the playbook restore"),
        ("m1 w2", {}, "w9", "Use one of: m1, w2"),
    ],
)
def test_a_new_join_keeps_the_majority(names, changes, host, words):
    (problem,) = plan_address_moves(swarm(names, changes, readdress_rejoin=host, **CONSENT))["problems"]
    assert words in problem

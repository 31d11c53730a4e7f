# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key of engine_daemon goes with its line, a new host limits its logs, and settings that break a swarm do not pass."""

from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.own_keys import BESIDE_INVENTORY, Place, record_of
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply_start import RolledBack
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.config_file import DEFAULT_FILE, STATE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.model import merge
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.own_keys import (
    LOG_LIMIT,
    read_record,
    record_text,
    role_settings,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon

LIMITED = {"log-opts": LOG_LIMIT}
PLAYS = Place("plays", "plays")
MEMBER = Daemon({}, running=True, member=True)


class File:
    """daemon.json and the record of one host."""

    def __init__(self, settings=None, arguments=()):
        self.settings, self.text, self.arguments = settings or {}, None, arguments

    def run(self, given, is_new=False, is_whole=True, place=BESIDE_INVENTORY):
        states = []
        for _each in ("run", "second run"):
            record = read_record(self.text)
            listed = record_of(given) if is_whole else None
            requested = role_settings(given, self.settings, record, self.arguments, listed=listed, is_new=is_new, place=place)
            self.settings, self.text = merge(self.settings, requested.settings), record_text(requested.record, {})
            states.append((self.settings, self.text))
        assert states[0] == states[1]
        return self.settings


def test_only_our_keys_go_with_their_lines():
    theirs = {"mtu": 1400, "features": {"cdi": True}}
    file = File({**theirs, "debug": True})
    assert file.run({}) == {**theirs, "debug": True}
    file.run({"debug": True, "features": {"buildkit": True}, "proxies": {"http-proxy": "http://me:planted@proxy"}})
    assert "planted" not in file.text
    assert file.run({}) == theirs


def test_a_key_that_another_program_has_changed_stays():
    file = File()
    file.run({"mtu": 1400})
    file.settings = {"mtu": 9000}
    assert file.run({}) == {"mtu": 9000}


def test_a_play_without_the_variable_removes_and_forgets_nothing():
    file = File()
    file.run({"debug": True})
    assert file.run({}, is_whole=False) == {"debug": True}
    assert file.run({}) == {}


def test_our_keys_that_stay_without_a_line_have_names():
    file = File({"mtu": 1400})
    file.run({"debug": True, "features": {"cdi": True, "buildkit": True}}, is_new=True)
    merged = role_settings({"features": {"cdi": True}}, file.settings, read_record(file.text), (), listed=None, is_new=False)
    assert sorted(merged.left) == ["debug", "features.buildkit"]


def test_a_run_that_does_not_read_the_folder_of_a_key_keeps_and_names_it():
    file = File()
    settings = file.run({"features": {"cdi": True, "buildkit": True}}, place=PLAYS)
    fewer = {"features": {"cdi": True}}
    assert file.run(fewer) == settings
    text = file.text
    assert (file.run({}, is_whole=False), file.text) == (settings, text)
    found = role_settings(fewer, settings, read_record(text), (), listed=record_of(fewer), is_new=False)
    assert (found.left, found.left_by) == (["features.buildkit"], {"features.buildkit": "plays"})
    assert file.run(fewer, place=Place("", "plays")) == fewer


def test_null_removes_the_key_of_another_folder():
    file = File()
    file.run({"debug": True}, is_new=True, place=PLAYS)
    assert file.run({"debug": None}) == LIMITED


def test_two_places_share_a_dictionary():
    file = File()
    file.run({"features": {"cdi": True}})
    file.run({"features": {"buildkit": True}}, place=PLAYS)
    found = role_settings({}, file.settings, read_record(file.text), (), listed={}, is_new=False)
    assert (file.run({}), found.left_by) == ({"features": {"buildkit": True}}, {"features.buildkit": "plays"})


@pytest.mark.parametrize("places", [(BESIDE_INVENTORY, PLAYS), (PLAYS, BESIDE_INVENTORY)])
def test_the_first_runs_after_version_3_0_leave_the_file_as_it_is(places):
    keys = {BESIDE_INVENTORY: {"mtu": 1400, "debug": True}, PLAYS: {"mtu": 1400, "ipv6": True}}
    settings = {**keys[BESIDE_INVENTORY], **keys[PLAYS], **LIMITED}
    file = File(settings)
    file.text = record_text(record_of({**keys[BESIDE_INVENTORY], **LIMITED}), {})
    assert [file.run(keys[place], place=place) for place in places] == [settings, settings]


@pytest.mark.parametrize(
    ("given", "settings"),
    [
        ({}, LIMITED),
        (LIMITED, LIMITED),
        ({"log-opts": {"max-size": "1g"}}, {"log-opts": {**LOG_LIMIT, "max-size": "1g"}}),
        ({"log-opts": {"max-size": None}}, {"log-opts": {}}),
        ({"log-driver": "journald"}, {"log-driver": "journald"}),
        ({"log-driver": "local", **LIMITED}, {"log-driver": "local", **LIMITED}),
    ],
)
@pytest.mark.parametrize("places", [(BESIDE_INVENTORY, PLAYS), (PLAYS, BESIDE_INVENTORY)])
def test_the_limit_of_the_logs_does_not_undo_the_choice_of_another_place(places, given, settings):
    file, (first, choosing) = File(), places
    file.run({}, is_new=True, place=first)
    texts = []
    for _turn in range(2):
        for keys, place in ((given, choosing), ({}, first)):
            assert file.run(keys, place=place) == settings
            texts.append(file.text)
    assert len(set(texts[1:])) == 1


def test_site_keeps_the_key_of_a_role_call():
    file = File()
    file.run({"debug": True})
    file.run({"insecure-registries": ["registry.lan:5000"]}, is_whole=False)
    assert file.run({}) == {"insecure-registries": ["registry.lan:5000"]}


def test_a_role_call_with_another_log_driver_loses_our_limit():
    """dockerd does not start with max-size for journald."""
    file = File()
    assert file.run({}, is_new=True, is_whole=False) == file.run({}, is_whole=False) == LIMITED
    assert file.run({"log-driver": "journald"}, is_whole=False) == {"log-driver": "journald"}


def test_a_role_call_keeps_the_log_options_of_the_inventory():
    file, settings = File(), {"log-driver": "local", **LIMITED}
    file.run(settings)
    assert file.run({"log-driver": "local", "debug": True}, is_whole=False) == {**settings, "debug": True}


def test_the_limit_of_the_logs_stays_until_the_user_chooses_otherwise():
    file = File()
    assert file.run({}, is_new=True) == file.run({}) == LIMITED
    assert file.run({"log-opts": {"max-size": "1g"}}) == {"log-opts": {**LOG_LIMIT, "max-size": "1g"}}
    assert file.run({}) == LIMITED
    assert file.run({"log-driver": "journald"}) == {"log-driver": "journald"}


@pytest.mark.parametrize(
    ("current", "given", "arguments"),
    [
        ({"log-driver": "journald"}, {}, ()),
        ({"log-opts": {"max-size": "1m"}}, {}, ()),
        ({}, {"log-driver": "local"}, ()),
        ({}, {"log-opts": {"max-size": "1m"}}, ()),
        ({}, {"log-opts": {"max-size": None}}, ()),
        ({}, {"log-opts": None}, ()),
        ({}, {}, ("--log-opt", "max-size=1m")),
    ],
)
def test_a_choice_about_logs_gets_no_limit(current, given, arguments):
    assert File(current, arguments).run(given, is_new=True) == merge(current, given)


@pytest.mark.parametrize(("later", "restart"), [({}, ("log-opts",)), (LIMITED, ())])
def test_a_docker_in_use_does_not_restart_for_the_limit(later, restart):
    plan = plan_daemon(RequestedDaemon(DEFAULT_FILE, LIMITED), Daemon(running=True, later=later))
    assert (plan.after.settings, plan.after.restart) == (LIMITED, restart)


def limit_of(files, settings=None, pid="7", has_variables=False):
    """Return what the first `site` writes on a host with these files, and which part of it waits for the next start of Docker."""
    options = {name: spec["default"] for name, spec in apply.options().items()}
    host = SimpleNamespace(read=files.get, exists=files.__contains__)
    module = SimpleNamespace(params={**options, "_role": {"_first_file": "/configured", "restart": "never"}}, check_mode=True)
    work = apply.DaemonWork(module, host)
    later = work._request_for_role(settings or {}, {}, ("--data-root=/data",), pid, has_variables)
    return work.requested.settings, later


@pytest.mark.parametrize(
    ("files", "settings", "limit"),
    [
        ({}, {}, LIMITED),
        pytest.param({"/configured": ""}, {}, {}, id="site has configured it, as in a managed swarm before adopt"),
        pytest.param({}, {"mtu": 1400}, {}, id="another program writes the file"),
        pytest.param({"/proc/7/cmdline": "dockerd\0--log-driver=journald"}, {}, {}, id="a script adds a flag"),
    ],
)
def test_an_existing_node_gets_the_limit_without_a_restart(monkeypatch, files, settings, limit):
    monkeypatch.setattr(apply, "open_folder", lambda _pid: "/data")
    assert limit_of({f"/data/{STATE}": "", **files}, settings) == (limit, limit)


@pytest.mark.parametrize(
    ("pid", "flag", "limit"), [("", "", {}), ("7", "--log-driver=journald", {}), ("7", "--debug", LIMITED)], ids=["stopped", "set", "other"]
)
def test_a_variable_of_the_unit_can_choose_the_log_driver(monkeypatch, pid, flag, limit):
    monkeypatch.setattr(apply, "open_folder", lambda _pid: "/data")
    assert limit_of({"/proc/7/cmdline": f"dockerd\0{flag}"}, pid=pid, has_variables=True)[0] == limit


def test_after_a_rollback_a_dropped_key_is_ours_again(tmp_path, monkeypatch):
    record = tmp_path / "daemon-keys.json"
    record.write_text(record_text(record_of({"debug": True}), record_of({"mtu": 1400})))
    monkeypatch.setattr(apply, "RECORD_FILE", str(record))
    monkeypatch.setattr(apply, "restart_or_roll_back", Mock(side_effect=RolledBack("Docker runs again")))
    options = {name: spec["default"] for name, spec in apply.options().items()}
    work = apply.DaemonWork(SimpleNamespace(params={**options, "restart": True}, check_mode=False))
    with pytest.raises(RolledBack):
        work.apply(work.plan(MEMBER).steps[-1])
    file = File({"mtu": 1400, "dns": ["192.0.2.53"]})
    file.text = record.read_text()
    assert file.run({}) == {"dns": ["192.0.2.53"]}


def test_iptables_false_is_refused_and_an_existing_one_is_a_fault_until_it_is_removed():
    requested = RequestedDaemon(DEFAULT_FILE, {"iptables": False})
    assert "swarm_published" in str(plan_daemon(requested, MEMBER).problems[0])
    assert not plan_daemon(replace(requested, swarm=False), Daemon()).problems
    old = replace(MEMBER, settings={"iptables": False})
    plan = plan_daemon(RequestedDaemon(DEFAULT_FILE, {}), old)
    assert not plan.problems and "`iptables: null`" in str(plan.faults[0])
    for harmless in (RequestedDaemon(DEFAULT_FILE, {"iptables": None}), RequestedDaemon(DEFAULT_FILE, {}, restart=True)):
        plan = plan_daemon(harmless, old)
        assert plan.steps and not plan.problems and not plan.faults


@pytest.mark.parametrize(("settings", "is_refused"), [({"debug": True}, True), ({"mtu": 1400}, False), ({}, False)])
def test_no_reload_drops_an_authorization_plugin(settings, is_refused):
    plan = plan_daemon(RequestedDaemon(DEFAULT_FILE, settings), replace(MEMBER, arguments=("--authorization-plugin=opa",)))
    assert bool(plan.problems) == is_refused

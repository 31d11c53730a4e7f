# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a backup and a drill send to Healthchecks and ntfy."""

import http.client
import threading
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_state, apply_timer
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_backup import NothingHere
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.apply import BackupsWork
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.plan import Timers, plan_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.private import hide
from ansible_collections.meshwork.swarm.plugins.module_utils._base.timers import send_notice
from fakes.backup_node import parsed
from fakes.receiver import receiver


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(send_notice, "POLL_SECONDS", 0.01)
    with receiver() as running:
        yield running


@pytest.fixture
def unit(server, tmp_path, monkeypatch):
    """Return a function that runs an action of the backup db, whose work ends with an error or not."""
    for name in ("SETTINGS", "STATE"):
        monkeypatch.setattr(apply_state, name, str(tmp_path))
    monkeypatch.setattr(apply_timer, "next_run", lambda _schedule: 0)
    monkeypatch.setattr(apply_timer, "_await_task", lambda _backup: None)

    def run(action, error=None, **options):
        def work(*_arguments):
            if error:
                raise error
            return "e8e474ba"

        monkeypatch.setattr(apply_timer, "make_backup", work)
        monkeypatch.setattr(apply_timer, "run_drill", work)
        urls = {"healthchecks_url": f"{server.url}/backup", "ntfy_url": f"{server.url}/topic", **options}
        apply_state.store(f"{tmp_path}/db.json", parsed(test_schedule="Sun", **urls)[0].settings)
        return apply_timer.main(action, "db")

    return run


def paths(server):
    return [request.path for request in server.requests]


@pytest.mark.parametrize(
    ("action", "error", "expected"),
    [
        ("make", None, ["/backup"]),
        ("make", Failed("disk full"), ["/backup/fail", "/topic"]),
        ("make", NothingHere("the service runs elsewhere"), []),
        ("finish", None, []),
        ("drill", None, []),
        ("drill", Failed("disk full"), ["/backup/fail", "/topic"]),
        ("drill", NothingHere("the service runs elsewhere"), []),
        ("finish-drill", None, []),
    ],
)
def test_the_node_with_the_data_reports_each_end_once(server, unit, action, error, expected):
    unit(action, error)
    assert paths(server) == expected
    assert all("disk full" in request.body for request in server.requests if error)


def test_a_drill_has_its_own_check(server, unit):
    unit("drill", test_healthchecks_url=f"{server.url}/drill")
    assert paths(server) == ["/drill"]


@pytest.mark.parametrize(("action", "flag"), [("finish", "running"), ("finish-drill", "testing")])
def test_a_run_that_was_killed_is_reported(server, unit, action, flag):
    with apply_state.Backup(parsed()[0].settings).recording() as status:
        setattr(status, flag, True)
    unit(action)
    assert paths(server) == ["/backup/fail", "/topic"]
    assert "interrupted" in server.requests[0].body


def test_a_receiver_that_refuses_fails_no_backup_and_its_url_is_not_logged(server, unit, capsys):
    server.statuses = [404]
    assert unit("make", healthchecks_url=f"{server.url}/hunter24") is None
    output = capsys.readouterr().out
    assert "Healthchecks did not get the result: it answered with status 404" in output
    assert "hunter24" not in output


def test_a_receiver_that_hangs_is_left_behind(monkeypatch, capsys):
    released = threading.Event()
    monkeypatch.setattr(send_notice, "_send", lambda _request: (released.wait() and "", True))
    for name in ("RETRY_SECONDS", "ANSWER_SECONDS"):
        monkeypatch.setattr(send_notice, name, 0.01)
    send_notice.notify("job cleanup", "", "http://127.0.0.1/check", "")
    released.set()
    assert "it did not answer in time" in capsys.readouterr().out


def test_a_request_is_repeated_and_keeps_its_query_and_its_login(server):
    server.statuses = [502]
    send_notice.notify("job cleanup", "exit 3", f"{server.url}/key/?create=1", server.url.replace("//", "//:tk_1@") + "/topic")
    assert paths(server) == ["/key/fail?create=1", "/key/fail?create=1", "/topic"]
    assert server.requests[-1].headers["Authorization"] == "Basic OnRrXzE="
    assert server.requests[-1].headers["Title"] == "job cleanup failed"


@pytest.mark.parametrize("url", ["hc-ping.com/hunter24", "file:///hunter24", "https://host:port/hunter24", "https://host/hunter24 x"])
def test_a_bad_url_is_refused_without_showing_it(url):
    with pytest.raises(SwarmError, match="ntfy_url: this is no URL") as raised:
        parsed(ntfy_url=url)
    assert "hunter24" not in str(raised.value)


def test_the_plan_and_the_diff_hide_the_urls():
    plan = plan_backups(parsed(healthchecks_url="https://hc.example.org/hunter24"), Timers({}))
    diff = hide(BackupsWork(SimpleNamespace(params={"backups": []})).show(plan.after))
    assert diff["db"]["env"]["healthchecks_url"] == "(hidden)"
    assert "hunter24" not in f"{diff} {plan}"


@pytest.mark.parametrize("status", [301, 302, 307, 308])
def test_a_redirect_to_another_page_is_a_warning(server, capsys, status):
    server.statuses = [status]
    send_notice.notify("job cleanup", "exit 3", "", f"{server.url}/topic")
    assert f"ntfy did not get the result: it answered with a redirect (status {status})" in capsys.readouterr().out


def test_a_redirect_to_https_gets_the_whole_notice(server, monkeypatch):
    monkeypatch.setattr(http.client.HTTPSConnection, "connect", http.client.HTTPConnection.connect)
    server.statuses = [301]
    server.location = server.url.replace("http", "https") + "/topic"
    send_notice.notify("job cleanup", "exit 3", "", server.url.replace("//", "//:tk_1@") + "/topic")
    first, second = server.requests
    assert (second.body, second.headers["Authorization"]) == (first.body, "Basic OnRrXzE=")


def test_a_manual_run_tests_ntfy_also_behind_a_rate_limit(server):
    server.statuses = [429]
    send_notice.notify("job cleanup", "", "", f"{server.url}/topic", is_manual=True)
    assert paths(server) == ["/topic", "/topic"]
    assert server.requests[-1].headers["User-Agent"] == "meshwork.swarm"

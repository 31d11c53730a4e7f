# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run says so if it ignores a variable of a related playbook, or if a renamed job would run under both names."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.schedule import SCHEDULE_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read_plans import _plan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_volume_role import tasks as data
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_volume_role.tasks import (
    begin_drill,
    begin_undo,
    choose_snapshot_hosts,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role import jobs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.jobs import former_job_warnings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Selected
from fakes.engine import FakeEngine
from fakes.site import report, run_of

BACKUP = {"name": "db", "service": "db", "repository": "/srv/restic", "password": "secret"}


def decided(monkeypatch, decision, **typed):
    monkeypatch.setattr(data, "extra_variables", lambda: typed)
    variables = {"live_manager_info": report(1, "manager"), "swarm_backups": [BACKUP], "restore_volume_backup": "db", **typed}
    return decision(run_of({"m1": variables}))


@pytest.mark.parametrize(
    ("decision", "variable", "value", "playbook"),
    [
        (begin_undo, "restore_volume_snapshot", "latest", "restore_volume"),
        (begin_undo, "restore_volume_empty", True, "restore_volume"),
        (begin_undo, "restore_volume_leave_data", True, "restore_volume"),
        (begin_drill, "restore_volume_replaced", "20260102T030405Z", "undo_restore"),
        (choose_snapshot_hosts, "restore_volume_snapshot", "1a2b3c4d", "restore_volume"),
        (choose_snapshot_hosts, "restore_volume_test", True, "drill"),
    ],
)
def test_a_variable_of_a_related_playbook_gets_a_warning(monkeypatch, decision, variable, value, playbook):
    (warning,) = decided(monkeypatch, decision, **{variable: value})["warnings"]
    assert warning.startswith(f"{variable}: ")
    assert warning.endswith(f"ignores this variable. Remove it, or use the playbook {playbook}.")
    assert decided(monkeypatch, decision)["warnings"] == []


def test_an_undo_to_a_snapshot_is_refused(monkeypatch):
    with pytest.raises(SwarmError, match="an undo takes no snapshot"):
        decided(monkeypatch, begin_undo, restore_volume_snapshot="1a2b3c4d")


def job(name, **labels):
    return {"name": name, "image": "shop:1", "mode": "replicated-job", "labels": {SCHEDULE_LABEL: "03:00", **labels}}


@pytest.fixture
def warnings_of(run_module, monkeypatch):
    """Returns the warnings of a plan, for a swarm with the job cleanup, and with the job tidy in the stack shop."""
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={}))
    run_module("services", engine, {"services": [job("cleanup"), job("shop_tidy", **{"com.docker.stack.namespace": "shop"})]})
    monkeypatch.setattr(apply, "installed_timers", dict)
    monkeypatch.setattr(apply, "next_run_after", lambda _schedule, moment: moment + 60)

    def warnings(selection, **variables):
        run = run_of({"m1": {"live_manager_info": report(1, "manager"), **variables}})
        if selection:
            run = replace(run, selection=selection, site=run.site.changed(lambda whole: Selected(whole, selection)))
        plan, _after = _plan("_job_timers", (apply.options(), apply.TimersWork), jobs.install_job_timers(run), engine)
        assert plan["problems"] == []
        return former_job_warnings(run, [{**plan, "phase": "job_timers"}])

    return warnings


@pytest.mark.parametrize("selection", [{}, {"stack": ["shop"]}], ids=["site", "stack"])
def test_a_renamed_job_of_a_stack_needs_prune(warnings_of, tmp_path, selection):
    def stacks(name, **options):
        service = {"image": "shop:1", "deploy": {"mode": "replicated-job", "labels": {SCHEDULE_LABEL: "03:00"}}}
        (tmp_path / f"{name}.yml").write_text(json.dumps({"services": {name: service}}))
        return [{"name": "shop", "files": [str(tmp_path / f"{name}.yml")], **options}]

    assert warnings_of(selection, swarm_stacks=stacks("purge")) == [
        "service shop_tidy: this job is no longer in the files of stack shop, but still runs on its schedule. "
        "Set `prune: true` for the stack, or run `docker service rm shop_tidy`."
    ]
    assert warnings_of(selection, swarm_stacks=stacks("purge", prune=True)) == []
    assert warnings_of(selection, swarm_stacks=stacks("tidy")) == []


@pytest.mark.parametrize("selection", [{}, {"service": ["purge"]}], ids=["site", "service"])
def test_a_renamed_job_of_the_inventory_needs_an_entry_that_removes_it(warnings_of, selection):
    (warning,) = warnings_of(selection, swarm_services=[job("purge")])
    assert warning.startswith("service cleanup: this job is not in swarm_services, but still runs on its schedule, beside the new purge.")
    assert warnings_of(selection, swarm_services=[job("purge"), {"name": "cleanup", "state": "absent"}]) == []
    assert warnings_of(selection, swarm_services=[job("purge"), job("cleanup")]) == []


def test_a_job_outside_of_the_inventory_is_no_warning_without_a_new_one(warnings_of):
    assert warnings_of({}, swarm_services=[{"name": "web", "image": "web:1"}]) == []
    assert warnings_of({}, swarm_services=[job("purge")], services_exclusive=True) == []

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which extra variables stop a playbook, which get a warning, and which pass."""

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.extra_variables import Extra, find_mistyped
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.ignored_limits import Scope
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import PLAYBOOKS, SPECS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.template_names import referenced_names
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.command_line import (
    check_quotes_of_command,
    chosen_hosts,
    describe_command,
)

HOSTS = ["m1", "w1", "w2"]
GROUPS = {"all": HOSTS, "production": HOSTS, "swarm_workers": ["w1", "w2"]}


def mistakes(command, file="", **options):
    playbook, *pairs = command.split()
    extras = [Extra(*pair.split("="), file) for pair in pairs]
    return list(find_mistyped(describe_command(playbook, extras, Scope(HOSTS, GROUPS, **options))))


@pytest.mark.parametrize(
    ("command", "fix"),
    [
        ("backup backup_manager=m1", "backup_node?"),
        ("recover recover_host=m1", "recover_node?"),
        ("restore restore_host=m1", "restore_node?"),
        ("restore_volume restore_volume_tset=true", "restore_volume_test?"),
        ("restore_volume restore_test=true", "playbook drill"),
        ("restore_volume restore_volume_drill=true", "playbook drill"),
        ("restore_volume test=true", "playbook drill"),
        ("restore_volume testRestore=true", "playbook drill"),
        ("restore_volume dry_run=true", "--check"),
        ("restore_volume snapshot=1a", "restore_volume_snapshot?"),
        ("restore_volume restore_volume_snapshop=1a", "restore_volume_snapshot?"),
        ("restore_volume restore_volume_snapshot_id=1a", "restore_volume_snapshot?"),
        ("restore_volume retsore_snapshot=1a", "restore_volume_snapshot?"),
        ("restore_volume drill_snapshot=1a", "restore_volume_snapshot?"),
        ("restore_volume restore_volume_host=w2", "restore_volume_node?"),
        ("restore_volume restore_node=w2", "restore_volume_node?"),
        ("restore_volume target=w2", "restore_volume_node?"),
        ("restore_volume restore_volume_carefully=true", "Its variables are"),
        ("restore_volume _raw_params=restore_volume_test", "-e restore_volume_test=VALUE"),
        ("restore_volume _raw_params=drill", "NAME=VALUE"),
        ("reboot _raw_params=w1", "NAME=VALUE"),
        ("backup_volume backup=db", "backup_volume_backup?"),
        ("backup_volume restore_volume_backup=db", "backup_volume_backup?"),
        ("backup backup_volume_backup=db", "playbook backup_volume"),
        ("backup backup_volume=db", "playbook backup_volume"),
        ("exec service=db", "exec_service?"),
        ("exec cmd=ls", "exec_command?"),
        ("exec exec_host=w1", "exec_node?"),
        ("drill drill_backup=db", "restore_volume_backup?"),
        ("undo_restore undo_restore_backup=db", "restore_volume_backup?"),
        ("restore restore_volume_test=true", "--check"),
        ("reboot reboot_host=w1", "reboot_node?"),
        ("reboot reboot_nodes=w1,w2", "reboot_node?"),
        ("reboot node=w1", "reboot_node?"),
        ("reboot reboot=w1", "reboot_node?"),
        ("reboot reboot_exclude=w1", "reboot_node?"),
        ("upgrade reboot_node=w1", "upgrade_node?"),
        ("upgrade upgrade_reboot=never", "upgrade_reboot_policy?"),
        ("upgrade docker_version=28", "engine_version?"),
        ("upgrade engine_verison=28", "engine_version?"),
        ("remove_node remove_node=w1", "removal_node?"),
        ("move_volume service=db", "move_volume_service?"),
        ("reset reset_node=w1", "playbook remove_node"),
        ("reset removal_node=w1", "playbook remove_node"),
        ("mend mend_node=w1", "--limit"),
        ("stack swarm_gruop=staging", "swarm_group?"),
        ("site approved_plan=plan.json", "site_approved_plan?"),
        ("site dry_run=true", "--check"),
    ],
)
def test_a_mistyped_variable_is_certain_and_has_the_right_form(command, fix):
    (mistyped,) = mistakes(command)
    assert mistyped.certain and fix in mistyped.fix


@pytest.mark.parametrize(
    "command",
    [
        "reboot reboot_reason=kernel",
        "reboot reboot_timeout=900",
        "backup backup_password=x",
        "remove_node node=w1 removal_node=w1",
        "stack stack=shop files=a.yml",
        "stack _raw_params=fix",
        "site stack=shop",
        "stack stack=shop service=web",
        "service service=web stack=shop",
        "site mode=plan",
        "stack stack=shop deploy=false",
        "stack stack=shop wait_timeout=900",
        "site allow_interruption=true",
    ],
)
def test_a_name_in_doubt_is_not_certain(command):
    assert [mistyped.certain for mistyped in mistakes(command)] == [False]


@pytest.mark.parametrize(
    "command",
    [
        "stack stack=shop tag=2 stack_version=2 image_tag=2 env=prod domain=a.org test=true site_approved_plan=a",
        "site apply=true mode=production action=deploy",
        "site site_name=shop site_url=a host=a.org version=2",
        "restore_volume restore_volume_backup=db restic_password=x ticket=7 vault_restore_test=1 awx_job_id=1 ansible_host=w1",
        "reboot rebalance_wait_timeout=5 swarm_wait_timeout=5 engine_version=28 env=prod target=production",
        "recover recover_node=m1 recover_leader_timeout=0",
        "restore restore_node=m1",
        "backup backup_node=m1",
    ],
)
def test_other_variables_pass(command):
    assert mistakes(command) == []


@pytest.mark.parametrize(
    ("command", "fix"),
    [
        ("service service=web ansible_check_mode=true", "--check"),
        ("site ansible_check_mode=false", "--check"),
        ("stack stack=shop check=true", "--check"),
        *((f"site {word}=yes", "--check") for word in ("dry_run", "dryrun", "DRY_RUN", "dryRun", "check_mode", "noop", "plan_only")),
        *((f"site {word}=false", "--check") for word in ("apply", "apply_changes", "site_apply", "execute")),
        *((f"stack stack=shop {pair}", "--check") for pair in ("mode=check", "mode=dry-run", "run_mode=DryRun", "action=noop")),
        ("upgrade upgrade_mode=check", "--check"),
        ("reboot apply=no", "--check"),
        ("reboot reboot_dry_run=1", "--check"),
        ("reboot ansible_limit=w1", "--limit"),
        ("site node=w1", "--limit"),
        ("site limit=w*", "--limit"),
        ("site limit=!m1", "--limit"),
        ("stack stack=shop target_hosts=w1,w2", "--limit"),
        ("reboot target=swarm_workers", "--limit"),
        ("reboot group=swarm_workers", "--limit"),
        ("reboot reboot_group=swarm_workers", "--limit"),
        ("reboot host=w1", "reboot_node?"),
    ],
)
def test_a_request_for_a_dry_run_or_for_fewer_hosts_stops_any_run(command, fix):
    (mistyped,) = mistakes(command)
    assert mistyped.widens_run
    assert fix in mistyped.fix


@pytest.mark.parametrize(
    ("command", "options"),
    [
        ("site check=false", {}),
        ("site check=/health", {}),
        ("site apply=false mode=check", {"check_mode": True}),
        ("site check=true", {"check_mode": True}),
        ("site ansible_check_mode=true", {"check_mode": True}),
        ("site target=production", {}),
        ("site db_host=w1", {}),
        ("site target=w1", {"limit": "w1"}),
        ("site ansible_limit=w1", {"limit": "w1"}),
    ],
)
def test_a_request_that_the_run_meets_does_not_stop_it(command, options):
    assert [mistyped for mistyped in mistakes(command, **options) if mistyped.certain] == []


@pytest.mark.parametrize("command", ["/app/purge --keep-days 30", "/app/purge --keep-days=30", "/app/reset TENANT=acme", "run stack=shop"])
def test_a_command_that_lost_its_arguments_is_refused(command):
    with pytest.raises(SwarmError, match="exec_command: Ansible ends its value at the first space"):
        check_quotes_of_command([f"exec_service=app exec_command={command}"], ["exec_service", "exec_command"])


@pytest.mark.parametrize(
    "option",
    ["exec_command='run A=1' ticket=7", "exec_command=ls exec_service=app", "ticket=7 exec_command=ls", '{"exec_command": "a b=c"}'],
)
def test_a_complete_command_passes(option):
    assert check_quotes_of_command([option], ["exec_service", "exec_command"]) is None


@pytest.mark.parametrize(
    ("template", "used"),
    [
        ("{% for node in groups['swarm'] %}{{ node }} {% endfor %}", set()),
        ("{% for host in groups['swarm'] %}{{ hostvars[host].ansible_host }} {% endfor %}", set()),
        ("{% set node = 1 %}{{ node }} {{ dict(host=1) }} {# check #}", set()),
        ("{{ node | ansible.utils.ipaddr is ansible.builtin.version(host) }}", {"node", "host"}),
        ("{{ hostvars.m1.node }}", {"node"}),
        ("{{.Node.Hostname}} node", set()),
    ],
)
def test_only_a_variable_that_a_template_reads_counts_as_used(template, used):
    assert referenced_names(template) & {"node", "host", "check"} == used


def test_a_common_word_in_a_file_is_certain_only_beside_a_variable_of_the_playbook():
    assert [mistyped.certain for mistyped in mistakes("restore_volume snapshot=1", "all.yml")] == [False]
    assert [mistyped.certain for mistyped in mistakes("restore_volume snapshot=1 restore_volume_backup=db", "restore.yml")] == [True]
    assert mistakes("reboot removal_node=w1", "all.yml") == []


def test_only_the_variables_of_a_template_count_as_used():
    value = {"a": ["snapshot {{ tag | default('test') }} {{ x.node }}", "{{ lookup('vars', 'drill') }}"], "when": "force"}
    assert referenced_names(value) & {"snapshot", "tag", "test", "node", "drill", "force"} == {"tag", "drill", "force"}


@pytest.mark.parametrize("value", ["", [], None, "w9", "w1,w9", "w*"])
def test_a_node_that_does_not_exist_never_means_all(value):
    with pytest.raises(SwarmError, match="is not a host of the swarm"):
        chosen_hosts("reboot_node", value, HOSTS)


@pytest.mark.parametrize("path", sorted(SPECS.parent.glob("*.yml")), ids=lambda path: path.stem)
def test_each_playbook_checks_its_extra_variables(path):
    first = next(play for play in yaml.load(path.read_text(), yaml.CSafeLoader) if play["hosts"] != "localhost")
    assert path.stem in PLAYBOOKS and f"playbook='{path.stem}'" in first["hosts"]
    assert describe_command(path.stem, [], Scope()).own

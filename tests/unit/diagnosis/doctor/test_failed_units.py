# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If a unit has failed, the last error of its last start is the cause."""

import json
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.last_start import last_error
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_host import read_units
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.zones import Zones
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.failed_units import unit_notes
from fakes.evidence import recorded

from .findings import diagnose

CONFLICT = "failed to start daemon: Error initializing network controller: ZONE_CONFLICT: 'docker0' already bound to 'trusted'"
NOISE = 'time="2027-01-02T10:00:00Z" level=error msg="agent: session failed" error="context canceled"'
PANIC = (
    "panic: invalid freelist page",
    "go.etcd.io/bbolt.Open({0x3623a62252f0, 0x29}, 0x1a4)",
    "github.com/moby/moby/v2/daemon/libnetwork/internal/kvstore/boltdb.New({0x3623a62252f0, 0x29})",
    "github.com/moby/moby/v2/daemon.NewDaemon({0x37c1670})",
)
EXITED = "Main process exited, code=exited, status=1/FAILURE"


def start(name, *lines, result="exit-code", notice=EXITED):
    """Return the journal of one start. Without a `result`, it has not failed."""
    entries = [{"_SYSTEMD_INVOCATION_ID": name, "MESSAGE": line} for line in lines]
    of_systemd = {"INVOCATION_ID": name, "UNIT": "docker.service", "PRIORITY": "4"}
    if result:
        entries.append({**of_systemd, "EXIT_CODE": "exited", "MESSAGE": f"docker.service: {notice}"})
        entries.append({**of_systemd, "UNIT_RESULT": result, "MESSAGE": f"docker.service: Failed with result '{result}'."})
    return entries


@pytest.mark.parametrize(
    ("journal", "error"),
    [
        (start("a", NOISE, result="") + start("b", NOISE, CONFLICT), CONFLICT),
        (start("a", "no space left on device") + start("b", CONFLICT), CONFLICT),
        (start("a", CONFLICT) + start("b", NOISE, result=""), CONFLICT),
        (start("a", CONFLICT) + start("b"), EXITED),
        (start("a", NOISE, result="oom-kill", notice="Killed by the OOM killer."), "Killed by the OOM killer"),
        (start("a", "panic: page 3 already freed", "goroutine 1 [running]:", "\t/src/panic.go:176 +0x3"), "panic: page 3 already freed"),
        (start("a", *PANIC), "panic: invalid freelist page (in moby/v2/daemon/libnetwork/internal/kvstore/boltdb)"),
        (start("a", "nftables.conf:3: Error: syntax error", "tcp dprt 22 accept", "^^^^"), "nftables.conf:3: Error: syntax error"),
        (start("a", "cannot use token=hunter2", [255]), "cannot use token=(hidden)"),
        ([], ""),
    ],
    ids=[
        "after a stop",
        "after another failure",
        "during a retry",
        "silent",
        "killed",
        "panic",
        "stack",
        "quoted line",
        "secret",
        "no journal",
    ],
)
def test_the_error_is_that_of_the_last_start(journal, error):
    assert last_error(journal) == error


def test_another_unit_is_named_only_if_it_has_failed():
    unit = "Id={}.service\nLoadState=loaded\nActiveState={}\nSubState=dead\n"
    outputs = {
        "systemctl": "\n".join([unit.format("ufw", "inactive"), unit.format("nftables", "failed")]),
        "journalctl": "\n".join(map(json.dumps, start("a", "Error: syntax error"))),
    }
    hosts = recorded()
    hosts["node2"]["units"].update(read_units(SimpleNamespace(output=lambda command: outputs[command.argv[0]])))
    (note,) = unit_notes(read_cluster(hosts))
    assert (note.host, note.subject) == ("node2", "nftables")
    assert "it has failed: Error: syntax error" in note.text


def without_engine(name, **unit):
    hosts = recorded()
    hosts[name].update(engine={"error": "No Engine answers"}, networks={}, containers=[], addresses=None, pings=[], reach={}, swarm=None)
    hosts[name]["membership"].update(state="unknown", live_manager=False)
    hosts[name]["units"]["docker"].update(active="failed", state="failed", **unit)
    return hosts


def test_a_zone_conflict_on_the_only_manager_is_one_finding_with_all_commands():
    zones = Zones({"docker0": "trusted"}, {"docker0": "trusted"}, is_running=True)
    (found,) = diagnose(without_engine("node1", error=CONFLICT, zone_commands=zones.commands()))
    assert (found.id, found.cause, found.repair) == ("F102", f"docker has failed: {CONFLICT}", None)
    assert [step.line for step in found.steps] == [
        "firewall-cmd --permanent --zone=trusted --remove-interface=docker0",
        "firewall-cmd --zone=docker --change-interface=docker0",
        "systemctl reset-failed docker",
        "systemctl start docker",
    ]


@pytest.mark.parametrize(
    ("error", "identity", "fix"),
    [
        ("could not find local IP address: connect: network is unreachable", "F12", "Start the interface with 10.97.0.12"),
        ("mkdir /var/lib/docker/tmp: no space left on device", "F104", "Free space"),
        ("an error that is new", "F102", "Correct what this error names"),
    ],
)
def test_any_error_is_the_cause_and_a_known_one_has_its_fix(error, identity, fix):
    (found,) = diagnose(without_engine("node3", error=error))
    assert (found.id, found.cause) == (identity, f"docker has failed: {error}")
    assert found.fix.startswith(fix)


@pytest.mark.parametrize("docker_runs", [True, False])
def test_the_error_of_containerd_comes_before_that_of_docker(docker_runs):
    hosts = recorded() if docker_runs else without_engine("node3", error="failed to dial containerd")
    hosts["node3"]["units"]["containerd"].update(active="activating", state="auto-restart", error="failed to load TOML")
    assert [found.cause for found in diagnose(hosts)] == ["containerd has failed: failed to load TOML"]


def test_the_only_manager_with_a_damaged_raft_log_needs_restore():
    hosts = recorded()
    hosts["node1"].update(networks={}, containers=[], pings=[], reach={}, swarm=None)
    hosts["node1"]["membership"].update(state="error", live_manager=False, error="can't initialize raft node: irreparable WAL error")
    (found,) = diagnose(hosts)
    assert "restore with `-e restore_node=node1 -e restore_replace=node1 -e restore_archive=" in found.fix
    assert "recover" not in found.fix


def not_loaded(state, active="inactive", drop_ins=()):
    unit = f"Id=docker.service\nLoadState={state}\nActiveState={active}\nSubState=dead\nDropInPaths={' '.join(map(str, drop_ins))}\n"
    error = {"UNIT": "docker.service", "PRIORITY": "3", "MESSAGE": "docker.service: Service has more than one ExecStart= setting."}
    outputs = {"systemctl": unit, "journalctl": json.dumps(error)}
    host = SimpleNamespace(output=lambda command: outputs[command.argv[0]], read=lambda file: Path(file).read_text())
    hosts = recorded() if active == "active" else without_engine("node3")
    hosts["node3"]["units"].update(read_units(host))
    (found,) = diagnose(hosts)
    return found


@pytest.mark.parametrize("active", ["inactive", "active"])
def test_a_unit_with_a_bad_setting_is_corrected_in_its_file(tmp_path, active):
    right, wrong = tmp_path / "right.conf", tmp_path / "wrong.conf"
    right.write_text("[Service]\nExecStart=\nExecStart=dockerd\n")
    wrong.write_text("[Service]\nExecStart=dockerd\n")
    found = not_loaded("bad-setting", active, [right, wrong])
    assert found.cause == "systemd refuses to start docker: Service has more than one ExecStart= setting"
    edit, *others = (step.line for step in found.steps)
    subprocess.run(["sh", "-c", edit], check=True)
    assert wrong.read_text() == right.read_text()
    assert others == ["systemctl daemon-reload", "systemctl start docker"]


def test_only_the_user_unmasks_a_unit():
    found = not_loaded("masked")
    assert (found.steps[0].line, found.repair) == ("systemctl unmask docker.service", None)


@pytest.mark.parametrize(
    "error",
    [
        "cannot create network 1a (docker0): conflicts with network 2b (docker0): networks have same bridge name",
        last_error(start("a", *PANIC)),
    ],
)
def test_only_the_user_puts_a_damaged_store_of_networks_aside(error):
    (found,) = diagnose(without_engine("node3", error=error, network_store="/srv/kv.db"))
    assert (found.steps[0].line, found.repair) == ("mv --backup=numbered /srv/kv.db /srv/kv.db.old", None)
    assert "lacks its own bridge and macvlan networks" in found.fix
    (other,) = diagnose(without_engine("node3", error=CONFLICT, network_store="/srv/kv.db"))
    assert other.steps[0].line == "systemctl reset-failed docker"

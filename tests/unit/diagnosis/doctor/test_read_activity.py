# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host reads about its running tasks."""

import base64
import socket
import time
from contextlib import ExitStack
from pathlib import Path
from typing import Any
from unittest.mock import MagicMock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.socket_load import used_source_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_network_state, read_task_mounts
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.journal import failed_lookups
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_attempts import failed_names
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_cgroups import CgroupWatch
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_mounts import FileSystems, Mount
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_tasks import read_troubled
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.references import references
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity import dns
from fakes.evidence import RECORDED


def test_a_mount_that_hangs_does_not_stop_the_reading(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    program = tmp_path / "stat"
    program.write_text('#!/bin/sh\ncase $4 in /hangs) exec /bin/sleep 60;; /stale) echo "stat: $4: Stale file handle" >&2;; esac\n')
    program.chmod(0o755)
    monkeypatch.setattr(read_task_mounts, "SEARCH_PATH", str(tmp_path))
    questions = read_task_mounts.Questions()
    questions.ask("0:1", "/works")
    questions.ask("0:2", "/stale")
    assert (questions.failure("0:1"), questions.failure("0:2")) == ("", "Stale file handle")
    monkeypatch.setattr(read_task_mounts, "ANSWER_SECONDS", 0.2)
    began = time.monotonic()
    questions.ask("0:3", "/hangs")
    assert questions.failure("0:3") == "no answer in 0.2 s"
    assert time.monotonic() - began < 30


@pytest.mark.parametrize(
    ("answer", "lacks"),
    [("0 262144 4096", "space"), ("9000 262144 4096", ""), ("0 0 512", ""), ("", "")],
    ids=["full", "room", "object storage without a size", "no answer"],
)
def test_a_share_reports_that_it_is_full(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, answer: str, lacks: str) -> None:
    program = tmp_path / "stat"
    program.write_text(f"#!/bin/sh\necho {answer}\n")
    program.chmod(0o755)
    monkeypatch.setattr(read_task_mounts, "SEARCH_PATH", str(tmp_path))
    monkeypatch.setattr(read_task_mounts, "read_mounts", lambda _pid: [Mount("0:99", "/", "/data", "nfs4", ("rw",))])
    container = {"State": {"Pid": 0}, "HostConfig": {}, "Mounts": [{"Destination": "/data", "RW": True}]}
    (mount,) = read_task_mounts.MountWatch(container, read_task_mounts.Questions()).mounts([], [])
    assert (mount.failure, mount.lacks) == ("", lacks)


def test_the_real_program_stat_answers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_task_mounts, "is_full", lambda _available, _total, block_size: block_size > 0)
    questions = read_task_mounts.Questions()
    questions.ask("0:1", str(tmp_path))
    assert (questions.failure("0:1"), questions.full) == ("", {"0:1"})


def test_a_local_disk_below_a_share_can_hang() -> None:
    systems = FileSystems()
    systems._types = {"/": "ext4", "/mnt/nas": "nfs4", "/mnt/nas/cache": "tmpfs"}
    assert systems.can_hang("/mnt/nas/cache")
    assert not systems.can_hang("/mnt/nas2")


def test_only_what_a_cgroup_counts_during_the_watch_is_its_usage(tmp_path: Path) -> None:
    (tmp_path / "cpu.max").write_text("5000 100000\n")
    (tmp_path / "pids.max").write_text("max\n")
    (tmp_path / "memory.events").write_text("oom_kill 2\n")
    (tmp_path / "cpu.stat").write_text("throttled_usec 9000000\n")
    watch = CgroupWatch(tmp_path)
    (tmp_path / "cpu.stat").write_text("throttled_usec 9500000\n")
    usage = watch.usage()
    assert (usage.cpu_limit, usage.throttled_seconds, usage.pids_limit) == (0.05, 0.5, 0)
    assert (usage.oom_kills, usage.oom_kills_ever) == (0, 2)


def response(name: str, answers: int = 0) -> bytes:
    return dns.HEADER.pack(1, dns.RESPONSE, 1, answers, 0, 0) + dns.query(1, name)[dns.HEADER.size :]


def test_a_name_fails_only_if_no_search_domain_resolves_it() -> None:
    responses = [response("API"), response("api.example.org"), response("mail"), response("mail.example.org", 1)]
    damaged = [response("{{ name }}"), response("short")[:15], b""]
    assert failed_names([*responses, *damaged], ["example.org"]) == ["api"]


def test_the_journal_has_the_names_that_dockerd_has_forwarded_in_vain() -> None:
    line = r'{} node1 dockerd[150]: level=error msg="[resolver] failed to query external DNS server" error="{}" question=";{}.\tIN\t A"'
    lines = [line.format(1.5, "refused", "api"), line.format(2.5, "refused", "api"), line.format(3.5, "dns: no secrets defined", "db")]
    assert failed_lookups(lines) == {"api": 2.5}


@pytest.mark.parametrize(
    ("container", "expected"),
    [
        ({"Env": ["URL=postgres://api:1234@db:5432/shop"]}, {"db": [5432]}),
        ({"Env": ["DB_HOST=db", "PEERS=api:81,api:82"]}, {"db": [], "api": [81, 82]}),
        ({"Args": ["--join", "tasks.db"]}, {"db": []}),
        ({"Configs": [{"ConfigID": "nginx"}]}, {"api": [8080]}),
        ({"Env": ["PASSWORD=db", "URL=https://api.example.org/db", "IMAGE=library/db:16", "HOST=other"]}, {}),
        ({"Env": ["DB_HOST=db"], "Hosts": ["192.0.2.1 db"]}, {}),
    ],
)
def test_only_services_in_the_place_of_a_host_are_references(container: dict[str, Any], expected: dict[str, list[int]]) -> None:
    configs = {"nginx": base64.b64encode(b"# server db:80;\nproxy_pass http://api:8080;").decode()}
    assert references({"TaskTemplate": {"ContainerSpec": container}}, configs, {"api", "db"}) == expected


def test_the_source_ports_to_one_server_are_counted() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, ExitStack() as clients:
        for _number in range(5):
            clients.enter_context(socket.create_connection(server.getsockname()))
        name = f"127.0.0.1:{server.getsockname()[1]}"
        assert name in used_source_ports(range(65536), at_least=5)
        assert name not in used_source_ports(range(65536), at_least=6)
        assert name not in used_source_ports(range(10), at_least=5)


def test_the_rules_of_engine_29_for_single_containers_are_not_compared() -> None:
    foreign = "-A PREROUTING -d 172.18.0.3/32 -j DROP"
    local_port = "-A PREROUTING -d 127.0.0.1/32 ! -i lo -p tcp -m tcp --dport 8090 -j DROP"
    host = MagicMock()
    host.output.return_value = (RECORDED / "engine-29.7/node2.iptables").read_text().replace("COMMIT", f"{foreign}\n{local_port}", 1)
    assert {rule.partition(" -t raw ")[2] for rule in read_network_state._iptables(host)} == {"", foreign}


def test_a_locked_container_is_not_an_engine_that_hangs() -> None:
    listed = [{"Id": name, "Names": [name], "State": "created"} for name in ("one", "two")]
    engine = MagicMock()
    engine.get.side_effect = [listed, EngineUnreachable("timed out"), []]
    assert read_troubled(engine, 0.0) == {"one": {"state": "created"}, "two": {"state": "created"}}

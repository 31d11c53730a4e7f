# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a manager reports about services with local data, and a host about its volumes and folders."""

from types import SimpleNamespace

from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_info import read_bound_services, read_machine


def test_only_services_with_constraints_and_local_data_are_bound():
    def service(name, constraints, **mount):
        mounts = [{"Type": "volume", "Source": name, "Target": "/var/lib/mysql", **mount}]
        template = {"ContainerSpec": {"Image": "app", "Mounts": mounts}, "Placement": {"Constraints": constraints}}
        return {"ID": name, "Spec": {"Name": name, "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": template}}

    there = ["node.hostname == w1"]
    services = [service("db", there), service("up", there, Target="/up"), service("free", []), service("reader", there, ReadOnly=True)]
    ran = {"ServiceID": "up", "NodeID": "n1", "Status": {"Timestamp": "1970-01-01T00:01:00.5Z", "ContainerStatus": {"ContainerID": "c"}}}
    rejected = {**ran, "Status": {"Timestamp": "1970-01-01T00:02:00Z"}}
    bound = read_bound_services(SimpleNamespace(get=lambda path, *_query: {"/services": services, "/tasks": [ran, rejected]}[path]))
    assert bound[1]["last_runs"] == {"n1": 60}
    assert [(each["name"], each["sources"], each["databases"]) for each in bound] == [("db", ["db"], ["db"]), ("up", ["up"], [])]


def test_only_what_certainly_has_no_data_is_empty(tmp_path):
    for path in ("filled/base", "new disk/lost+found", "plain"):
        (tmp_path / path).mkdir(parents=True)
    (tmp_path / "file").write_text("x")
    volumes = [
        {"Name": "filled", "Driver": "local", "Mountpoint": f"{tmp_path}/filled"},
        {"Name": "plain", "Driver": "local", "Mountpoint": f"{tmp_path}/plain", "CreatedAt": "1970-01-01T01:00:50+01:00"},
        {"Name": "unmounted", "Driver": "local", "Mountpoint": f"{tmp_path}/plain", "Options": {"device": "/dev/sdb"}},
    ]
    engine = SimpleNamespace(get={"/volumes": {"Volumes": volumes}, "/info": {"Name": "w1"}}.get)
    empty = ["plain", "missing", f"{tmp_path}/new disk", f"{tmp_path}/missing"]
    others = ["filled", "unmounted", f"{tmp_path}/filled", f"{tmp_path}/file"]
    assert read_machine(engine, [*others, *empty]) == {"hostname": "w1", "empty": empty, "created": {"plain": 50}}

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties of all options in all option tables."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import OWNER_LABEL, STACK_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Row, differences, merged, parse, read, show, write
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.suspended_ports import SUSPENDED_PORTS_LABEL
from fakes.written import ROWS, TABLES, nested, options, sensible, written
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

TOGETHER = [{"healthcheck.test", "healthcheck.disable"}]
"""Options that are one value in the Engine's JSON."""
EACH_ROW = pytest.mark.parametrize("row", [row for _name, row in ROWS], ids=[f"{name}.{row.option}" for name, row in ROWS])
EACH_TABLE = pytest.mark.parametrize("name", TABLES)
few = settings(max_examples=settings().max_examples // 4, suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large])

NAMED_RESOURCE = {"NamedResourceSpec": {"Kind": "gpu", "Value": "U1"}}
BASE: dict[str, dict[str, Any]] = {
    "swarm": {"ID": "s", "Version": {"Index": 1}, "Spec": {"Name": "default", "TaskDefaults": {"LogDriver": {"Name": "local"}}}},
    "node": {"ID": "n", "Version": {"Index": 1}, "Spec": {"Name": "kept", "Role": "worker"}, "Status": {"Addr": "10.0.0.11"}},
    "network": {"Id": "n", "Driver": "overlay", "Created": "2026", "Labels": {OWNER_LABEL: "true"}, "IPAM": {"Driver": "default"}},
    **{name: {"ID": "s", "Spec": {"Name": "key", "Labels": {OWNER_LABEL: "true"}, "Newer": 1}} for name in ("secret", "config")},
    "service": {
        "ID": "s",
        "Spec": {
            "Name": "web",
            "Labels": {OWNER_LABEL: "true"},
            "Mode": {"Replicated": {"Replicas": 3}},
            "TaskTemplate": {
                "ForceUpdate": 4,
                "ContainerSpec": {
                    "Mounts": [{"Type": "bind", "Source": "/srv", "Target": "/a", "Newer": 1}],
                    "Secrets": [{"SecretID": "x", "SecretName": "key", "File": {"Name": "key", "UID": "5"}}],
                    "Healthcheck": {"Test": ["NONE"], "Newer": 1},
                    "Newer": {"Field": 1},
                },
                "Networks": [{"Target": "front", "DriverOpts": {"a": "b"}}],
                "Placement": {"Newer": 1},
                "Resources": {"Limits": {"Newer": 5}, "Reservations": {"GenericResources": [NAMED_RESOURCE]}},
                "RestartPolicy": {"Condition": "any"},
                "Newer": 1,
            },
            "UpdateConfig": {"Parallelism": 2},
            "EndpointSpec": {"Mode": "vip", "Newer": 1},
            "Newer": 1,
        },
        "Endpoint": {"VirtualIPs": []},
    },
}


@EACH_ROW
@few
@given(data=st.data())
def test_a_value_is_the_same_after_showing_and_parsing(row: Row, data: st.DataObject) -> None:
    once = row.kind.parse(data.draw(written(row)))
    assert row.kind.parse(once) == once
    assert row.kind.same(once, once)
    again = row.kind.parse(row.kind.show(once))
    # An empty option of an entry is not shown. It is then unmanaged, and equal to any value.
    assert again == once or (row.kind.rows and row.kind.same(again, once))


@EACH_TABLE
@few
@given(data=st.data())
def test_a_value_is_the_same_after_writing_and_reading(name: str, data: st.DataObject) -> None:
    table = TABLES[name]
    values = sensible(parse(table, nested(data.draw(options(name))), name))
    found = read(table, write(table, values, BASE[name]))
    assert differences(table, values, found) == ()
    # An entry can have more options than requested, so only the comparison above applies to it.
    exact = [row.option for row in table if row.option in values and row.option != "subnets" and not row.kind.rows]
    assert {option: found[option] for option in exact} == {option: values[option] for option in exact}


@EACH_TABLE
@few
@given(data=st.data())
def test_a_change_of_one_option_keeps_all_others(name: str, data: st.DataObject) -> None:
    table = TABLES[name]
    full = sensible(parse(table, nested(data.draw(options(name, complete=True))), name))
    document = write(table, full, BASE[name])
    before = read(table, document)
    # These options depend on each other, and are only set when a network is created.
    together = ("driver", "encrypted", "config_only")
    row = data.draw(st.sampled_from([row for row in table if row.option in full and row.option not in together]))
    value = {row.option: row.kind.parse(data.draw(written(row)))}
    after = read(table, write(table, value, document))
    changed = {option for option in after if after[option] != before[option]}
    allowed = {row.option} | next((together for together in TOGETHER if row.option in together), set())
    if "mode" in changed:
        # these options depend on the mode
        allowed |= {each for each in after if each.startswith(("replicas", "total", "max_concurrent", "update_config", "rollback_config"))}
    if row.option == "credential_spec" and "configs" in changed:
        # its config joins the list, which is then sorted as `docker stack deploy` sorts it
        assert after["configs"] == tuple(sorted(before["configs"], key=lambda entry: entry["source"]))
        allowed.add("configs")
    assert changed <= allowed
    assert _foreign(name, write(table, value, document)) == _foreign(name, BASE[name])


@EACH_TABLE
@few
@given(data=st.data())
def test_to_write_the_current_value_changes_nothing(name: str, data: st.DataObject) -> None:
    table = TABLES[name]
    values = sensible(parse(table, nested(data.draw(options(name))), name))
    document = write(table, values, BASE[name])
    found = read(table, document)
    row = data.draw(st.sampled_from([row for row in table if found[row.option] is not None]))
    assert read(table, write(table, {row.option: found[row.option]}, document)) == found


@EACH_TABLE
@few
@given(data=st.data())
def test_write_does_not_modify_its_input(name: str, data: st.DataObject) -> None:
    table = TABLES[name]
    document = write(table, {}, BASE[name])
    write(table, parse(table, nested(data.draw(options(name))), name), document)
    assert document == BASE[name]


@EACH_TABLE
@few
@given(data=st.data())
def test_an_unmanaged_option_is_never_a_difference(name: str, data: st.DataObject) -> None:
    table = TABLES[name]
    found = read(table, BASE[name])
    requested = parse(table, nested(data.draw(options(name))), name)
    changes = differences(table, requested, found)
    assert {change.option for change in changes} <= set(requested)
    assert (changes == ()) == all(row.kind.same(requested[row.option], found[row.option]) for row in table if row.option in requested)
    after = merged(table, requested, found)
    assert differences(table, requested, after) == ()
    assert {option: after[option] for option in after if option not in requested} == {
        option: found[option] for option in found if option not in requested
    }


@EACH_TABLE
@few
@given(data=st.data())
def test_a_shown_object_is_valid_as_a_request(name: str, data: st.DataObject) -> None:
    table = TABLES[name]
    found = read(table, write(table, sensible(parse(table, nested(data.draw(options(name))), name)), BASE[name]))
    assert differences(table, parse(table, show(table, found), name), found) == ()


def _foreign(name: str, document: dict[str, Any]) -> Any:
    """The values that no row of the table manages, and the label of the owner."""
    if name == "swarm":
        return document["Version"], document["Spec"]["TaskDefaults"], document["Spec"]["Name"]
    if name == "node":
        return document["Status"], document["Spec"]["Name"]
    if name == "network":
        return document["Id"], document["Created"], document["Labels"][OWNER_LABEL]
    spec = document["Spec"]
    if name in ("secret", "config"):
        return spec["Name"], spec["Labels"][OWNER_LABEL], spec["Newer"]
    template = spec["TaskTemplate"]
    container, resources = template["ContainerSpec"], template["Resources"]
    return (
        spec["Labels"][OWNER_LABEL],
        template["ForceUpdate"],
        NAMED_RESOURCE in resources["Reservations"]["GenericResources"],
        container["Healthcheck"]["Newer"],
        [each["Newer"] for each in (spec, spec["EndpointSpec"], template, template["Placement"], resources["Limits"], container)],
    )


def test_labels_of_a_stack_and_of_the_collection_are_kept() -> None:
    kept = {STACK_LABEL: "shop", OWNER_LABEL: "true", SUSPENDED_PORTS_LABEL: "{}"}
    document = {"Spec": {"Labels": {**kept, "old": "1"}}}
    current = read(SERVICE, document)
    assert current["labels"] == {STACK_LABEL: "shop", "old": "1"}
    requested = {"labels": {"new": "2"}}
    assert [str(each.option) for each in differences(SERVICE, requested, current)] == ["labels"]
    changed = write(SERVICE, requested, document)
    assert changed["Spec"]["Labels"] == {**kept, "new": "2"}
    assert differences(SERVICE, requested, read(SERVICE, changed)) == ()


@pytest.mark.parametrize(
    ("options", "config"),
    [
        # the Engine does not store a duration of 0, and uses 5 s then (moby convert updateConfigToGRPC, swarmkit updater)
        ({"monitor": "0s"}, {"Parallelism": 1, "MaxFailureRatio": 0}),
        # the ratio is a float32
        ({"max_failure_ratio": 1 / 3}, {"Parallelism": 1, "MaxFailureRatio": 0.33333334}),
    ],
)
def test_a_number_that_the_engine_rounds_is_not_a_difference(options: dict[str, Any], config: dict[str, Any]) -> None:
    requested = parse(SERVICE, {"update_config": options}, "web")
    assert differences(SERVICE, requested, read(SERVICE, {"Spec": {"Mode": {"Replicated": {}}, "UpdateConfig": config}})) == ()


@pytest.mark.parametrize(
    ("requested", "found", "same"),
    [
        ("nginx", "nginx:latest@sha256:1", True),
        ("docker.io/library/nginx:1.27", "nginx:1.27@sha256:1", True),
        ("library/nginx", "nginx", True),
        ("docker.io/shop/web:2", "shop/web:2", True),
        ("nginx:1.27@sha256:1", "nginx:1.27@sha256:2", False),
        ("nginx:1.27@sha256:1", "nginx:1.27", False),
        ("nginx", "nginx:1.27@sha256:1", False),
        ("localhost:5000/web", "web:latest", False),
        ("localhost:5000/web", "localhost:5000/web:latest@sha256:1", True),
        ("registry.example.org/library/nginx", "nginx", False),
    ],
)
def test_all_notations_of_an_image_are_equal(requested: str, found: str, same: bool) -> None:
    document = {"Spec": {"Mode": {"Replicated": {}}, "TaskTemplate": {"ContainerSpec": {"Image": found}}}}
    assert (differences(SERVICE, parse(SERVICE, {"image": requested}, "web"), read(SERVICE, document)) == ()) is same


def test_init_false_differs_from_an_unset_init() -> None:
    """If it is unset, `init` in daemon.json applies."""
    silent: dict[str, Any] = {"Spec": {"Mode": {"Replicated": {}}, "TaskTemplate": {"ContainerSpec": {}}}}
    requested = parse(SERVICE, {"init": False}, "web")
    (change,) = differences(SERVICE, requested, read(SERVICE, silent))
    assert (change.requested, change.found) == (False, None)
    assert differences(SERVICE, requested, read(SERVICE, write(SERVICE, requested, silent))) == ()

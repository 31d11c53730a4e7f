# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the site as text."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import Change, SitePlan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import WIDTH, render, summary

HOSTS = ("node1", "node2", "node3")
SWARM = frozenset(("networks",))
CHANGES = (
    Change("engine", ("node2",), "restart", "restart Docker: ipv6", "its tasks move to other nodes"),
    Change(
        "host",
        HOSTS,
        "load",
        "load the kernel modules ip_vs and esp4",
        call="modprobe --all ip_vs esp4",
        topics=(("create", "prepare the kernel"),),
    ),
    Change("host", HOSTS[:2], "set", "set net.ipv4.ip_forward=1", topics=(("create", "prepare the kernel"),)),
    Change("networks", ("swarm",), "create", "create overlay network back", call="POST /networks/create"),
    Change("networks", ("swarm",), "remove", "remove network old"),
)


def text(plan: SitePlan, details: bool = False) -> str:
    return "\n".join(line for line, _color in render(plan, details))


def test_each_change_has_a_sign_its_hosts_and_its_impact() -> None:
    assert text(SitePlan(CHANGES, (), (), 3)) == (
        "engine\n"
        "  ~  node2        restart Docker: ipv6 (its tasks move to other nodes)\n"
        "host\n"
        "  +  all 3 hosts  prepare the kernel\n"
        "networks\n"
        "  +  swarm        create overlay network back\n"
        "  -  swarm        remove network old\n"
        "\n"
        "Plan for 3 hosts: 2 to create, 1 to change, 1 to remove. Add -v for details."
    )


def test_the_details_have_each_step_with_its_call() -> None:
    shown = text(SitePlan(CHANGES, (), (), 3), details=True)
    assert [each for change in CHANGES for each in (change.description, change.call) if each not in shown] == []
    assert "prepare the kernel" not in shown and "Add -v" not in shown


def test_a_single_step_of_a_topic_is_shown_as_it_is() -> None:
    assert "  ~  node1, node2  set net.ipv4.ip_forward=1" in text(SitePlan(CHANGES[2:3], (), (), 3))


def test_the_color_follows_the_sign() -> None:
    colors = {line.split()[0]: color for line, color in render(SitePlan(CHANGES, (), (), 3)) if color}
    assert colors == {"~": "yellow", "+": "green", "-": "red"}


def test_warnings_and_problems_follow_the_table() -> None:
    shown = text(SitePlan(CHANGES[3:4], ("networks[1] (front): no subnet is free.",), ("node1: the clock is wrong.",), 3))
    assert shown.splitlines()[2:] == [
        "",
        "Warnings",
        "  - node1: the clock is wrong.",
        "",
        "Problems",
        "  - networks[1] (front): no subnet is free.",
        "",
        "1 problem. Nothing was changed.",
    ]


@pytest.mark.parametrize(
    ("plan", "line"),
    [
        (SitePlan((), (), (), 3, SWARM), "Nothing to do: 3 hosts and the swarm are as defined in the inventory."),
        (SitePlan((), (), (), 1), "Nothing to do: 1 host is as defined in the inventory."),
        (SitePlan(CHANGES[:1], (), (), 1), "Plan for 1 host: 0 to create, 1 to change, 0 to remove."),
        (SitePlan((), ("a", "b"), (), 1), "2 problems. Nothing was changed."),
    ],
)
def test_the_last_line_is_the_summary(plan: SitePlan, line: str) -> None:
    assert (summary(plan), render(plan)[-1]) == (line, (line, ""))


def test_a_converged_site_is_one_line() -> None:
    assert len(render(SitePlan((), (), (), 3))) == 1


def test_the_plan_fits_into_100_columns() -> None:
    names = tuple(f"node{number}.rack-{number % 7}.example.com" for number in range(20))
    long = "update service web: " + ", ".join(f"label{number} from 'a' to 'b'" for number in range(40))
    plan = SitePlan(
        (
            Change("host", names[:19], "load", long, "its tasks move to other nodes"),
            Change("host", names[:3], "load", long),
            Change("host", names[:1], "load", long),
            Change("services", ("swarm",), "update", long),
        ),
        (long,),
        (long,),
        20,
    )
    lines = text(plan).splitlines()
    assert max(map(len, lines)) <= WIDTH == 100
    # long names are in the wide column, and not broken
    assert "19 hosts" in lines[1] and f"on {names[0]}" in " ".join(text(plan).split())
    assert "node9.rack-2.example.com and 9 more" in " ".join(text(plan).split())


def test_a_command_that_is_longer_than_a_line_is_not_broken() -> None:
    image = "registry.example.com/shop/web-frontend@sha256:" + "0123456789abcdef" * 4
    plan = SitePlan((Change("services", ("swarm",), "create", f"create service web: {image}"),), (f"No such image: {image}",), (), 1)
    assert text(plan).count(image) == 2

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who may use a network."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.access_rules import labeled_user, network_rules, refused
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role import access
from fakes.site import run_of

PAY = {"name": "pay", "allowed_teams": ["bank"], "allowed_stacks": ["shop"]}


def problems(phase, host="m1", **variables):
    return BY_NAME[phase].options.problems(run_of({"m1": {}, "w1": {}}, host, {"swarm_networks": [PAY, {"name": "open"}], **variables}))


@pytest.mark.parametrize(
    ("entry", "reason"),
    [
        ({"team": "bank"}, ""),
        ({"stack": "shop"}, ""),
        ({"stack": "ledger"}, ""),
        ({"state": "absent"}, ""),
        ({"networks": ["open"]}, ""),
        ({}, "and no team is set. Set `team` to one in `allowed_teams` of the network, or use another network."),
        ({"team": "ads"}, "not team ads. Add ads to `allowed_teams` of the network, or use another network."),
    ],
)
def test_services(entry, reason):
    found = problems(
        "services",
        swarm_services=[{"name": "web", "networks": ["open", "pay"], **entry}],
        swarm_stacks=[{"name": "ledger", "team": "bank", "state": "absent"}],
    )
    assert found == ([f"services[0] (web): network pay allows only team bank, stack shop, {reason}"] if reason else [])


@pytest.mark.parametrize("network", ["{external: true, name: pay}", "{name: pay}"])
@pytest.mark.parametrize(("stack", "allowed"), [({"name": "shop"}, True), ({"name": "x", "team": "bank"}, True), ({"name": "x"}, False)])
def test_stacks(tmp_path, network, stack, allowed):
    (tmp_path / "compose.yml").write_text(f'services: {{web: {{image: "web:1", networks: [n]}}}}\nnetworks: {{n: {network}}}')
    found = problems("stacks", swarm_stacks=[{**stack, "files": [str(tmp_path / "compose.yml")]}])
    assert [each.partition(": network pay")[0] for each in found] == ([] if allowed else ["stacks[0] (x): service x_web"])


@pytest.mark.parametrize(("team", "count"), [("bank", 0), ("ads", 2)])
def test_attachments_to_networks_of_the_swarm_and_of_the_host(team, count):
    entries = [{"container": "db", "network": network, "team": team} for network in ("pay", "local", "open")]
    local = [{"name": "local", "allowed_teams": ["bank"]}]
    assert len(problems("attachments", "w1", swarm_attachments=entries, swarm_local_networks=local)) == count


def test_an_empty_list_allows_nothing_and_no_list_everything():
    rules = network_rules([{"name": "closed", "allowed_teams": []}, {"name": "open", "allowed_teams": None}])
    ((_user, network, problem),) = refused(rules, [labeled_user("service web", ["closed", "open"], {"io.meshwork.swarm.team": "a"})])
    assert (network, problem.reason) == ("closed", "network closed allows no team and no stack, not team a")


def test_an_attached_container_has_the_team_of_its_entry_only_on_that_network():
    user, entries = labeled_user("container db", ["pay", "other"], {}), [{"container": "db", "network": "pay", "team": "bank"}]
    assert [access.with_attachment_team(user, "db", network, entries).team for network in user.networks] == ["bank", ""]

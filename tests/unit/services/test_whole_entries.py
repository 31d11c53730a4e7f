# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry with an image defines the whole service or container, and takes over an object without a loss."""

import copy
import re

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers import read
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec import container_owners
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import OwnPlay
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.containers_role.tasks import create_containers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options
from fakes.container_host import Host
from fakes.site import inventory_with, run_of, written_in

WEB = {"name": "web", "image": "shop:1"}
FULL = {**WEB, "publish": ["8081:8080"], "cap_add": ["NET_ADMIN"], "env": {"PASSWORD": "hunter2"}, "limits": {"memory": "64M"}}
BY_HAND = {"publish": [{"published_port": 7777, "target_port": 8080, "mode": "host"}], "mounts": ["/etc:/hostetc:ro"]}


class Swarm(Host):
    """Runs the entries of one kind as the inventory, a play or the task of a module does."""

    kind = "services"

    def run_entries(self, variables, check=False, **options):
        run = run_of({"m1": variables}, **options)
        entries = (services_options if self.kind == "services" else create_containers)(run)
        given = {name: entries[name] for name in (self.kind, "_attached") if name in entries}
        return self.run(self.kind, self.engine, given, check=check)

    def site(self, entry, check=False, **variables):
        return self.run_entries({f"swarm_{self.kind}": [entry], **variables}, check)

    def play(self, entry, inventory=()):
        variable = f"swarm_{self.kind}"
        return self.run_entries({variable: [entry]}, own_play=OwnPlay(self.kind), inventory=inventory_with(**{variable: list(inventory)}))

    def in_file(self, file, entry, check=False):
        variables = {f"swarm_{self.kind}": written_in(file, [entry])}
        return self.run_entries(variables, check, own_play=OwnPlay(self.kind), inventory=inventory_with())

    def task(self, entry):
        """This is also how the versions 1.x and the docker CLI leave an object."""
        result = self.site({**entry, "exact": False})
        assert not result["failed"], result["msg"]
        return result

    def converge(self, entry, **variables):
        planned, result = self.site(entry, check=True, **variables), self.site(entry, **variables)
        assert not result["failed"], result["msg"]
        assert planned["steps"] == result["steps"] and not self.site(entry, **variables)["changed"]
        return result

    def options(self):
        return self.task({"name": "web"})[self.kind][0]

    def document(self):
        return copy.deepcopy(self.engine.get("/services")[0])


@pytest.fixture
def swarm(run_module):
    return Swarm(run_module)


@pytest.fixture(params=["services", "containers"])
def either(request, swarm):
    swarm.kind = request.param
    return swarm


@pytest.fixture
def recording(either, monkeypatch, tmp_path):
    """The module runs as root on the host of its Engine, where it can record the owners of containers."""
    if either.kind == "containers":
        monkeypatch.setattr(container_owners, "OWNERS_FILE", str(tmp_path / "owners.json"))
        monkeypatch.setattr(read, "_taken_over", lambda _engine: read.read_taken_over())
    return either


def pasted(message):
    lines = re.findall("`([^`]+)`", message.partition("To keep the settings")[2].partition("to the entry")[0])
    return yaml.safe_load("\n".join(lines))


def test_a_deleted_line_is_removed(either):
    either.converge(FULL)
    either.converge(WEB)
    left = either.options()
    assert not {"publish", "cap_add", "env", "limits"} & set(left)


def test_what_was_added_by_hand_is_a_step_of_the_plan(swarm):
    swarm.converge(WEB)
    swarm.task({"name": "web", **BY_HAND})
    (step,) = swarm.site(WEB, check=True)["steps"]
    assert "7777" in step["description"] and "/hostetc" in step["description"]
    swarm.converge(WEB)
    assert not {"publish", "mounts"} & set(swarm.options())


def test_omitted_replicas_and_the_pin_stay(swarm):
    swarm.converge({**WEB, "replicas": 3, "pinned": True})
    constraints = swarm.options()["placement"]["constraints"]
    swarm.converge({**WEB, "image": "shop:2"})
    assert (swarm.options()["replicas"], swarm.options()["placement"]["constraints"]) == (3, constraints)


def test_an_entry_without_an_image_changes_what_it_names(either):
    either.converge(FULL)
    either.converge({"name": "web", "user": "33"})
    assert either.options()["publish"] and either.options()["user"] == "33"


@pytest.mark.parametrize("more", [{}, {"pinned": True, "mounts": ["data:/data"]}, {"mode": "replicated-job"}])
def test_a_service_that_agrees_is_taken_over_without_an_update(swarm, more):
    entry = {**WEB, "cap_add": ["NET_ADMIN"], **more}
    swarm.task({**entry, "image": "shop:0"})
    swarm.task(entry)
    before = swarm.document()
    assert [step["description"] for step in swarm.converge(entry)["steps"]] == ["take over service web without a change"]
    assert swarm.document() == before
    swarm.converge({**WEB, **more})
    assert "cap_add" not in swarm.options()


def test_the_takeover_is_about_one_service_and_not_about_its_name(swarm):
    swarm.task(WEB)
    swarm.converge(WEB)
    swarm.engine.do(Call("DELETE", f"/services/{swarm.document()['ID']}"))
    swarm.task(FULL)
    assert swarm.site(WEB)["failed"]


def test_a_takeover_with_a_loss_is_refused_and_its_lines_can_be_pasted(either):
    either.task({**FULL, "env": {}, "mounts": ["/etc:/hostetc:ro"], "networks": [{"name": "front", "aliases": ["www"]}]})
    before = either.options()
    entry = {**WEB, "networks": ["front"]}
    result = either.site(entry)
    assert result["failed"] and not result["changed"]
    assert set(pasted(result["msg"])) == {"publish", "cap_add", "limits", "mounts", "networks"}
    steps = either.converge({**entry, **pasted(result["msg"])})["steps"]
    assert not any(step["impact"] for step in steps) and either.options() == before


def test_a_takeover_is_refused_for_a_further_entry_of_a_list_and_shows_no_secret(either):
    either.task({**FULL, "publish": ["8081:8080", "7777:8080"]})
    message = either.site({**FULL, "env": {}})["msg"]
    assert set(pasted(message)) == {"publish", "env"} and "hunter2" not in message


def test_consent_is_needed_once(either):
    either.task(FULL)
    either.converge({**WEB, "cap_add": ["NET_ADMIN"], "exact": True})
    assert "publish" not in either.options()
    either.converge(WEB)
    assert "cap_add" not in either.options()


def test_a_takeover_can_change_and_add_options(either):
    either.task(FULL)
    either.converge({**FULL, "image": "shop:2", "publish": ["8081:9090"], "user": "33", "limits": {"memory": "32M"}})
    either.converge(WEB)
    assert "publish" not in either.options()


def test_the_short_entry_of_a_play_strips_nothing(either):
    either.converge(FULL)
    short = {**WEB, "image": "shop:2"}
    assert "8081" in either.play(short, inventory=[FULL])["msg"]
    assert not either.play({**FULL, "image": "shop:2"})["failed"] and either.play(short)["failed"]
    assert not either.play({**short, "image": "shop:3", "exact": False})["failed"]
    assert either.options()["publish"] and either.options()["image"] == "shop:3"
    assert not either.play(WEB, inventory=[WEB])["failed"] and "publish" not in either.options()


def test_an_entry_without_a_place_removes_nothing_until_it_says_so(either):
    assert not either.play(FULL)["failed"]
    assert "the entry without an owner would remove" in either.play(WEB)["msg"] and either.site(WEB)["failed"]
    assert not either.play({**WEB, "exact": True})["failed"] and "publish" not in either.options()


def test_an_entry_that_has_moved_to_the_inventory_is_protected(swarm):
    assert not swarm.play(FULL)["failed"]
    swarm.converge(FULL)
    assert swarm.play({**WEB, "image": "shop:2"}, inventory=[FULL])["failed"]
    swarm.converge(WEB)
    assert "publish" not in swarm.options()


@pytest.mark.parametrize(
    ("option", "old", "new"),
    [("publish", "7777:8080", "8080:8080"), ("mounts", "/etc:/hostetc:ro", "/srv:/www:ro"), ("networks", "front", "bridge")],
)
def test_another_entry_of_a_list_does_not_hide_a_loss(swarm, option, old, new):
    swarm.task({**WEB, option: [old]})
    assert set(pasted(swarm.site({**WEB, option: [new]})["msg"])) == {option}


def test_a_container_gets_the_defaults_of_its_image_and_of_docker_again(swarm):
    swarm.kind = "containers"
    options = {"command": ["sh"], "init": True, "restart": "always", "networks": ["front"], "limits": {"memory": "64M", "swap": "1M"}}
    swarm.converge(
        {**WEB, **options, "logging": {"driver": "local", "options": {"max-size": "1m"}}, "ulimits": [{"name": "nofile", "soft": 9}]}
    )
    swarm.converge({**WEB, "limits": {"memory": "64M"}})
    swarm.converge(WEB)
    reverted = swarm.options()
    swarm.converge({"name": "web", "state": "absent"})
    swarm.converge(WEB)
    assert reverted == swarm.options()


def test_a_container_keeps_the_networks_of_its_attachments(swarm):
    swarm.kind = "containers"
    attachments = [{"container": "web", "network": "front"}]
    swarm.converge(WEB, swarm_attachments=attachments)
    assert swarm.run("attachments", swarm.engine, {"attachments": attachments})["changed"]
    assert not swarm.site(WEB, swarm_attachments=attachments)["changed"]


def test_an_entry_takes_the_service_of_another_team_only_with_consent(swarm):
    swarm.converge({**WEB, "team": "blog"})
    assert "belongs to the team blog" in swarm.site({**WEB, "team": "shop"})["msg"]
    swarm.converge({**WEB, "team": "shop", "exact": True})


def test_the_step_for_a_new_service_shows_what_it_can_reach(swarm):
    swarm.run("secrets", swarm.engine, {"secrets": [{"name": "token", "content": "hunter2"}]})
    placement = {"constraints": ["node.role == manager"]}
    entry = {**WEB, "endpoint_mode": "dnsrr", "mounts": ["/etc:/hostetc:ro"], "secrets": ["token"], "placement": placement}
    assert [step["description"] for step in swarm.converge(entry)["steps"]] == [
        "create service web: shop:1, 1 replica, endpoint mode dnsrr, mounts /etc:/hostetc:ro, "
        "secrets token, constraints node.role == manager"
    ]


def test_an_entry_that_only_adds_needs_no_consent(swarm):
    swarm.task({**WEB, "publish": ["8081:8080"]})
    swarm.converge({**WEB, "publish": ["8081:8080", "8082:8080"], "mounts": ["/srv/www:/www:ro"], "networks": ["front"]})


BLOG, SITE = "roles/blog/meta/main.yml", "site.yml"


def descriptions(result):
    assert not result["failed"], result["msg"]
    return [step["description"] for step in result["steps"]]


@pytest.mark.parametrize("file", [BLOG, SITE, "vars/services.yml", "group_vars/swarm.yml"])
def test_the_owner_deletes_a_line_unasked(either, file):
    assert descriptions(either.in_file(file, FULL))
    assert descriptions(either.in_file(file, WEB)) and not descriptions(either.in_file(file, WEB))
    assert not {"publish", "cap_add", "env", "limits"} & set(either.options())


def test_the_refusal_names_both_owners_and_only_what_would_go(either):
    full = {**WEB, "env": {"DEBUG": "hunter2", "TZ": "UTC"}, "publish": ["8081:8080", "7777:8080"], "user": "33"}
    assert descriptions(either.in_file(BLOG, full))
    message = either.in_file(SITE, {**full, "env": {"TZ": "CET"}, "publish": ["8081:9090"], "user": "34"})["msg"]
    assert "The entry in the role blog owns" in message and "the entry in the file site.yml would remove" in message
    assert "env (DEBUG removed)" in message and "7777" in message
    assert not [kept for kept in ("TZ", "8081", "user", "hunter2") if kept in message]


def test_a_moved_entry_gets_its_object_without_an_update_as_often_as_it_moves(recording):
    assert descriptions(recording.in_file(BLOG, FULL))
    before = recording.options()
    for file, former in ((SITE, BLOG), (BLOG, SITE), (SITE, BLOG)):
        planned = descriptions(recording.in_file(file, FULL, check=True))
        assert planned == descriptions(recording.in_file(file, FULL)) == [f"take over {recording.kind[:-1]} web without a change"]
        assert not descriptions(recording.in_file(file, FULL)) and recording.in_file(former, WEB)["failed"]
    assert recording.options() == before
    assert descriptions(recording.in_file(SITE, WEB)) and "publish" not in recording.options()


def test_an_object_without_an_owner_gets_one_in_a_run_that_removes_nothing(recording):
    recording.task(FULL)
    assert "has no owner yet" in recording.in_file(BLOG, WEB)["msg"]
    assert descriptions(recording.in_file(BLOG, FULL)) == [f"take over {recording.kind[:-1]} web without a change"]
    assert descriptions(recording.in_file(BLOG, WEB)) and "publish" not in recording.options()


def test_an_update_ends_an_earlier_takeover(recording):
    newer = {**FULL, "image": "shop:2"}
    for file, entry in ((BLOG, FULL), (SITE, FULL), (BLOG, newer)):
        assert descriptions(recording.in_file(file, entry))
    assert not descriptions(recording.in_file(BLOG, newer))
    assert "role blog owns" in recording.in_file(SITE, WEB)["msg"]


def test_an_entry_without_an_owner_leaves_the_object_with_its_owner(recording):
    for file in (BLOG, SITE):
        assert descriptions(recording.in_file(file, FULL))
    assert descriptions(recording.play({**FULL, "image": "shop:2"}))
    assert descriptions(recording.in_file(SITE, WEB)) and "publish" not in recording.options()

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook service deploys a tag that has moved, and site does not ask for it."""

import pytest

from plays.scenarios import TREE, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
APP = {"swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}, "swarm_services": [{"name": "web", "image": "web:latest"}]}


def push_the_tag_again(stage: Stage) -> list[tuple[str, bool]]:
    """Return the image of the service after each run, and whether the run has asked the registry."""
    seen = []
    with stage.hosts(workers=()) as hosts:
        engine = hosts["node1"].engine
        for build, playbook, *arguments in (("one", "site"), ("two", "site"), ("two", "service", "-e", "service=web")):
            engine.distribution.builds["web:latest"] = build
            engine.distribution.asked.clear()
            stage.prepare(playbook, APP, *arguments)
            (web,) = engine.get("/services")
            seen.append((web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"], bool(engine.distribution.asked)))
    return seen


def test_only_a_deploy_follows_a_moved_tag() -> None:
    (built, _asked), (kept, site_has_asked), (deployed, _asked) = play_scenario(TREE, push_the_tag_again)
    assert built.startswith("web:latest@sha256:") and kept == built and not site_has_asked
    assert deployed.startswith("web:latest@sha256:") and deployed != built

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warnings of a plan about names and addresses at which clients do not reach a service."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.traefik import unreachable_by_traefik
from fakes.engine import FakeEngine

ROUTED = {"traefik.http.routers.app.rule": "Host(`app`)"}
TRAEFIK = {"name": "edge", "image": "registry.example.org:5000/library/traefik:3", "networks": [{"name": "proxy"}]}


@pytest.fixture
def deploy(run_module):
    engine = FakeEngine("10.0.0.11")
    engine.do(Call("POST", "/swarm/init", body={"AdvertiseAddr": "10.0.0.11", "ListenAddr": "0.0.0.0:2377", "SubnetSize": 24}))
    two = {"name": "two", "subnets": [{"subnet": "10.26.0.0/29"}, {"subnet": "10.26.1.0/24"}]}
    assert not run_module("networks", engine, {"networks": [{"name": "proxy"}, {"name": "back"}, two]})["failed"]

    def messages(*services):
        result = run_module("services", engine, {"services": list(services)})
        assert result["failed"] == bool(result.get("faults")), result
        assert {each["name"] for each in services} <= {each["Spec"]["Name"] for each in engine.get("/services")}
        return "\n".join([*result.get("faults", ()), *run_module.warnings])

    return messages


def app(*networks, **options):
    return {"name": "app", "image": "app:1", "networks": [{"name": name} for name in networks], **options}


def test_a_routed_service_without_a_network_of_traefik(deploy):
    assert deploy(app("back", labels=ROUTED)) == "", "Traefik can be a standalone container"
    for _retry in range(2):
        assert deploy(TRAEFIK, app("back", labels=ROUTED)).startswith(
            "service app: it has labels for Traefik, but shares no network with edge, so Traefik cannot reach it. Add it to the network"
        )
    assert deploy(TRAEFIK, {"name": "app", "replicas": 2}) == "", "an old flaw stops neither another deploy nor a scale"


def test_the_network_of_the_host_is_no_fix():
    proxy = Item("edge", {"image": "traefik:3", "labels": {}, "networks": [{"name": "host"}]})
    routed = Item("app", app("back", labels=ROUTED))
    (fault,) = unreachable_by_traefik({"edge": proxy, "app": routed}, {"app"})
    assert fault.fix.startswith("Add both to one overlay network.")


def test_a_label_that_chooses_a_network_without_traefik(deploy):
    warning = deploy(TRAEFIK, app("back", "proxy", labels={**ROUTED, "traefik.swarm.network": "back"}))
    assert warning.startswith("service app: its label sends Traefik to the network back, which edge is not on. Set the label to proxy.")


@pytest.mark.parametrize(
    "service",
    [
        app("back", "proxy", labels=ROUTED),
        app("back", image="traefik/whoami"),
        app("back", labels={**ROUTED, "meshwork.swarm.accept": "traefik"}),
        app("back", labels={**ROUTED, "traefik.enable": "false"}),
        app(labels={**ROUTED, "traefik.http.services.app.loadbalancer.server.url": "http://nas"}),
    ],
)
def test_services_that_traefik_reaches_or_does_not_need(deploy, service):
    assert deploy(TRAEFIK, service) == ""


def test_a_virtual_ip_on_a_network_with_several_subnets(deploy):
    warning = deploy(app("two", replicas=5))
    assert warning.startswith("network two: it has several subnets, so the virtual IP of app ")
    assert "one larger subnet" in warning and "dnsrr" in warning
    assert "one subnet has only 6, so expect this now" in warning
    assert "expect this now" not in deploy(app("two", replicas=1))


def test_dns_round_robin_works_with_several_subnets(deploy):
    assert deploy(app("two", replicas=5, endpoint_mode="dnsrr")) == ""

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The networks, volumes, configs, secrets and dependencies of a project."""

from fakes.compose_files import load_files


def test_services_without_networks_use_the_default_network() -> None:
    file = "services: {web: {image: a}, probe: {image: a, network_mode: host}, db: {image: a, networks: [back]}}\nnetworks: {back: }"
    project = load_files({"compose.yml": file})
    assert project.services["web"]["networks"] == {"default": {}}
    assert "networks" not in project.services["probe"]
    assert project.networks == {"default": {}, "back": {}}


def test_external_objects_have_a_name() -> None:
    file = """
        services: {web: {image: a}}
        networks:
          front: {external: true}
          back: {external: {name: legacy}}
          own: {name: shop-own, external: false, driver_opts: {com.docker.network.driver.mtu: 1400}, labels: [a=b]}
        """
    assert load_files({"compose.yml": file}).networks == {
        "default": {},
        "front": {"external": True, "name": "front"},
        "back": {"external": True, "name": "legacy"},
        "own": {"name": "shop-own", "driver_opts": {"com.docker.network.driver.mtu": "1400"}, "labels": {"a": "b"}},
    }


def test_configs_and_secrets_have_content_or_a_file() -> None:
    file = """
        services: {web: {image: a, configs: [inline, page], secrets: [token]}}
        configs: {inline: {content: "debug=$DEBUG"}, page: {file: ./index.html}, unused: {environment: MISSING}}
        secrets: {token: {environment: TOKEN}}
        """
    project = load_files({"compose.yml": file}, environment={"DEBUG": "1", "TOKEN": "s3cret"})
    assert project.configs == {"inline": {"content": "debug=1"}, "page": {"file": "/shop/index.html"}}
    assert project.secrets == {"token": {"content": "s3cret"}}
    assert project.doubts == ()
    assert "s3cret" not in repr(project)


def test_dependencies_include_those_of_links_volumes_and_namespaces() -> None:
    file = """
        services:
          web:
            image: a
            links: ["db:database"]
            volumes_from: [files:ro]
            pid: service:agent
            depends_on: {db: {condition: service_healthy, restart: true}, job: {condition: service_completed_successfully}}
          db: {image: a}
          files: {image: a}
          agent: {image: a}
          job: {image: a}
        """
    started = {"condition": "service_started", "required": True}
    assert load_files({"compose.yml": file}).services["web"]["depends_on"] == {
        "agent": started,
        "db": {"condition": "service_healthy", "required": True, "restart": True},
        "files": started,
        "job": {"condition": "service_completed_successfully", "required": True},
    }


def test_dependency_on_a_missing_service_is_ignored_if_no_condition_needs_it() -> None:
    file = "services: {web: {image: a, depends_on: [db]}, db: {image: b, profiles: [full]}}"
    project = load_files({"compose.yml": file})
    assert "depends_on" not in project.services["web"]
    assert project.doubts == ()


def test_relative_device_of_a_local_volume_is_a_path() -> None:
    file = "services: {web: {image: a}}\nvolumes: {data: {driver_opts: {type: none, o: bind, device: ./data}}}"
    assert load_files({"compose.yml": file}).volumes["data"]["driver_opts"]["device"] == "/shop/data"

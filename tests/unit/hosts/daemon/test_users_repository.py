# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The role engine on a host whose administrator has added a repository of Docker for dnf."""

from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_system import (
    OWN_DESCRIPTION,
    OWN_REPOSITORY,
    read_repositories,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.role import parse_role

from .test_plan_role import OF_DOCKER, bare, install
from .test_server_images import Server

CENTOS = "https://download.docker.com/linux/centos"
MIRROR = "https://mirror.example.org/docker"


class Dnf(Server):
    """A host with one repository, which has these versions of Docker's packages."""

    def __init__(self, url, versions=("29.10.1",), name="Docker CE Stable - $basearch"):
        super().__init__({OWN_REPOSITORY: f"[docker-ce-stable]\nname={name}\nbaseurl={url}/$releasever/$basearch/stable\nenabled=1\n"})
        self.listing = "".join(f"{package} 3:{version}-1.el10\n" for package in OF_DOCKER for version in versions)

    def run(self, command):
        return Finished(0, self.listing if "repoquery" in command.argv else "", "")


def written_address(host, **variables):
    found = bare("rocky")
    system = read_repositories(host, parse_role(variables), found.system, member=False, checking=True)
    return install(replace(found, system=system), **variables)["repository"]


@pytest.mark.parametrize("variables", [{}, {"source": "docker"}, {"source": "docker", "version": "29.10"}])
@pytest.mark.parametrize("url", [*(f"https://download.docker.com/linux/{name}" for name in ("rocky", "alma", "oracle")), MIRROR])
def test_the_address_of_the_user_stays(url, variables):
    assert written_address(Dnf(url), **variables) == ""


@pytest.mark.parametrize("source", ["auto", "docker"])
def test_a_repository_without_the_requested_engine_is_replaced(source):
    assert written_address(Dnf(MIRROR), source=source, version="28.5") == CENTOS
    assert written_address(Dnf(MIRROR, versions=()), source=source) == CENTOS


def test_the_variables_of_the_role_come_first():
    assert written_address(Dnf(CENTOS), source="docker", repository_url=MIRROR) == MIRROR
    assert written_address(Dnf(MIRROR), source="docker", repository_channel="test") == CENTOS


def test_the_role_takes_back_a_mirror_that_it_has_written():
    assert f"description: {OWN_DESCRIPTION}\n" in (Path(__file__).resolve().parents[4] / "roles/engine/tasks/repository.yml").read_text()
    assert written_address(Dnf(MIRROR, name=OWN_DESCRIPTION), source="docker") == CENTOS

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service and a container need the same consent to start without their data."""

import pytest

from .test_whole_entries import swarm

__all__ = ["swarm"]

DB = {"name": "web", "image": "postgres:16"}
DATA = "/var/lib/postgresql/data"


@pytest.mark.parametrize("kind", ["services", "containers"])
@pytest.mark.parametrize("then", [{}, {"mounts": [f"db_data:{DATA}"]}], ids=["deleted line", "renamed"])
def test_a_database_does_not_start_without_its_volume(swarm, kind, then):
    swarm.kind = kind
    swarm.converge({**DB, "mounts": [f"db-data:{DATA}"]})
    result = swarm.site({**DB, **then})
    assert result["failed"] and "meshwork.swarm.abandon" in result["msg"], result["steps"]
    if kind == "containers":
        assert not swarm.site({**DB, **then, "labels": {"meshwork.swarm.abandon": DATA}})["failed"]


@pytest.mark.parametrize(
    ("first", "then"),
    [
        (["/etc/localtime:/etc/localtime"], []),
        (["/srv/settings:/settings:ro"], []),
        (["pages:/data"], ["pages:/data:ro"]),
        (["pages:/data"], ["pages:/data", "/srv/site.conf:/data/site.conf:ro"]),
        (["/srv/pages/:/data"], ["/srv/pages:/data", "more:/more"]),
    ],
)
def test_a_container_can_change_its_other_mounts(swarm, first, then):
    swarm.kind = "containers"
    swarm.converge({"name": "web", "image": "web:1", "mounts": first})
    result = swarm.site({"name": "web", "image": "web:1", "mounts": then})
    assert not result["failed"], result["msg"]


SHARE = {"driver": "local", "driver_opts": {"type": "nfs", "o": "addr=192.0.2.5", "device": ":/db"}}
NFS = {"type": "volume", "source": "db-data", "target": DATA, "volume_options": SHARE}
PLUGIN = {**NFS, "volume_options": {"driver": "rexray/ebs"}}
WAYS = {
    "target": ([f"db-data:{DATA}"], ["db-data:/var/lib/postgres/data"]),
    "aside": ([f"db-data:{DATA}"], ["db-data:/old:ro", f"new:{DATA}"]),
    "covered": (["db-data:/var/lib/postgresql"], ["db-data:/var/lib/postgresql", f"new:{DATA}"]),
    "nfs": ([NFS], []),
    "plugin": ([PLUGIN], [{**PLUGIN, "source": "db_data"}]),
}


@pytest.mark.parametrize("way", WAYS)
def test_no_other_change_of_its_mounts_hides_the_data_of_a_container(swarm, way):
    swarm.kind = "containers"
    first, then = WAYS[way]
    swarm.converge({**DB, "mounts": first})
    result = swarm.site({**DB, "mounts": then})
    assert result["failed"] and f"abandon={DATA}" in result["msg"], result["steps"]
    assert not swarm.site({**DB, "mounts": then, "labels": {"meshwork.swarm.abandon": DATA}})["failed"]

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The standalone container of inventory.yml, with its volume and its folder."""

from pathlib import Path

import pytest
import testinfra
from testinfra.host import Host


@pytest.fixture(scope="module")
def home() -> Host:
    return testinfra.get_host("ansible://node2", ansible_inventory=str(Path(__file__).resolve().parents[3] / "inventories" / "lab"))


def test_container_runs_with_its_fixed_address(home: Host) -> None:
    found = home.docker("cache").inspect()
    assert found["State"]["Running"]
    assert found["NetworkSettings"]["Networks"]["front"]["IPAddress"] == "10.20.1.250"


def test_container_starts_at_boot(home: Host) -> None:
    assert home.docker("cache").inspect()["HostConfig"]["RestartPolicy"]["Name"] == "unless-stopped"
    assert home.service("meshwork-swarm-containers").is_enabled


def test_port_is_published_on_one_address(home: Host) -> None:
    assert home.socket("tcp://127.0.0.1:8700").is_listening
    assert not home.socket("tcp://0.0.0.0:8700").is_listening


def test_volume_has_its_options(home: Host) -> None:
    assert home.check_output("docker exec cache stat -f -c %T /data") == "tmpfs"


def test_folder_has_its_owner_and_mode(home: Host) -> None:
    folder = home.file("/srv/cache")
    assert (folder.is_directory, folder.user, folder.mode) == (True, "www-data", 0o750)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A file that Ansible does not read is not missed if its own group or host has its values, as after an import into AWX."""

import pytest
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.read_unused import is_imported
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.loaded_inventory import LoadedInventory

HOSTS = """
all:
  children:
    swarm:
      hosts: {w1.example.org: {swarm_availability: drain}, w2.example.org: {}}
    old:
      hosts: {w3: {}}
      vars: {swarm_availability: drain}
"""


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("host_vars/w1.example.org", True),
        ("host_vars/w1.example.org.yml", True),
        ("host_vars/w1.example.org/main.yml", True),
        ("group_vars/old/more/main.yml", True),
        ("host_vars/w2.example.org.yml", False),
        ("group_vars/swarm.yml", False),
    ],
)
def test_the_values_of_another_host_or_group_are_no_import(tmp_path, name, expected):
    source, file = tmp_path / "hosts.yml", tmp_path / "project" / name
    source.write_text(HOSTS)
    file.parent.mkdir(parents=True)
    file.write_text("swarm_availability: drain\n")
    inventory = LoadedInventory(InventoryManager(DataLoader(), [str(source)]), [str(source)])
    assert is_imported(inventory, file, ["swarm_availability"]) == expected

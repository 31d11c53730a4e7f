# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validates an inventory without a run of Ansible."""

from pathlib import Path

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.site import Site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.check import validate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.report import Report
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.unknown import skip_locked_files

CHECKOUT = Path(__file__).resolve().parents[3]


HOSTS = """swarm:
  children:
    swarm_managers: {hosts: {m1: {ansible_host: 192.0.2.11}}}
    swarm_workers: {hosts: {w1: {ansible_host: 192.0.2.12}, w2: {ansible_host: 192.0.2.13}}}
"""
VARIABLES = "group_vars/swarm.yml"


def encrypted(text: str) -> str:
    return VaultLib().encrypt(text, VaultSecret(b"password")).decode()


def write(files: dict[str, str]) -> None:
    """Write files in the current folder. A shell script is executable."""
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)
        Path(name).chmod(0o755 if name.endswith(".sh") else 0o644)


def project(*lines: str, files: dict[str, str] | None = None, source: str = "hosts.yml") -> Report:
    """Validate three hosts with these lines as their variables."""
    write({source: HOSTS, VARIABLES: "\n".join(lines), **(files or {})})
    return validated(Path(source).absolute())


def validated(*sources: Path) -> Report:
    loader = DataLoader()
    skip_locked_files(loader)
    # Ansible caches the group_vars of "." for the whole process
    loader.set_basedir(str(CHECKOUT / "playbooks"))
    inventory = InventoryManager(loader, list(map(str, sources)))
    manager = VariableManager(loader, inventory)
    HostVars(inventory, manager, loader)

    def variables_of(host: str) -> Variables:
        raw = manager.get_vars(host=inventory.get_host(host))
        raw["ansible_inventory_sources"] = list(map(str, sources))
        return Variables(raw, Templar(loader, raw).template)

    first = next(iter(inventory.hosts))
    return validate(Site(inventory.get_groups_dict(), variables_of, first), first, Templar(loader))


def assert_messages(messages: list[str], *expected: tuple[str, str]) -> None:
    """Each message has one of the places, with its words."""
    assert len(messages) == len(expected), messages
    for place, words in expected:
        assert any(f"{place}: " in message and words in message for message in messages), (place, messages)

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The versions that a controller needs. An older Python must be able to read this file, too."""

from ansible.errors import AnsibleError

OLDEST_PYTHON = (3, 15)
OLDEST_ANSIBLE = (2, 22)


def require_supported(python: str, ansible: str) -> None:
    """Raise AnsibleError if Python or ansible-core is too old. Ansible itself only warns, and Python would report a syntax error."""
    if _release(python) >= OLDEST_PYTHON and _release(ansible) >= OLDEST_ANSIBLE:
        return
    needed_python, needed_ansible = (".".join(map(str, version)) for version in (OLDEST_PYTHON, OLDEST_ANSIBLE))
    raise AnsibleError(
        f"meshwork.swarm needs Python {needed_python} and ansible-core {needed_ansible} or newer on the controller,"
        f" but this is Python {python} with ansible-core {ansible}."
        f" Install them, for example with: uv tool install --python {needed_python} 'ansible-core>={needed_ansible}'."
        " In AWX, give the job template an execution environment with these versions: see docs/reference/command-line.md."
    )


def _release(version: str) -> tuple[int, ...]:
    return tuple(map(int, version.split(".")[:2]))

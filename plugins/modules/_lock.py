# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_lock`. Its code is in module_utils/_base/engine/kept_lock.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _lock
short_description: "Internal: Keep the lock of the swarm between the modules of a run"
description:
  - Only for the playbooks of this collection. It can change in any release.
  - A task can only use O(step=release). It releases all locks that the run has on the host. Other plugins run the other steps.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  step:
    description: What to do with the lock. V(abandon) releases it only if no module of the run is left.
    type: str
    choices: [take, renew, release, abandon]
    required: true
  required:
    description: Whether V(take) fails if the manager keeps failing. It always fails if another run has the lock.
    type: bool
    default: true
    version_added: 1.6.0
"""

EXAMPLES = r"""
- name: Release the lock
  meshwork.swarm._lock:
    step: release
"""

RETURN = r"""
lock:
  description: V(held), V(lost), or empty if the run has no lock.
  returned: success
  type: str
released:
  description: Whether the host answered. Otherwise, its locks expire.
  returned: for a task
  type: bool
  version_added: 1.6.0
since:
  description: When the run has asked for the lock.
  returned: for V(take)
  type: str
problem:
  description: Why the run has no lock.
  returned: if V(take) has failed with O(required=false)
  type: str
  version_added: 1.6.0
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.kept_lock import STEPS, keep_lock


def main() -> None:
    """Run the module."""
    options = {**argument_spec(), "step": {"type": "str", "choices": STEPS, "required": True}}
    options["required"] = {"type": "bool", "default": True}
    # each renewal would be a line in the journal
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True, no_log=True), keep_lock)


if __name__ == "__main__":
    main()

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_answers`. Its code is in module_utils/_services/http_checks."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _answers
short_description: "Internal: Test the published ports and the checks of the services"
description:
  - Runs on a manager, for the role P(meshwork.swarm.checks#role). Its action plugin builds O(request).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  request:
    description: The checks, the answers before the run, and how long to wait for them.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Send the checks
  meshwork.swarm._answers:
    timeout: 60
"""

RETURN = r"""
check_results:
  description: The answers, and the checks that other nodes must send.
  returned: success
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._services.waiting.send_checks import options, run_checks


def main() -> None:
    """Run the module."""
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), run_checks)


if __name__ == "__main__":
    main()

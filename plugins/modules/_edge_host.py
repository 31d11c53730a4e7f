#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_edge_host`. Its code is in module_utils/_hosts/haproxy."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _edge_host
short_description: "Internal: Read the routes, the certificates and the listening sockets of a host of HAProxy"
description:
  - For the role P(meshwork.swarm.edge#role).
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  step:
    description: V(host) reads the certificates and the sockets, and V(routes) the configuration. V(ask) also asks each route.
    type: str
    choices: [host, routes, ask]
    default: host
  endpoints:
    description: Addresses with ports, to which the module tries to connect.
    type: list
    elements: str
    default: []
  certificates:
    description: The file or directory with the certificates. Empty for none.
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Read the certificates of certbot
  meshwork.swarm._edge_host:
    certificates: /etc/letsencrypt/live
"""

RETURN = r"""
open:
  description: The O(endpoints) that accept a connection.
  returned: success
  type: list
  elements: str
configured:
  description: The routes in the configuration. Empty if the host has none.
  returned: always
  type: dict
running:
  description: The digest of the configuration that HAProxy uses. Empty if it does not run.
  returned: if RV(configured) is not empty
  type: str
failing:
  description: Why a route does not answer, by its backend.
  returned: with O(step=ask)
  type: dict
sockets:
  description: The listening TCP sockets, as C(ss) lists them.
  returned: with O(step=host)
  type: str
certificates:
  description: The C(digest) of the files, and the certificates that must be C(linked). It has no contents of files.
  returned: with O(step=host)
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.read import read_host


def main() -> None:
    """Run the module."""
    options = {
        "step": {"type": "str", "choices": ["host", "routes", "ask"], "default": "host"},
        "endpoints": {"type": "list", "elements": "str", "default": []},
        "certificates": {"type": "str", "default": ""},
    }
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), lambda module: read_host(module.params))


if __name__ == "__main__":
    main()

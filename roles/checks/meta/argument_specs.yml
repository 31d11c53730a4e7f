# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Send the HTTP checks of the applications
    version_added: 1.4.0
    description:
      - Sends the checks in C(swarm_checks) and in the labels of the services once, and fails if one of them fails. Changes nothing.
    options: {}

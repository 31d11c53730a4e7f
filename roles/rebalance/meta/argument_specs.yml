# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Spread the tasks of services evenly
    description:
      - Moves tasks of unevenly spread services, and only where this costs no request.
    options:
      rebalance_require_healthcheck:
        description: Move only services with a health check. Without one, a new task gets requests before it is ready.
        type: bool
        default: true
      rebalance_wait_timeout:
        description: How long the new tasks of a service can take to start, in seconds.
        type: int
        default: 300

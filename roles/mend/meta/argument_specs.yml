# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Repair the problems that the role doctor finds
    description:
      - Runs the role C(doctor), and repairs the problems that have a safe repair on their host. Tests with real traffic whether this helped, and
        reverts what did not help.
      - Restarts Docker on a node only if nothing else helps, on one node at a time.
      - If a problem remains, the role fails and lists it with its fix.
    options:
      mend_restart:
        description:
          - How to restart Docker on a node, if nothing else helps.
          - V(drained) moves its tasks to other nodes first. V(direct) does not. V(never) does not restart Docker.
        type: str
        choices: [drained, direct, never]
        default: drained
      mend_allow_interruption:
        description: Continue even if the swarm loses its majority meanwhile, as it does with one or two managers.
        type: bool
        default: false
      mend_wait_timeout:
        description: How long each step of a restart can take, in seconds.
        type: int
        default: 300

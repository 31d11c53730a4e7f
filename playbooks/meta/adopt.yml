# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  adopt_path:
    description: The folder on the controller for the new inventory.
    type: str
    required: true
  adopt_encrypt:
    description: Encrypt the credentials. The run then needs a vault password. V(false) writes them in cleartext.
    type: bool
    default: true

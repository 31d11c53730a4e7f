# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The client of the tests. It is on the network of the nodes, but not in the swarm.
outside:
  hosts:
    outsider:

# Without Molecule, linked variables would lead to your real hosts. vars/overrides.yml replaces this value.
all:
  vars:
    ansible_ssh_executable: "{{ undef(hint='This inventory works only in Molecule. Import the playbook in converge.yml.') }}"

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible_ssh_host: 10.97.0.202
ansible_connection: community.aws.aws_ssm
cluster_advertise_addr: wg0

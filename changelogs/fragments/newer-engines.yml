# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - engine, upgrade - The plan has one line if it installs an Engine that is newer than the tested ones.
  - engine, upgrade - The plan warns that with Engine 29.8 and 29.9, a task can fail to reach a published port at the address of its own node.
bugfixes:
  - services, stacks - From Engine 29.8 on, a port that a node uses at any address closes all ports of the service there. The plan refuses such a new port.
  - engine, upgrade, reboot, cluster - A node does not change to such an Engine, or join with it, while another program has a published port.
  - engine, upgrade, reboot - The change to Engine 29.10 stops if services use a registry on 127.0.0.1 that ``insecure-registries`` leaves out.
  - engine, upgrade, reboot - The guard is updated before a node gets another Engine.
  - engine - ``firewall-backend`` cannot be ``nftables`` with Engine 29.8 and 29.9, which do not start in a swarm with it.
  - No run stops Docker while one of its bridges is in another zone of firewalld. The message has the commands that correct this.
  - edge - With SELinux, a reload of HAProxy keeps the state of the nodes. The state file is now beside ``haproxy.cfg``.
  - doctor, mend - The smaller MTU of Engine 29.10 on an IPv6 data path is no longer a finding.
  - verify - From Engine 29.8 on, a dead port of the routing mesh passed on an IPv6 node.
  - networks - On an IPv6 data path, the plan does not subtract the larger header again if the Engines already do.
  - maintenance - A node that returns without its routing mesh stays drained. A ``docker_gwbridge`` without its interface is recreated first.

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shell commands that start and stop firewalld on a node.

firewalld asks polkit for each call, even for root, and Docker makes dozens of calls after each reload. polkit used 97 s of CPU time, and
firewalld 175 s. If the message bus cannot start polkit, firewalld checks for root itself.
"""

_POLKIT = "/usr/share/dbus-1/system-services/org.freedesktop.PolicyKit1.service"

WITHOUT_POLKIT = f"systemctl stop polkit; mv {_POLKIT} {_POLKIT}.away; systemctl reload dbus"
START = f"{WITHOUT_POLKIT}; systemctl start firewalld"
STOP = f"systemctl stop firewalld; mv {_POLKIT}.away {_POLKIT}; systemctl reload dbus"
LOADED = "until firewall-cmd --state; do sleep 1; done"
"""On a busy lab, firewalld loads its rules for longer than firewall-cmd waits."""
RELOAD = f"firewall-cmd --reload || {LOADED}"
USE_IPTABLES = "sed -i.before 's/^FirewallBackend=.*/FirewallBackend=iptables/' /etc/firewalld/firewalld.conf"
RESTORE_BACKEND = "mv /etc/firewalld/firewalld.conf.before /etc/firewalld/firewalld.conf"

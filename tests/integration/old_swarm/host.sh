#!/bin/sh
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The firewall and the keepalived of a team. The argument is the priority of this host. No rule admits ESP.
set -eu
ufw allow 22/tcp
ufw allow proto tcp from 10.97.0.0/24 to any port 2377,7946
ufw allow proto udp from 10.97.0.0/24 to any port 7946,4789
ufw allow from 10.97.0.0/24 to 224.0.0.18
ufw --force enable
systemctl enable ufw

apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends keepalived
cat >/etc/keepalived/keepalived.conf <<END
vrrp_instance own {
  interface eth0
  virtual_router_id 51
  priority $1
  advert_int 3
  virtual_ipaddress {
    10.97.0.50/24
  }
}
END
systemctl restart keepalived

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# What the release 1.10.0 adds: outgoing rules with addresses and interfaces, and the files for Docker's backend nftables.
# Never edit this file.
# yamllint disable rule:line-length
---
outgoing:
  iptables:
    /etc/meshwork-swarm/firewall/peers.v4: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      create meshwork-swarm-4 hash:ip family inet
      add meshwork-swarm-4 10.8.0.11
      add meshwork-swarm-4 10.8.0.12
      add meshwork-swarm-4 10.9.0.11
      add meshwork-swarm-4 10.9.0.12
      add meshwork-swarm-4 10.9.0.13
    /etc/meshwork-swarm/firewall/rules.v4: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      *filter
      :MESHWORK-SWARM - [0:0]
      -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
      -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited
      -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited
      :MESHWORK-SWARM-OUT - [0:0]
      -A MESHWORK-SWARM-OUT -d 10.8.0.12/32 -o wg0 -p udp -m udp --dport 4789 -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
      -A MESHWORK-SWARM-OUT -d 10.9.0.12/32 -o eth0 -p tcp -m tcp --dport 2377 -m comment --comment "meshwork.swarm: management" -j ACCEPT
      -A MESHWORK-SWARM-OUT -d 10.9.0.13/32 -o eth0 -p tcp -m tcp --dport 2377 -m comment --comment "meshwork.swarm: management" -j ACCEPT
      -A MESHWORK-SWARM-OUT -d 10.9.0.12/32 -o eth0 -p tcp -m tcp --dport 7946 -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      -A MESHWORK-SWARM-OUT -d 10.9.0.13/32 -o eth0 -p tcp -m tcp --dport 7946 -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      -A MESHWORK-SWARM-OUT -d 10.9.0.12/32 -o eth0 -p udp -m udp --dport 7946 -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
      -A MESHWORK-SWARM-OUT -d 10.9.0.13/32 -o eth0 -p udp -m udp --dport 7946 -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p tcp -m tcp --sport 7946 -m conntrack --ctdir REPLY -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      COMMIT
      *mangle
      :MESHWORK-PUBLISHED - [0:0]
      -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080:8089 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN
      -A MESHWORK-PUBLISHED -s 198.51.100.0/24 -p tcp -m tcp --dport 8080:8089 -m comment --comment "meshwork.swarm: published" -j RETURN
      -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080:8089 -m comment --comment "meshwork.swarm: published, other clients" -j DROP
      COMMIT
    /etc/meshwork-swarm/firewall/peers.v6: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      create meshwork-swarm-6 hash:ip family inet6
    /etc/meshwork-swarm/firewall/rules.v6: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      *filter
      :MESHWORK-SWARM - [0:0]
      -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
      -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited
      -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp6-adm-prohibited
      :MESHWORK-SWARM-OUT - [0:0]
      -A MESHWORK-SWARM-OUT -p tcp -m tcp --sport 7946 -m conntrack --ctdir REPLY -m set --match-set meshwork-swarm-6 dst -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      COMMIT
      *mangle
      :MESHWORK-PUBLISHED - [0:0]
      -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080:8089 -m set --match-set meshwork-swarm-6 src -m comment --comment "meshwork.swarm: published" -j RETURN
      -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080:8089 -m comment --comment "meshwork.swarm: published, other clients" -j DROP
      COMMIT
    /etc/systemd/system/meshwork-swarm-peers.service: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      [Unit]
      Description=Peers for firewall rules for Docker Swarm (meshwork.swarm)
      DefaultDependencies=no
      After=local-fs.target systemd-modules-load.service
      Before=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service

      [Service]
      Type=oneshot
      ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
      ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
    /etc/systemd/system/meshwork-swarm-firewall.service: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      [Unit]
      Description=Firewall rules for Docker Swarm (meshwork.swarm)
      DefaultDependencies=no
      Wants=network-pre.target meshwork-swarm-peers.service
      After=local-fs.target systemd-modules-load.service meshwork-swarm-peers.service
      After=netfilter-persistent.service iptables.service ip6tables.service nftables.service ufw.service
      PartOf=netfilter-persistent.service iptables.service ip6tables.service
      ReloadPropagatedFrom=netfilter-persistent.service iptables.service ip6tables.service
      Before=network-pre.target docker.service shutdown.target
      Before=firewall.service
      Conflicts=shutdown.target

      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
      ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
      ExecStart=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
      ExecStart=/bin/sh -c 'iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'
      ExecStart=/bin/sh -c 'iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'
      ExecStart=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT'
      ExecStart=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
      ExecStart=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
      ExecStart=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
      ExecStart=/bin/sh -c 'ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'
      ExecStart=/bin/sh -c 'ip6tables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'
      ExecStart=/bin/sh -c 'ip6tables --wait=10 -t filter -C OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT 2>/dev/null || ip6tables --wait=10 -t filter -I OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT'
      ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
      ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
      ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
      ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'
      ExecReload=/bin/sh -c 'iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'
      ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT'
      ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v6 restore
      ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-6-new; sed s/meshwork-swarm-6/meshwork-swarm-6-new/ /etc/meshwork-swarm/firewall/peers.v6 | ipset -exist restore && ipset swap meshwork-swarm-6-new meshwork-swarm-6; ipset destroy meshwork-swarm-6-new'
      ExecReload=ip6tables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v6
      ExecReload=/bin/sh -c 'ip6tables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || ip6tables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'
      ExecReload=/bin/sh -c 'ip6tables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'
      ExecReload=/bin/sh -c 'ip6tables --wait=10 -t filter -C OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT 2>/dev/null || ip6tables --wait=10 -t filter -I OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT'

      [Install]
      WantedBy=multi-user.target
  nftables:
    /etc/meshwork-swarm/firewall/rules.nft: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      add table inet meshwork_swarm
      delete table inet meshwork_swarm
      add table inet meshwork_swarm
      add set inet meshwork_swarm peers4 { type ipv4_addr; }
      add element inet meshwork_swarm peers4 { 10.8.0.11, 10.8.0.12, 10.9.0.11, 10.9.0.12, 10.9.0.13 }
      add set inet meshwork_swarm peers6 { type ipv6_addr; }
      add chain inet meshwork_swarm input { type filter hook input priority -10; policy accept; }
      add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm input ip saddr @peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet meshwork_swarm input ip saddr @peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet meshwork_swarm input meta nfproto ipv4 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"
      add rule inet meshwork_swarm input meta nfproto ipv4 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"
      add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet meshwork_swarm input meta nfproto ipv6 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet meshwork_swarm input ip6 saddr @peers6 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet meshwork_swarm input ip6 saddr @peers6 udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet meshwork_swarm input meta nfproto ipv6 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"
      add rule inet meshwork_swarm input meta nfproto ipv6 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"
      add chain inet meshwork_swarm published { type filter hook prerouting priority -150; policy accept; }
      add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080-8089 ip saddr @peers4 accept comment "meshwork.swarm: published"
      add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080-8089 ip saddr 198.51.100.0/24 accept comment "meshwork.swarm: published"
      add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 8080-8089 drop comment "meshwork.swarm: published"
      add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080-8089 ip6 saddr @peers6 accept comment "meshwork.swarm: published"
      add rule inet meshwork_swarm published meta nfproto ipv6 iifname != "lo" fib daddr type local ct direction original tcp dport 8080-8089 drop comment "meshwork.swarm: published"
      add chain inet meshwork_swarm outgoing { type filter hook output priority -10; policy accept; }
      add rule inet meshwork_swarm outgoing ip daddr 10.8.0.12 oifname "wg0" udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet meshwork_swarm outgoing ip daddr 10.9.0.12 oifname "eth0" tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet meshwork_swarm outgoing ip daddr 10.9.0.13 oifname "eth0" tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet meshwork_swarm outgoing ip daddr 10.9.0.12 oifname "eth0" tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm outgoing ip daddr 10.9.0.13 oifname "eth0" tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm outgoing ip daddr 10.9.0.12 oifname "eth0" udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet meshwork_swarm outgoing ip daddr 10.9.0.13 oifname "eth0" udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 tcp sport 7946 ct direction reply accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm outgoing ip6 daddr @peers6 tcp sport 7946 ct direction reply accept comment "meshwork.swarm: gossip-tcp"
    /etc/meshwork-swarm/firewall/other-tables.sh: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      if nft list table inet own >/dev/null 2>&1; then
      nft -f - <<'END'
      add chain inet own meshwork_swarm
      flush chain inet own meshwork_swarm
      add chain inet own meshwork_swarm_out
      flush chain inet own meshwork_swarm_out
      add set inet own meshwork_swarm_peers4 { type ipv4_addr; }
      flush set inet own meshwork_swarm_peers4
      add element inet own meshwork_swarm_peers4 { 10.8.0.11, 10.8.0.12, 10.9.0.11, 10.9.0.12, 10.9.0.13 }
      add set inet own meshwork_swarm_peers6 { type ipv6_addr; }
      flush set inet own meshwork_swarm_peers6
      add rule inet own meshwork_swarm meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet own meshwork_swarm meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet own meshwork_swarm ip saddr @meshwork_swarm_peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet own meshwork_swarm ip saddr @meshwork_swarm_peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet own meshwork_swarm ip saddr @meshwork_swarm_peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet own meshwork_swarm meta nfproto ipv6 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet own meshwork_swarm meta nfproto ipv6 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet own meshwork_swarm ip6 saddr @meshwork_swarm_peers6 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet own meshwork_swarm ip6 saddr @meshwork_swarm_peers6 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet own meshwork_swarm ip6 saddr @meshwork_swarm_peers6 udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet own meshwork_swarm_out ip daddr 10.8.0.12 oifname "wg0" udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet own meshwork_swarm_out ip daddr 10.9.0.12 oifname "eth0" tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet own meshwork_swarm_out ip daddr 10.9.0.13 oifname "eth0" tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet own meshwork_swarm_out ip daddr 10.9.0.12 oifname "eth0" tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet own meshwork_swarm_out ip daddr 10.9.0.13 oifname "eth0" tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet own meshwork_swarm_out ip daddr 10.9.0.12 oifname "eth0" udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet own meshwork_swarm_out ip daddr 10.9.0.13 oifname "eth0" udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet own meshwork_swarm_out ip daddr @meshwork_swarm_peers4 tcp sport 7946 ct direction reply accept comment "meshwork.swarm: gossip-tcp"
      add rule inet own meshwork_swarm_out ip6 daddr @meshwork_swarm_peers6 tcp sport 7946 ct direction reply accept comment "meshwork.swarm: gossip-tcp"
      END
      nft list chain inet own input | grep -q 'jump meshwork_swarm ' || nft 'insert rule inet own input jump meshwork_swarm comment "meshwork.swarm: ports of the swarm"'
      nft list chain inet own output | grep -q 'jump meshwork_swarm_out ' || nft 'insert rule inet own output jump meshwork_swarm_out comment "meshwork.swarm: ports of the swarm"'
      fi
    /etc/systemd/system/meshwork-swarm-nftables.service: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      [Unit]
      Description=Firewall rules for Docker Swarm (meshwork.swarm)
      DefaultDependencies=no
      Wants=network-pre.target
      After=local-fs.target systemd-modules-load.service nftables.service
      PartOf=nftables.service
      ReloadPropagatedFrom=nftables.service
      Before=network-pre.target docker.service shutdown.target
      Conflicts=shutdown.target

      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=nft -f /etc/meshwork-swarm/firewall/rules.nft
      ExecStart=-/bin/sh /etc/meshwork-swarm/firewall/other-tables.sh
      ExecReload=nft -f /etc/meshwork-swarm/firewall/rules.nft
      ExecReload=-/bin/sh /etc/meshwork-swarm/firewall/other-tables.sh

      [Install]
      WantedBy=multi-user.target nftables.service
docker_nftables:
  /etc/meshwork-swarm/docker-forwarding.nft: |
    # Written by the Ansible module meshwork.swarm.daemon_config. Manual changes will be overwritten.
    add table inet docker-forwarding-meshwork
    delete table inet docker-forwarding-meshwork
    table inet docker-forwarding-meshwork {
    	chain forward {
    		type filter hook forward priority 0; policy accept;
    		meta iifkind "bridge" iifname != "br0" accept
    		meta oifkind "bridge" oifname != "br0" accept
    		meta nfproto ipv4 counter drop
    	}
    }
  /etc/systemd/system/docker.service.d/92-meshwork-swarm-nftables.conf: |
    # Written by the Ansible module meshwork.swarm.daemon_config. Manual changes will be overwritten.
    [Service]
    ExecStartPre=nft -f /etc/meshwork-swarm/docker-forwarding.nft
    ExecStartPre=-/bin/sh -c 'ip6tables --wait -S FORWARD | grep -q "P FORWARD DROP" || (ip6tables --wait -I FORWARD -i docker0 -j ACCEPT && ip6tables --wait -I FORWARD -o docker0 -j ACCEPT && ip6tables --wait -I FORWARD -i docker_gwbridge -j ACCEPT && ip6tables --wait -I FORWARD -o docker_gwbridge -j ACCEPT && ip6tables --wait -I FORWARD -i br-+ -j ACCEPT && ip6tables --wait -I FORWARD -o br-+ -j ACCEPT && ip6tables --wait -P FORWARD DROP)'
    ExecStartPre=-/bin/sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'
    ExecStartPre=-/bin/sh -c 'echo 1 >/proc/sys/net/ipv6/conf/default/forwarding'
    ExecStartPre=-/bin/sh -c 'echo 1 >/proc/sys/net/ipv6/conf/all/forwarding'

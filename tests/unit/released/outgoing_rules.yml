# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# What the release 1.9.0 stores on a host that filters its output.
# Never edit this file.
# yamllint disable rule:line-length
---
iptables:
  files:
    /etc/meshwork-swarm/firewall/peers.v4: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      create meshwork-swarm-4 hash:ip family inet
      add meshwork-swarm-4 10.9.0.11
      add meshwork-swarm-4 10.9.0.12
    /etc/meshwork-swarm/firewall/rules.v4: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      *filter
      :MESHWORK-SWARM - [0:0]
      -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
      -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
      -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT
      -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
      -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited
      -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited
      :MESHWORK-OUTPUT - [0:0]
      -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP
      :MESHWORK-SWARM-OUT - [0:0]
      -A MESHWORK-SWARM-OUT -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: management" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p esp -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: encryption" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p udp -m udp --dport 4789 -m owner ! --socket-exists -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p tcp -m tcp --sport 2377 -m conntrack --ctdir REPLY -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: management" -j ACCEPT
      -A MESHWORK-SWARM-OUT -p tcp -m tcp --sport 7946 -m conntrack --ctdir REPLY -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
      COMMIT
      *mangle
      :MESHWORK-PUBLISHED - [0:0]
      -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN
      -A MESHWORK-PUBLISHED -s 10.0.0.0/8 -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN
      -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP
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
      ExecStart=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'
      ExecStart=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT'
      ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
      ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
      ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
      ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'
      ExecReload=/bin/sh -c 'iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'
      ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'
      ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT'

      [Install]
      WantedBy=multi-user.target
  iptables_save: |
    # Generated by iptables-save
    *mangle
    :PREROUTING ACCEPT [12:345]
    :MESHWORK-PUBLISHED - [12:345]
    -A PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED
    -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN
    -A MESHWORK-PUBLISHED -s 10.0.0.0/8 -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN
    -A MESHWORK-PUBLISHED -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP
    COMMIT
    # Completed
    # Generated by iptables-save
    *filter
    :INPUT ACCEPT [12:345]
    :FORWARD ACCEPT [12:345]
    :OUTPUT ACCEPT [12:345]
    :MESHWORK-SWARM - [12:345]
    :MESHWORK-OUTPUT - [12:345]
    :MESHWORK-SWARM-OUT - [12:345]
    -A INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM
    -A OUTPUT -m comment --comment "meshwork.swarm: ports of the peers" -j MESHWORK-SWARM-OUT
    -A OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT
    -A MESHWORK-SWARM -i lo -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
    -A MESHWORK-SWARM -i lo -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: this host" -j ACCEPT
    -A MESHWORK-SWARM -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: management" -j ACCEPT
    -A MESHWORK-SWARM -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
    -A MESHWORK-SWARM -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
    -A MESHWORK-SWARM -p esp -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: encryption" -j ACCEPT
    -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m policy --dir in --pol ipsec -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path-ipsec" -j ACCEPT
    -A MESHWORK-SWARM -p udp -m udp --dport 4789 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
    -A MESHWORK-SWARM -p tcp -m multiport --dports 2377,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited
    -A MESHWORK-SWARM -p udp -m multiport --dports 4789,7946 -m comment --comment "meshwork.swarm: other hosts" -j REJECT --reject-with icmp-admin-prohibited
    -A MESHWORK-OUTPUT -p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP
    -A MESHWORK-SWARM-OUT -p tcp -m tcp --dport 2377 -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: management" -j ACCEPT
    -A MESHWORK-SWARM-OUT -p tcp -m tcp --dport 7946 -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
    -A MESHWORK-SWARM-OUT -p udp -m udp --dport 7946 -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-udp" -j ACCEPT
    -A MESHWORK-SWARM-OUT -p esp -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: encryption" -j ACCEPT
    -A MESHWORK-SWARM-OUT -p udp -m udp --dport 4789 -m owner ! --socket-exists -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: data-path" -j ACCEPT
    -A MESHWORK-SWARM-OUT -p tcp -m tcp --sport 2377 -m conntrack --ctdir REPLY -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: management" -j ACCEPT
    -A MESHWORK-SWARM-OUT -p tcp -m tcp --sport 7946 -m conntrack --ctdir REPLY -m set --match-set meshwork-swarm-4 dst -m comment --comment "meshwork.swarm: gossip-tcp" -j ACCEPT
    COMMIT
    # Completed
firewalld:
  files:
    /etc/firewalld/ipsets/meshwork-swarm-4.xml: |
      <?xml version="1.0" encoding="utf-8"?>
      <ipset type="hash:ip">
        <short>meshwork.swarm peers</short>
        <option name="family" value="inet"/>
        <entry>10.9.0.11</entry>
        <entry>10.9.0.12</entry>
      </ipset>
    /etc/firewalld/policies/meshwork-swarm.xml: |
      <?xml version="1.0" encoding="utf-8"?>
      <policy priority="-100" target="CONTINUE">
        <short>meshwork.swarm</short>
        <description>Ports of Docker Swarm. Managed by the Ansible module meshwork.swarm.firewall.</description>
        <ingress-zone name="ANY"/>
        <egress-zone name="HOST"/>
        <rule priority="-20" family="ipv4"><source ipset="meshwork-swarm-4"/><port port="2377" protocol="tcp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><source ipset="meshwork-swarm-4"/><port port="4789" protocol="udp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><source ipset="meshwork-swarm-4"/><port port="7946" protocol="tcp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><source ipset="meshwork-swarm-4"/><port port="7946" protocol="udp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><source ipset="meshwork-swarm-4"/><protocol value="esp"/><accept/></rule>
        <rule priority="-10" family="ipv4"><port port="2377" protocol="tcp"/><reject type="icmp-admin-prohibited"/></rule>
        <rule priority="-10" family="ipv4"><port port="4789" protocol="udp"/><reject type="icmp-admin-prohibited"/></rule>
        <rule priority="-10" family="ipv4"><port port="7946" protocol="tcp"/><reject type="icmp-admin-prohibited"/></rule>
        <rule priority="-10" family="ipv4"><port port="7946" protocol="udp"/><reject type="icmp-admin-prohibited"/></rule>
      </policy>
    /etc/firewalld/policies/meshwork-swarm-to.xml: |
      <?xml version="1.0" encoding="utf-8"?>
      <policy priority="-20000" target="CONTINUE">
        <short>meshwork.swarm</short>
        <description>Ports of Docker Swarm. Managed by the Ansible module meshwork.swarm.firewall.</description>
        <ingress-zone name="HOST"/>
        <egress-zone name="ANY"/>
        <rule priority="-20" family="ipv4"><destination ipset="meshwork-swarm-4"/><port port="2377" protocol="tcp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><destination ipset="meshwork-swarm-4"/><port port="4789" protocol="udp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><destination ipset="meshwork-swarm-4"/><port port="7946" protocol="tcp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><destination ipset="meshwork-swarm-4"/><port port="7946" protocol="udp"/><accept/></rule>
        <rule priority="-20" family="ipv4"><destination ipset="meshwork-swarm-4"/><protocol value="esp"/><accept/></rule>
      </policy>
nftables:
  files:
    /etc/meshwork-swarm/firewall/rules.nft: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      add table inet meshwork_swarm
      delete table inet meshwork_swarm
      add table inet meshwork_swarm
      add set inet meshwork_swarm peers4 { type ipv4_addr; }
      add element inet meshwork_swarm peers4 { 10.9.0.11, 10.9.0.12 }
      add chain inet meshwork_swarm input { type filter hook input priority -10; policy accept; }
      add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet meshwork_swarm input meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet meshwork_swarm input ip saddr @peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm input ip saddr @peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet meshwork_swarm input ip saddr @peers4 meta l4proto esp accept comment "meshwork.swarm: encryption"
      add rule inet meshwork_swarm input ip saddr @peers4 meta secpath exists udp dport 4789 accept comment "meshwork.swarm: data-path-ipsec"
      add rule inet meshwork_swarm input ip saddr @peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet meshwork_swarm input meta nfproto ipv4 tcp dport { 2377, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"
      add rule inet meshwork_swarm input meta nfproto ipv4 udp dport { 4789, 7946 } reject with icmpx type admin-prohibited comment "meshwork.swarm: other hosts"
      add chain inet meshwork_swarm published { type filter hook prerouting priority -150; policy accept; }
      add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip saddr @peers4 accept comment "meshwork.swarm: published"
      add rule inet meshwork_swarm published iifname != "lo" fib daddr type local ct direction original tcp dport 8080 ip saddr 10.0.0.0/8 accept comment "meshwork.swarm: published"
      add rule inet meshwork_swarm published meta nfproto ipv4 iifname != "lo" fib daddr type local ct direction original tcp dport 8080 drop comment "meshwork.swarm: published"
      add chain inet meshwork_swarm output { type filter hook output priority 0; policy accept; }
      add rule inet meshwork_swarm output meta nfproto ipv4 udp dport 4789 meta skuid != 4294967295 drop comment "meshwork.swarm: programs"
      add chain inet meshwork_swarm outgoing { type filter hook output priority -10; policy accept; }
      add rule inet meshwork_swarm outgoing ip daddr @peers4 tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 meta l4proto esp accept comment "meshwork.swarm: encryption"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 tcp sport 2377 ct direction reply accept comment "meshwork.swarm: management"
      add rule inet meshwork_swarm outgoing ip daddr @peers4 tcp sport 7946 ct direction reply accept comment "meshwork.swarm: gossip-tcp"
    /etc/meshwork-swarm/firewall/other-tables.sh: |
      # Managed by the Ansible module meshwork.swarm.firewall. Changes will be lost.
      if nft list table inet filter >/dev/null 2>&1; then
      nft -f - <<'END'
      add chain inet filter meshwork_swarm
      flush chain inet filter meshwork_swarm
      add set inet filter meshwork_swarm_peers4 { type ipv4_addr; }
      flush set inet filter meshwork_swarm_peers4
      add element inet filter meshwork_swarm_peers4 { 10.9.0.11, 10.9.0.12 }
      add rule inet filter meshwork_swarm meta nfproto ipv4 iifname "lo" tcp dport { 2377, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet filter meshwork_swarm meta nfproto ipv4 iifname "lo" udp dport { 4789, 7946 } accept comment "meshwork.swarm: this host"
      add rule inet filter meshwork_swarm ip saddr @meshwork_swarm_peers4 tcp dport 2377 accept comment "meshwork.swarm: management"
      add rule inet filter meshwork_swarm ip saddr @meshwork_swarm_peers4 tcp dport 7946 accept comment "meshwork.swarm: gossip-tcp"
      add rule inet filter meshwork_swarm ip saddr @meshwork_swarm_peers4 udp dport 7946 accept comment "meshwork.swarm: gossip-udp"
      add rule inet filter meshwork_swarm ip saddr @meshwork_swarm_peers4 meta l4proto esp accept comment "meshwork.swarm: encryption"
      add rule inet filter meshwork_swarm ip saddr @meshwork_swarm_peers4 meta secpath exists udp dport 4789 accept comment "meshwork.swarm: data-path-ipsec"
      add rule inet filter meshwork_swarm ip saddr @meshwork_swarm_peers4 udp dport 4789 accept comment "meshwork.swarm: data-path"
      END
      nft list chain inet filter early | grep -q 'jump meshwork_swarm ' || nft 'insert rule inet filter early jump meshwork_swarm comment "meshwork.swarm: ports of the swarm"'
      nft list chain inet filter input | grep -q 'jump meshwork_swarm ' || nft 'insert rule inet filter input jump meshwork_swarm comment "meshwork.swarm: ports of the swarm"'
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

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# What the release 1.11.0 stores. These formats are those of 1.7.0.
# Never edit this file.
# yamllint disable rule:line-length
---
manifest: |
  {
   "format_version": 1,
   "cluster_id": "c1",
   "node_id": "n1",
   "hostname": "node1",
   "node_addr": "10.0.0.11",
   "engine_version": "26.1.5",
   "autolock": false,
   "created": "2026-11-20T15:28:42Z",
   "nodes": [
    {
     "id": "n1",
     "hostname": "node1",
     "role": "manager",
     "address": "10.0.0.11"
    }
   ],
   "availability": ""
  }
suspended_ports:
  io.meshwork.swarm.suspended-ports: '{"Mode": "vip", "Ports": [{"Protocol": "tcp", "PublishMode": "ingress", "PublishedPort": 8080, "TargetPort": 80}], "format_version": 1}'
update_config:
  io.meshwork.swarm.journal.update-config: '{"Order": "stop-first", "Parallelism": 2, "format_version": 1}'
no_update_config:
  io.meshwork.swarm.journal.update-config: '{"format_version": 1}'
parallel_network:
  io.meshwork.swarm.owned: 'true'
  io.meshwork.swarm.journal.parallel-to: back
  io.meshwork.swarm.journal.successor: '{"Attachable": true, "CheckDuplicate": true, "Driver": "overlay", "IPAM": {"Config": [{"Subnet": "10.255.255.0/24"}]}, "Labels": {"a": "b", "io.meshwork.swarm.owned": "true"}, "Name": "back", "Options": {}, "Scope": "swarm", "format_version": 1}'
digest: scrypt$14$8$1$MDEyMzQ1Njc4OWFiY2RlZg==$Yer7MWjQ1CP3W8EkjyzcPE0wm7yeWsC19xOjZDbqDoc=
readdress: node2 manager pause - 10.1.0.12 format_version=1
files:
  /var/lib/meshwork-swarm/availability: |
    pause n1 format_version=1
  /var/lib/meshwork-swarm/daemon.json.previous: |
    {"log-driver": "local"}
  /run/meshwork-swarm/daemon.json: |
    {"engine": "100 4711", "format_version": 1, "reload": ["debug"], "restart": ["log-driver"]}
lock:
  format_version: '1'
  run: laptop/1
  user: alice@laptop
  command: ansible-playbook
  module: services
  host: node1
  process: '4711'
  since: 2026-11-20 15:28:42 UTC
  boot: b1
firewall:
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
        ExecReload=ipset -exist -file /etc/meshwork-swarm/firewall/peers.v4 restore
        ExecReload=-/bin/sh -c 'ipset -quiet destroy meshwork-swarm-4-new; sed s/meshwork-swarm-4/meshwork-swarm-4-new/ /etc/meshwork-swarm/firewall/peers.v4 | ipset -exist restore && ipset swap meshwork-swarm-4-new meshwork-swarm-4; ipset destroy meshwork-swarm-4-new'
        ExecReload=iptables-restore --noflush --wait=10 /etc/meshwork-swarm/firewall/rules.v4
        ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM 2>/dev/null || iptables --wait=10 -t filter -I INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM'
        ExecReload=/bin/sh -c 'iptables --wait=10 -t mangle -C PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED 2>/dev/null || iptables --wait=10 -t mangle -I PREROUTING ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "meshwork.swarm: published ports" -j MESHWORK-PUBLISHED'
        ExecReload=/bin/sh -c 'iptables --wait=10 -t filter -C OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT 2>/dev/null || iptables --wait=10 -t filter -I OUTPUT -p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'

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
      -A INPUT -m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM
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
      COMMIT
      # Completed
  firewalld:
    files:
      /etc/firewalld/direct.xml: |
        <?xml version="1.0" encoding="utf-8"?>
        <direct>
        <rule ipv="ipv4" table="mangle" chain="PREROUTING" priority="0">-s 10.9.0.11,10.9.0.12 ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, peers" -j RETURN</rule>
        <rule ipv="ipv4" table="mangle" chain="PREROUTING" priority="0">-s 10.0.0.0/8 ! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN</rule>
        <rule ipv="ipv4" table="filter" chain="OUTPUT" priority="0">-p udp -m udp --dport 4789 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP</rule>
        <rule ipv="ipv4" table="mangle" chain="PREROUTING" priority="1">! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP</rule>
        </direct>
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
reboot: |
  0b0e4a52-6f6c-4d0b-9d0e-0c6f3c1f7a11 format_version=1
move:
  io.meshwork.swarm.move: '{"constraints": ["node.id!=n1"], "format_version": 2, "update_config": {"Order": "start-first", "Parallelism":
    1}}'
changed_services:
  forced:
    Name: web
    Labels:
      io.meshwork.swarm.move: '{"constraints": [], "forced": true, "format_version": 2, "update_config": {"Order": "start-first", "Parallelism":
        1}}'
    Mode:
      Replicated:
        Replicas: 1
    UpdateConfig:
      Order: start-first
      Parallelism: 1
      Delay: 60000000000
      FailureAction: continue
    TaskTemplate:
      Placement: {}
      ForceUpdate: 1
  scaled:
    Name: web
    Labels:
      io.meshwork.swarm.move: '{"constraints": [], "format_version": 2, "replicas": [2, 3], "update_config": {"Order": "start-first",
        "Parallelism": 1}}'
    Mode:
      Replicated:
        Replicas: 3
    UpdateConfig:
      Order: start-first
      Parallelism: 1
    TaskTemplate:
      Placement: {}
  marked:
    Name: web
    Labels:
      io.meshwork.swarm.move: '{"constraints": ["node.id!=n1"], "format_version": 2, "platforms": [], "replicas": [2, 3], "update_config":
        {"Order": "start-first", "Parallelism": 1}}'
    Mode:
      Replicated:
        Replicas: 3
    UpdateConfig:
      Order: start-first
      Parallelism: 1
      Delay: 60000000000
      FailureAction: continue
    TaskTemplate:
      Placement:
        Constraints:
          - node.id!=n1
        Platforms:
          - OS: none
  held:
    Name: web
    Labels:
      io.meshwork.swarm.hold: '{"constraints": ["node.id!=n3"], "format_version": 1, "max_replicas": [0, 1], "tasks": {"n1": 1, "n2":
        1}}'
    Mode:
      Replicated:
        Replicas: 2
    UpdateConfig:
      Order: start-first
      Parallelism: 1
    TaskTemplate:
      Placement:
        Constraints:
          - node.id!=n3
        MaxReplicas: 1
note: '{"containers": [{"healthy": true, "name": "etcd", "overlays": ["back"], "policy": "always"}], "format_version": 1, "node_id": "n1", "peers": true, "ports": [8080], "services": {"s1": {"data": {"n1": "node1"}, "held": 1, "tasks": 1, "waiting": {"n1": 1}}}}'
deploy_queue:
  format_version: '1'
  run: deploys
  user: alice@laptop
  command: ''
  module: ''
  host: ''
  process: ''
  since: ''
  boot: ''
  queue: '[{"run": "laptop/1", "user": "alice@laptop", "command": "", "module": "", "host": "", "process": "", "since": "", "boot": "", "claims": ["stack shop"], "seconds": 30.0, "renewed": 12.5, "controller": "laptop", "controller_process": 4711}]'
check_label:
  meshwork.swarm.check: '{"port": 8443, "path": "/health", "scheme": "https", "status": [200, 401], "contains": "ok", "headers": {"Host": "shop"}, "timeout": 2, "validate_certs": true}'
swarm_checks:
  - service: web
    port: 8443
    path: /health
    scheme: https
    status:
      - 200
      - 401
    contains: ok
    headers:
      Host: shop
    timeout: 2
    validate_certs: true
  - url: https://shop.example.org/
pinned:
  service_label: io.meshwork.swarm.pinned
  node_label: io.meshwork.swarm.pinned.db
floating: '{"format_version": 1, "addresses": {"10.0.0.100": {"own": "10.0.0.1", "hosts": ["m1", "w1"], "edge": false, "service": "web", "port": 8080, "interface": "eth0"}}, "drained": false, "program": "53a2cbcfe14948daef297f2f6e9eca956c093bec0feb405a78d9b9b85927af42", "keepalived": "385c41cb14c9a67e5b9fa0fddd496d7253fae5aba41637c052ce194e728fa156"}'

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# `make bench`: the same job with the package `ansible`. It reads the same inventory.
- name: Prepare the hosts
  hosts: swarm
  gather_facts: false
  become: true
  tags: [hosts]
  tasks:
    - name: Install Docker and its SDK
      ansible.builtin.apt:
        name: [docker.io, python3-docker]

    - name: Start Docker, now and at boot
      ansible.builtin.systemd_service:
        name: docker
        enabled: true
        state: started

    - name: Load the kernel modules at boot
      ansible.builtin.copy:
        content: "{{ ['br_netfilter', 'overlay', ''] | join('\n') }}"
        dest: /etc/modules-load.d/bench.conf
        mode: "0644"

    - name: Forward and filter the packets of containers
      ansible.posix.sysctl:
        name: net.{{ item }}
        value: "1"
      loop: [ipv4.ip_forward, bridge.bridge-nf-call-iptables]

    - name: Open the ports of the swarm for its hosts
      ansible.builtin.iptables:
        chain: INPUT
        source: "{{ ansible_host | regex_replace('[0-9]+$', '0/24') }}"
        protocol: "{{ item.split('/') | last }}"
        destination_port: "{{ item.split('/') | first }}"
        jump: ACCEPT
      loop: [2377/tcp, 7946/tcp, 7946/udp, 4789/udp]

- name: Create the swarm
  hosts: swarm
  gather_facts: false
  tags: [swarm]
  vars:
    bench_manager: "{{ hostvars[groups['swarm_managers'] | first] }}"
  tasks:
    - name: Create a new swarm
      community.docker.docker_swarm:
        state: present
        advertise_addr: "{{ ansible_host }}"
        default_addr_pool: "{{ swarm_settings.default_addr_pool | default(omit) }}"
        subnet_size: "{{ swarm_settings.subnet_size | default(omit) }}"
      when: inventory_hostname in groups['swarm_managers']
      no_log: true
      register: bench_swarm

    - name: Join the workers
      community.docker.docker_swarm:
        state: join
        advertise_addr: "{{ ansible_host }}"
        remote_addrs: ["{{ bench_manager.ansible_host }}"]
        join_token: "{{ bench_manager.bench_swarm.swarm_facts.JoinTokens.Worker }}"
      when: inventory_hostname in groups['swarm_workers']
      no_log: true

- name: Create networks and services
  hosts: swarm_managers
  gather_facts: false
  tags: [objects]
  tasks:
    - name: Create networks
      community.docker.docker_network:
        name: "{{ item.name }}"
        driver: overlay
        ipam_config: "{{ item.subnets }}"
      loop: "{{ swarm_networks }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Create services
      community.docker.docker_swarm_service:
        name: "{{ item.name }}"
        image: "{{ item.image }}"
        replicas: "{{ item.replicas }}"
        networks: "{{ item.networks }}"
      loop: "{{ swarm_services }}"
      loop_control:
        label: "{{ item.name }}"

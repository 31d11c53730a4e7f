# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# `make bench`: community_docker.yml, and what else a first run of `site` leaves behind: a limit on logs, ports that are closed to
# others and saved, and tasks that have run for 5 s. Only its first run is measured, since its commands always report a change.
- name: Build the swarm with the result of site
  hosts: swarm
  become: true
  gather_facts: false
  vars:
    bench_manager: "{{ hostvars[groups['swarm_managers'] | first] }}"
  tasks:
    - name: Install Docker and its SDK
      ansible.builtin.apt:
        name: [docker.io, python3-docker]

    - name: Limit the logs
      ansible.builtin.copy:
        dest: /etc/docker/daemon.json
        content: '{"log-opts": {"max-size": "20m", "max-file": "5"}}'
        mode: "0644"
      register: bench_settings

    - name: Start Docker with these settings, now and at boot
      ansible.builtin.systemd_service:
        name: docker
        state: "{{ 'restarted' if bench_settings is changed else 'started' }}"
        enabled: true

    - name: Load the kernel modules at boot
      ansible.builtin.copy:
        dest: /etc/modules-load.d/bench.conf
        content: "overlay\nbr_netfilter\n"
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
        protocol: "{{ item.0 }}"
        destination_port: "{{ item.1 }}"
        jump: ACCEPT
      loop: [[tcp, 2377], [tcp, 7946], [udp, 7946], [udp, 4789]]

    - name: Close them for all others
      ansible.builtin.iptables:
        chain: INPUT
        protocol: "{{ item.0 }}"
        destination_ports: "{{ item.1 }}"
        jump: REJECT
      loop: [[tcp, [2377, 7946]], [udp, [7946, 4789]]]

    - name: Save the rules
      ansible.builtin.shell: iptables-save >/etc/iptables.rules

    - name: Create a new swarm
      community.docker.docker_swarm:
        state: present
        advertise_addr: "{{ ansible_host }}"
        default_addr_pool: "{{ swarm_settings.default_addr_pool }}"
      when: inventory_hostname in groups['swarm_managers']
      register: bench_swarm
      no_log: true

    - name: Join the workers
      community.docker.docker_swarm:
        state: join
        advertise_addr: "{{ ansible_host }}"
        remote_addrs: ["{{ bench_manager.ansible_host }}"]
        join_token: "{{ bench_manager.bench_swarm.swarm_facts.JoinTokens.Worker }}"
      when: inventory_hostname in groups['swarm_workers']
      no_log: true

    - name: Create networks
      community.docker.docker_network:
        name: "{{ item.name }}"
        driver: overlay
        ipam_config: "{{ item.subnets }}"
      loop: "{{ swarm_networks }}"
      run_once: true

    - name: Create services
      community.docker.docker_swarm_service:
        name: "{{ item.name }}"
        image: "{{ item.image }}"
        replicas: "{{ item.replicas }}"
        networks: "{{ item.networks }}"
      loop: "{{ swarm_services }}"
      run_once: true

    # one command for all services would watch them one after another
    - name: Wait until the tasks have run for 5 s
      ansible.builtin.command:
        cmd: xargs --max-procs 0 --max-args 1 docker service scale
        stdin: "{{ swarm_services | selectattr('replicas') | map(attribute='name') | map('regex_replace', '$', '=1') | join(' ') }}"
      run_once: true

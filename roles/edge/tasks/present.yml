# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the nodes, services and tasks
  meshwork.swarm.cluster_info:
    gather: [nodes, services, tasks]
  register: edge_swarm
  run_once: true
  delegate_to: "{{ edge_manager }}"

- name: Read the node ID of this host
  meshwork.swarm.cluster_info:
  register: edge_node
  # without Docker, this host is not a node
  failed_when: false

- name: Plan the search for other programs on the ports of the services
  meshwork.swarm._decide:
    what: list_idle_endpoints
  register: __edge_idle

- name: Read the certificates and the listening sockets
  meshwork.swarm._edge_host:
    certificates: "{{ edge_certificates }}"
    endpoints: "{{ __edge_idle.endpoints }}"
  register: edge_host

- name: Plan the configuration from the labels of the services
  meshwork.swarm._decide:
    what: plan_haproxy
  register: __edge_plan

- name: Install HAProxy
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: packages
  vars:
    maintenance_packages: [haproxy]

- name: Check whether the HAProxy unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/meshwork-swarm-edge.service
    get_checksum: false
  register: edge_unit_before

- name: Create the HAProxy unit
  ansible.builtin.template:
    src: meshwork-swarm-edge.service.j2
    dest: /etc/systemd/system/meshwork-swarm-edge.service
    mode: "0644"
  register: edge_unit

- name: Check whether needrestart is installed
  ansible.builtin.stat:
    path: /etc/needrestart/conf.d
  register: __edge_needrestart

- name: Keep unattended updates from restarting HAProxy and the floating addresses
  ansible.builtin.copy:
    content: |
      $nrconf{override_rc}{qr(^meshwork-)} = 0;
    dest: /etc/needrestart/conf.d/meshwork-swarm-edge.conf
    mode: "0644"
  when: __edge_needrestart.stat.exists

- name: Create the configuration directory
  ansible.builtin.file:
    path: /etc/meshwork-swarm-edge
    state: directory
    mode: "0750"

- name: Link the certificates and their keys
  ansible.builtin.file:
    path: "{{ item.key }}"
    src: "{{ item.value }}"
    state: link
    follow: false
  loop: "{{ __edge_plan.links | dict2items }}"

- name: List the linked certificates
  ansible.builtin.copy:
    dest: "{{ item.key }}"
    content: "{{ item.value }}"
    mode: "0640"
  loop: "{{ __edge_plan.files | dict2items }}"

- name: Write the HAProxy configuration
  block:
    - name: Check and write the HAProxy configuration
      ansible.builtin.copy:
        content: "{{ __edge_plan.configuration }}"
        dest: /etc/meshwork-swarm-edge/haproxy.cfg
        mode: "0640"
        validate: haproxy -c -f %s
      diff: "{{ ansible_diff_mode and not __edge_plan.has_secret }}"
      register: edge_config_file
  rescue:
    - name: Show why HAProxy refuses the configuration
      meshwork.swarm._decide:
        what: explain_haproxy_refusal

- name: Announce the restart of HAProxy
  meshwork.swarm._show:
    msg: >-
      {{ inventory_hostname }}: HAProxy restarts, which ends its current connections. The unit meshwork-swarm-edge.service has changed, and a reload would
      not apply this.
  when: __edge_restart

- name: Start or restart HAProxy
  ansible.builtin.systemd_service:
    name: meshwork-swarm-edge.service
    enabled: true
    state: "{{ 'restarted' if __edge_restart else 'started' }}"
    daemon_reload: "{{ edge_unit is changed }}"
  register: edge_service
  # in check mode, a new unit does not exist yet
  when: not (ansible_check_mode and not edge_unit_before.stat.exists)

# After a failed reload in an earlier run, the file is up to date, but HAProxy still uses the old configuration.
- name: Reload HAProxy unless it uses this configuration
  meshwork.swarm._edge_reload:
    seconds: "{{ edge_reload_timeout }}"

- name: Open the HAProxy ports in firewalld or ufw
  meshwork.swarm._open_ports:
    ports: "{{ __edge_plan.ports }}"
    zone: "{{ edge_firewalld_zone | default(omit, true) }}"

- name: Show the routes
  meshwork.swarm._show:
    msg: "{{ ['Routes on ' ~ inventory_hostname ~ ':'] + __edge_plan.routes | default(['  none'], true) }}"

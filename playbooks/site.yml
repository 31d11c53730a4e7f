# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Reads all hosts, shows one plan, and then runs only the roles that have something to do.
- name: Configure the swarm
  hosts: "{{ groups | meshwork.swarm.swarm_group }}"
  gather_facts: false
  become: true
  tasks:
    - name: Read the swarm membership of all hosts
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
        tasks_from: before_install
      vars:
        live_manager_needs: [swarm, members]
      tags: [always]

    - name: Read the networks of the swarm and their containers, if any host has attachments
      meshwork.swarm.cluster_info:
        gather: [networks, attachments]
      # the role attachments gives it to its module
      register: attachments_info
      run_once: true
      # must be a host name even if the task is skipped
      delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"
      when:
        - live_manager_host | length > 0
        - ansible_play_hosts | map('extract', hostvars) | selectattr('swarm_attachments', 'defined') | list | length > 0
      tags: [attachments]

    - name: Resolve the images of services and stacks
      ansible.builtin.include_role:
        name: meshwork.swarm.images
        tasks_from: references
        apply:
          tags: [always]
      when:
        # without a live manager, the role images does this after the installation of Docker
        - swarm_images is defined and live_manager_host | length > 0
        # also with --skip-tags images: without the references, services would get other images
        - ansible_run_tags | intersect(['all', 'tagged', 'images', 'services', 'stacks']) | length > 0
      tags: [always]

    - name: Plan the changes of each host
      meshwork.swarm.host_plan:
      register: site_host_plan
      tags: [always]

    - name: Test the ports of hosts that will join
      ansible.builtin.include_role:
        name: meshwork.swarm.preflight
        tasks_from: hosts
        apply:
          tags: [cluster, preflight]
      when:
        - live_manager_view.new_hosts | length > 0
        # the addresses and networks must be valid
        - ansible_play_hosts | map('extract', hostvars, ['site_host_plan', 'mistakes']) | select | list | length == 0
      tags: [cluster, preflight]

    - name: Show the plan
      meshwork.swarm.site_plan:
        path: "{{ site_plan_path | default(omit) }}"
      register: site_plan
      run_once: true
      tags: [always]

    - name: End the run if there is nothing to do
      ansible.builtin.meta: end_play
      when: ansible_check_mode or site_plan.roles | length == 0
      tags: [always]

    - name: Install and configure Docker
      ansible.builtin.include_role:
        name: meshwork.swarm.engine
        apply:
          tags: [engine]
      when: "'engine' in site_plan.roles"
      tags: [engine]

    - name: Configure the kernel and the network services of the hosts
      ansible.builtin.include_role:
        name: meshwork.swarm.host
        apply:
          tags: [host]
      when: "'host' in site_plan.roles"
      tags: [host]

    - name: Read the hosts again after Docker was installed or restarted
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
        apply:
          tags: [always]
      when: live_manager_info.addresses is not defined or live_manager_host in ansible_play_hosts_all | difference(ansible_play_hosts)
      tags: [always]

    - name: Configure the firewalls
      ansible.builtin.include_role:
        name: meshwork.swarm.firewall
        apply:
          tags: [firewall]
      when: "'firewall' in site_plan.roles"
      tags: [firewall]

    - name: Pull or copy the images of services and stacks
      ansible.builtin.include_role:
        name: meshwork.swarm.images
        apply:
          tags: [images, services, stacks]
      when: "swarm_images is defined and ('images' in site_plan.roles or images_references is not defined)"
      tags: [images, services, stacks]

    - name: Create the swarm, and join the hosts
      ansible.builtin.include_role:
        name: meshwork.swarm.cluster
        apply:
          tags: [cluster]
      when: "'cluster' in site_plan.roles"
      tags: [cluster]

    - name: Set the roles, availability and labels of the nodes
      ansible.builtin.include_role:
        name: meshwork.swarm.nodes
        apply:
          tags: [nodes]
      when: "'nodes' in site_plan.roles"
      tags: [nodes]

    - name: Close the ports of managers on demoted nodes
      ansible.builtin.include_role:
        name: meshwork.swarm.firewall
        apply:
          tags: [nodes]
      vars:
        firewall_role: worker
      when: nodes_demoted | default(false)
      tags: [nodes]

    - name: Pull or copy the images to nodes with new labels or roles
      ansible.builtin.include_role:
        name: meshwork.swarm.images
        apply:
          tags: [images, services, stacks]
      when: swarm_images is defined and nodes_result is defined and nodes_result is changed
      tags: [images, services, stacks]

    - name: Configure the ingress network
      ansible.builtin.include_role:
        name: meshwork.swarm.ingress
        apply:
          tags: [ingress]
      when: "'ingress' in site_plan.roles"
      tags: [ingress]

    - name: Create and update networks
      ansible.builtin.include_role:
        name: meshwork.swarm.networks
        apply:
          tags: [networks]
      vars:
        networks_services_follow: "{{ 'services' in site_plan.roles }}"
      when: "'networks' in site_plan.roles"
      tags: [networks]

    - name: Create and update secrets, configs and services
      ansible.builtin.include_role:
        name: meshwork.swarm.services
        apply:
          tags: [services]
      when: "'services' in site_plan.roles"
      tags: [services]

    - name: Deploy the stacks
      ansible.builtin.include_role:
        name: meshwork.swarm.stacks
        apply:
          tags: [stacks]
      when: "'stacks' in site_plan.roles"
      tags: [stacks]

    - name: Remove networks that services no longer use
      ansible.builtin.include_role:
        name: meshwork.swarm.networks
        tasks_from: removed
        apply:
          tags: [networks]
      when: "'networks' in site_plan.roles and 'services' in site_plan.roles"
      tags: [networks]

    - name: Connect containers to networks
      ansible.builtin.include_role:
        name: meshwork.swarm.attachments
        apply:
          tags: [attachments]
      when: "'attachments' in site_plan.roles"
      tags: [attachments]

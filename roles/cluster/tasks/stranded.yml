# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# These nodes were promoted behind a closed port, which is open now. The swarm has moved their tasks, so they need no drain.
- name: Restart Docker on nodes whose promotion has failed
  when: inventory_hostname in cluster_states.stranded and not ansible_check_mode
  block:
    - name: Read whether the node has returned without a restart
      meshwork.swarm.cluster_info:
      register: __cluster_stranded

    - name: Reset the start limit of Docker, since systemd refuses a fourth start within a minute
      ansible.builtin.command: systemctl reset-failed docker.service
      changed_when: true
      when: __cluster_stranded.membership.state == 'error'

    - name: Restart Docker
      ansible.builtin.systemd_service:
        name: docker
        state: restarted
      when: __cluster_stranded.membership.state == 'error'

    # the next comparison of the hosts reports a node that has not returned
    - name: Wait until the node is a manager
      meshwork.swarm.cluster_info:
      register: __cluster_stranded
      until: >-
        __cluster_stranded is failed or __cluster_stranded.membership.live_manager or __cluster_stranded.membership.state == 'locked'
        or __cluster_stranded.attempts >= 20
      retries: 20
      delay: 3

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install what the download and the package manager need
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/packages.yml"
  vars:
    __engine_list: prerequisites
  when: __engine_install.prerequisites | length > 0

- name: Add the key and the repository
  vars:
    __engine_key: "{{ '/etc/apt/keyrings/docker.asc' if __engine_install.manager == 'apt' else '/etc/pki/rpm-gpg/RPM-GPG-KEY-docker' }}"
  block:
    - name: Create the directory for the signing key
      ansible.builtin.file:
        path: "{{ __engine_key | dirname }}"
        state: directory
        mode: "0755"

    - name: Download the signing key
      ansible.builtin.get_url:
        url: "{{ engine_repository_key | default(__engine_repository ~ '/gpg', true) }}"
        dest: "{{ __engine_key }}"
        checksum: "{{ engine_repository_key_checksum | default(omit, true) }}"
        mode: "0644"

    # the module deb822_repository would need the package python3-debian
    - name: Add Docker's repository for apt
      ansible.builtin.copy:
        dest: /etc/apt/sources.list.d/docker.sources
        content: |
          Types: deb
          URIs: {{ __engine_repository }}
          Suites: {{ engine_repository_release | default(__engine_install.codename, true) }}
          Components: {{ engine_repository_channel }}
          Signed-By: {{ __engine_key }}
        mode: "0644"
      diff: false
      when: __engine_install.manager == 'apt'

    - name: Add Docker's repository for dnf
      ansible.builtin.yum_repository:
        name: "docker-ce-{{ engine_repository_channel }}"
        file: docker-ce
        description: Packages of the Docker Engine from Docker
        baseurl: "{{ __engine_repository }}/{{ engine_repository_release | default('$releasever', true) }}/$basearch/{{ engine_repository_channel }}"
        gpgcheck: true
        gpgkey: "file://{{ __engine_key }}"
      when: __engine_install.manager != 'apt'

- name: Find the requested versions in the repository
  meshwork.swarm.daemon_config:
    _phase: configure_engine
  register: engine_config

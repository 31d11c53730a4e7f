# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create a folder for the archive on the controller
  ansible.builtin.tempfile:
    state: directory
    prefix: meshwork-swarm-
  register: images_local_folder
  delegate_to: localhost
  become: false

# A host and the controller exchange files as the user of the connection, who can differ from root.
- name: Create a folder for the archive where the images are
  ansible.builtin.tempfile:
    state: directory
    path: /var/tmp
    prefix: meshwork-swarm-
  register: images_folder
  when: images_from.become
  delegate_to: "{{ images_from.host }}"
  become: false

- name: Copy the images to the controller
  vars:
    __images_file: "{{ (images_folder if images_from.become else images_local_folder).path }}/images.tar"
  block:
    - name: Save the images
      ansible.builtin.shell:
        cmd: "umask 022 && docker image save {{ images_missing.images | map('quote') | join(' ') }} > {{ __images_file | quote }}"
      changed_when: true
      delegate_to: "{{ images_from.host }}"
      become: "{{ images_from.become }}"

    - name: Fetch the archive
      ansible.builtin.fetch:
        src: "{{ __images_file }}"
        dest: "{{ images_local_folder.path }}/images.tar"
        flat: true
      when: images_from.become
      delegate_to: "{{ images_from.host }}"
      become: false
  always:
    - name: Remove the folder
      ansible.builtin.file:
        path: "{{ images_folder.path }}"
        state: absent
      when: images_from.become
      delegate_to: "{{ images_from.host }}"
      become: true

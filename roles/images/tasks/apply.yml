# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find missing images
  meshwork.swarm._images:
    _phase: find_missing_images
  check_mode: true
  register: images_found
  # this only plans: the later tasks report the changes
  changed_when: false

- name: Check that --limit excludes no host that needs the new images
  meshwork.swarm._decide:
    what: list_missing_images
  register: images_missing
  run_once: true

- name: Save the missing images where they were built
  ansible.builtin.include_tasks:
    file: archive.yml
    apply:
      run_once: true
  when: images_missing.images | length > 0 and not ansible_check_mode

- name: Change the images of this host
  # services must not change if a node cannot get their images
  any_errors_fatal: true
  block:
    - name: Pull, load and remove images
      meshwork.swarm._images:
        _phase: load_images
  always:
    - name: Remove the archive from the controller
      ansible.builtin.file:
        path: "{{ images_local_folder.path }}"
        state: absent
      when: images_local_folder.path is defined
      run_once: true
      delegate_to: localhost
      become: false

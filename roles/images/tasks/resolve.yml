# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the host from which images are copied
  meshwork.swarm._decide:
    what: choose_image_source
  register: images_from
  run_once: true

- name: List the images on this host
  ansible.builtin.command:
    # a template of Docker, which ansible-lint reads as one of Ansible
    argv: [docker, image, ls, --no-trunc, --format, !unsafe "{{.Repository}}:{{.Tag}} {{.ID}}"]  # noqa: jinja[invalid]
  register: images_source
  # docker image ls changes nothing
  changed_when: false
  check_mode: false
  when: images_from.copies
  run_once: true
  delegate_to: "{{ images_from.host | default('localhost') }}"
  become: "{{ images_from.become | default(false) }}"

- name: Resolve the images
  meshwork.swarm._image_references:
    _phase: resolve_images
  register: images_references
  run_once: true
  delegate_to: "{{ images_manager }}"

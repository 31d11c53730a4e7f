---
- name: Tell users who manages this host
  ansible.builtin.copy:
    content: "Ansible manages this host and its Docker.\n"
    dest: /etc/motd
    mode: "0644"

---
- name: Configure the hosts, the swarm and the blog
  hosts: swarm
  become: true
  roles:
    - base
    - meshwork.swarm.site
    - blog

---
bugfixes:
  - cluster - if ``swarm_address`` of a member is not an address of its host, the run says so, and prints the line that corrects it. Before, it
    advised the playbook ``readdress``, which refuses such an address. The same holds for ``swarm_data_path_addr`` and ``swarm_listen_addr``.

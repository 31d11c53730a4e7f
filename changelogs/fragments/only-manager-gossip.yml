---
bugfixes:
  - recover, reboot, upgrade and each restart of Docker - an only manager that was promoted after the workers had started stayed outside of the gossip,
    and its containers reached no other node. After 70 seconds it now calls the other nodes, as ``mend`` does, through Docker's diagnostic server on 127.0.0.1.

---
bugfixes:
  - doctor, trace - On Engine 28 and 29, a healthy swarm with a published port no longer has a finding. Each table of iptables and each chain of
    nftables is checked with the address and port that a packet has there, before or after DNAT.
  - doctor - Finds rules that drop or redirect packets in the table security, in the nat chains of nftables, by the original port
    (``--ctorigdstport``), and for ports in host mode.
  - doctor, preflight - The disk checks also cover ``/var/lib/containerd``, where the containerd image store keeps images.
  - doctor - Finds a published port that another program uses also on Engine 29.
  - mend - On Engine 29 and 25.0.13 or newer, missing IPsec states are repaired by a restart of Docker. A new container does not restore them there.
  - verify, trace - With IPv6 addresses for the nodes, the routing mesh is tested over IPv4. ``verify`` says that it does not serve IPv6 clients.
minor_changes:
  - mend - After the repairs, the role waits until nodes and tasks are stable, and no longer for a fixed time.
  - doctor - Names a host that still has containers or networks of an earlier swarm (F117). ``mend`` restarts Docker there.

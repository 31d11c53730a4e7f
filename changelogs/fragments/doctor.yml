---
minor_changes:
  - doctor - connects to each published TCP port of a service on each node, and reports those that do not answer (F118).
  - doctor - reports hosts and containers whose nameservers do not answer (F119), and an interrupted replacement of the ingress network (F123).
  - >-
    doctor - names why a task does not run: its memory limit, its health check, a missing program, user or mount (F120), a full file
    system, a constraint that no node meets any more, a restart policy without further attempts, or a paused update (F121).
  - doctor - reports services and containers on a network that does not allow their team or stack (F122).
  - doctor - lists what it has not checked, such as Windows nodes, and mentions empty nodes. These ``notes`` do not fail the run.
  - doctor - reads the rules of nftables with libnftables on hosts without the program ``nft``.
bugfixes:
  - >-
    doctor - a drop policy in nftables or in another table of iptables, and a rule before those of Docker in the table nat, are no longer
    reported as missing rules of Docker. So ``mend`` does not restart Docker for them.
  - mend - no longer restarts Docker for kernel parameters, for an interface of the host, or for Engines whose IPsec is not compatible.
  - doctor - no longer blames ``rp_filter``, the routing rules of a VPN or different versions of Docker without evidence.
  - doctor - the numbers of running and of required tasks are correct for global services and for paused updates.

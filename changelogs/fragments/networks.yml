---
security_fixes:
  - firewall - on Engine 29, the role did not notice that a reload of firewalld had removed the rules of encrypted networks, so the node kept sending
    cleartext. It now restarts Docker there, as it does for older Engines.
bugfixes:
  - services, stacks - two services with the same short name on a network, such as ``app`` of two stacks behind one proxy, get a warning
    and are deployed. 1.3.0 refused them.
  - networks - on Engine 29, each run after the first failed for a config-only network with a subnet, and ``adopt`` left the subnet out.
  - networks - the plan refuses an overlay network with an IPv6 subnet on Engines 27 to 29, which never allocate it. If Docker does not
    allocate a network for another reason, a run on the leader shows the reason from its journal.
  - upgrade, engine - the plan refuses to take the managers to Engine 27 to 29 while a service uses an overlay network with an IPv6 subnet,
    because none of its tasks would start again. ``engine_allow_incompatible`` accepts this.
  - networks - on Engine 29, a replacement lost single requests to aliases, such as the short names in a stack.
  - ingress - on Engine 29, the bypass lost single requests when the ports were published again.
  - site - the plan does not warn about a missing config-only network that the same run creates.
  - recover, readdress - if ``swarm_address`` is an interface, they accept the host that holds a floating address. ``cluster_info`` leaves
    floating addresses out of ``interfaces``.
minor_changes:
  - services - the plan warns about a service with labels for Traefik that shares no network with Traefik.
  - services, verify - the plan warns about virtual IPs on a network with several subnets, and ``verify`` tests them also without a known port.

---
bugfixes:
  - >-
    firewall, preflight, doctor, trace - all judge the rules of a host in the same way. For example, a rule that accepts only multicast
    no longer hides that ESP is dropped.
  - firewall - the guard and the role move Docker's rule for encryption before a rule that may accept the packet, such as one with an ipset.
  - firewall - ``state=absent`` also checks the rules of nftables for IPv6.
  - firewall, doctor - other names of Docker's chains, or an unknown match in its rule for encryption, no longer count as lost rules.
  - doctor - the name of a table of nftables no longer includes the program that owns it.

---
minor_changes:
  - networks, services - the help shows short forms such as ``subnet`` and ``"8080:80"``.
bugfixes:
  - networks - the help no longer claims that services on bridge, macvlan and ipvlan networks need ``dnsrr``, and no longer
    recommends the deprecated filter ``host_addresses``.

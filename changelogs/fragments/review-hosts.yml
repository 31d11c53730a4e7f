---
bugfixes:
  - >-
    firewall, doctor - the rules of Docker in a table that iptables cannot list no longer count as missing. The run names the table,
    and neither makes nor advises a restart of Docker for them.
breaking_changes:
  - >-
    edge - a route whose name no certificate has answers over plain HTTP, also with ``edge_redirect_to_https``. To keep its redirect,
    add the name to a certificate before you run ``edge``.

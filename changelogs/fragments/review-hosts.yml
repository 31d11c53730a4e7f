---
bugfixes:
  - >-
    firewall, doctor - the rules of Docker in a table that iptables cannot list no longer count as missing. The run names the table,
    and neither makes nor advises a restart of Docker for them.
breaking_changes:
  - >-
    edge - a route whose name no certificate has answers over plain HTTP by default. To keep its redirect,
    set ``edge_redirect_to_https: true``, which redirects every name, or add the name to a certificate before you run ``edge``.

---
bugfixes:
  - site, preflight - if a slow host begins the test of the ports after another one has stopped waiting, the run says so. Before, it blamed a firewall.
  - site - if the only manager stops answering before a host joins, the run says so. Before, it advised ``--limit``.

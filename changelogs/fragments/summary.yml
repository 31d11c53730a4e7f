---
release_summary: |-
  A service with local data waits for its node, one stack or service can be deployed alone, and a failed deploy says why.
  ``site`` fits networks to tunnels, and ``readdress`` repairs a node whose address has changed. Read docs/upgrading.md first.

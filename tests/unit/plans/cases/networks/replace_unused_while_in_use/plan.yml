---
problems:
  - 'networks[0] (back): encrypted is true, not false. The network is in use by web. Set `replace: rolling` to recreate it with rolling
    updates of these services.'

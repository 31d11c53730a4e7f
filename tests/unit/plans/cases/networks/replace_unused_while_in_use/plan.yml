---
problems:
  - 'networks[0] (back): encrypted is True, not False. The network is in use by web. Set `replace: rolling` to recreate it with rolling
    updates of these services.'

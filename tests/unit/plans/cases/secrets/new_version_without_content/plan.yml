---
problems:
  - 'secrets[0] (db): version from unset to ''2'' needs a new secret, and the entry has no content. Set `content`.'

---
problems:
  - 'network ingress: this is the ingress network, which this list cannot remove. Remove it from this list.'

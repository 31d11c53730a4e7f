---
steps: []

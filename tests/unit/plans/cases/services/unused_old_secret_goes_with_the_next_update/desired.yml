---
services:
  - name: api
    hostname: a

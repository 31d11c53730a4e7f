---
networks:
  - name: back
    subnets:
      - subnet: ''

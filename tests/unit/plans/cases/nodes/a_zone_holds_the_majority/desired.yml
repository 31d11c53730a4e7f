---
nodes:
  - id: w6tr3fmbb2z1gp6wq4ygti0eh
    role: manager
    labels: {zone: b}

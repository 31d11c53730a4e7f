---
bugfixes:
  - doctor - on Engine 29.7, ports that answer were reported as closed (F124 or F49) after a rolling change of the ports.

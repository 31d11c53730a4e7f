---
security_fixes:
  - firewall - after a canceled or failed change of a limited port, the next run keeps the limit of the old port while old tasks still serve it.

---
bugfixes:
  - A new hostname in a constraint no longer starts a service without its data after its node was down for a day.

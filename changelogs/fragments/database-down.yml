---
bugfixes:
  - services - while a database was down after a failed deploy, another volume or major version was only a warning.
  - services - a database without ``pinned`` could leave its node with a new volume, and then started empty after a return to the old one.

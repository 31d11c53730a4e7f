---
minor_changes:
  - The playbook ``exec`` runs a command in a task of a service, or prints the ``ssh`` line for a shell there.
  - The example ``inventories/one-server`` runs a Compose file with PostgreSQL, HTTPS and backups on one server.
  - The manual has a page for each playbook.

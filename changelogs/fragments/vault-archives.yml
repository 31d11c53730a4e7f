---
bugfixes:
  - restore, images - an archive in Ansible Vault is sent from memory. Before, its plain text passed through a temporary file on the controller.

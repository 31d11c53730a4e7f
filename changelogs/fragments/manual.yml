---
minor_changes:
  - The schema of the inventory has the variables of the roles and of the playbooks, such as ``scale_services``, ``adopt_path`` and ``site_plan_path``.
  - "``make docs`` renders the manual and the reference of the modules, the roles and the inventory plugin as one site."

---
bugfixes:
  - >-
    A file in your folder ``tasks`` ran in place of a role's own file of the same name, such as ``deploy.yml`` or ``rules.yml``. The run could end
    with 0 without the work of the role.

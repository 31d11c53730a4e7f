---
bugfixes:
  - The problems and warnings of playbooks and roles name an object, such as ``service web``, in place of its position in the options of a module.
  - services, stacks - the warning about a long ``update_config.monitor`` names the timeout variable of the role, if you have set it.

---
problems:
  - 'node1: this is the only manager, so it cannot leave and join again. Docker must restart on it, and on the workers to find it. To
    accept this, run the playbook readdress with `-e readdress_allow_interruption=true`.'
summary:
  - 'node1: this is the only manager, so it cannot leave and join again. Docker must restart on it, and on the workers to find it. To
    accept this, run the playbook readdress with `-e readdress_allow_interruption=true`.'

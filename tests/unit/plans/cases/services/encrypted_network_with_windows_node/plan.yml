---
problems:
  - 'services[0] (anywhere): Docker can run its tasks on Windows (win1), which cannot use the encrypted network back. Add the constraint
    `node.platform.os == linux`.'

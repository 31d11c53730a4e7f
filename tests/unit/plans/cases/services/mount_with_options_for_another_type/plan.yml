---
error: 'services[0] (web).mounts[0].bind_options: {propagation: rslave} is not valid. Use bind_options only for type bind, not tmpfs.'

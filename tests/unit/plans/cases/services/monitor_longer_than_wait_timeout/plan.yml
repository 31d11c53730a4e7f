---
problems:
  - 'services[0] (api): Docker monitors new tasks for 2m (update_config.monitor), but the run waits only 60 s. Raise swarm_wait_timeout,
    or the option wait_timeout of the module.'

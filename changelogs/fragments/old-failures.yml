---
bugfixes:
  - services, stacks - a retry completes an update that Docker paused because it could not pull the image. Before, the old tasks stayed, also with exit code 0.
  - site - a deploy no longer blames its release for the dead port of another service whose own release had failed earlier.
  - containers - a container that crashed before a run, and that the run does not change, no longer stops the later work. The run fails at its end.
  - scale - the playbook no longer waits for a failing service whose number of replicas stays.
  - rollback - it no longer returns to the first release of a service if that one never ran.

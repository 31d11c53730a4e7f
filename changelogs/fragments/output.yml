---
minor_changes:
  - The progress of an update, and the message after its timeout, count the old tasks that still run.
  - A schedule of a job in the syntax of cron is one problem, with the calendar event to write in its place.
  - The drift gate and the pipelines of the manual also fail for a service or a stack that is in no file.
  - With ``display_included_hosts = false`` in the ``ansible.cfg`` of Get started, a release prints 12 lines beside its progress and the recap.
bugfixes:
  - The line ``[ERROR]`` of a failure no longer says "See below", where the problems were above it.
  - stacks - the refusal to take over a service names the variables, labels and values that it would lose.
  - A run shows the first 100 problems of an entry, and the number of the others. A long entry of a label is cut.

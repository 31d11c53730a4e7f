---
minor_changes:
  - site - with only the tags ``networks``, ``services`` and ``stacks``, it reads one manager, unless a change needs the other hosts. A first run
    needs fewer module runs.

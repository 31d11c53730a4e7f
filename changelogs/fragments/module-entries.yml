---
bugfixes:
  - Modules now return their objects in the order of the entries, and read an unquoted port such as ``80:22`` as it was typed.

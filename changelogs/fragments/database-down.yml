bugfixes:
  - services - while a database was down after a failed deploy, another volume or major version was only a warning.

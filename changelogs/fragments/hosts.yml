breaking_changes:
  - >-
    The playbook and the role ``backup`` encrypt the archive with the vault password of the run. Without one and without autolock, they refuse before
    the drain. Give scheduled runs ``--vault-password-file``, and ``restore`` the same password. If your own tool reads or encrypts the archive, write
    ``backup_encrypt: false``. Delete ``backup_require_autolock``, which is refused as unknown. Older archives still restore.
  - >-
    Without a vault password, ``adopt`` refuses to write credentials. Add ``--ask-vault-pass``, or ``-e adopt_encrypt=false`` for cleartext.

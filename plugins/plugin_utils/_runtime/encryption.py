# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a run can encrypt the secrets that it writes on the controller."""

from ansible.errors import AnsibleError

from .ansible_internals import encrypting_password, has_vault_password
from .vault import PASSWORD_OPTIONS


def encryption_problem(subject: str, variable: str) -> str:
    """Return why this run cannot encrypt a file, "" if it can. `subject` says what the file has, and `variable` accepts cleartext."""
    if not has_vault_password():
        fix = f"Add {PASSWORD_OPTIONS}. To accept cleartext, add `-e {variable}=false`."
        return f"{subject} in cleartext, because this run has no vault password. {fix}"
    try:
        password = encrypting_password()
    except AnsibleError as error:
        return f"Ansible cannot encrypt: {str(error).rstrip('.')}. Correct vault_encrypt_identity in ansible.cfg."
    if password.identity in password.rivals:
        fix = "Give only one, or give each its own ID with --vault-id and set vault_encrypt_identity in ansible.cfg."
        return f"This run has several vault passwords with the ID {password.identity}, and cannot know which one must encrypt. {fix}"
    if password.rivals:
        names = ", ".join(dict.fromkeys((password.identity, *password.rivals)))
        fix = "Name it with vault_encrypt_identity in ansible.cfg, or with ANSIBLE_VAULT_ENCRYPT_IDENTITY."
        return f"This run has the vault passwords {names}, and cannot know which one must encrypt. {fix}"
    return ""

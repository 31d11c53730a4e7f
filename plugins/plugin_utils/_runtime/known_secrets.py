# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the values from the vault, the contents of secrets and the credentials in `env`, so that no result of a module shows them.

Ansible does not record from which variables a template made a text. So the output is searched for their values.
"""

import base64
import functools
import json
import math
import re
import shlex
import string
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from typing import Any
from urllib.parse import quote, quote_plus

from ansible.errors import AnsibleError
from ansible.parsing.vault import EncryptedString

from ...module_utils._base.core.context import Context, packed
from ...module_utils._base.core.env_secrets import Workload, env_secrets, in_options
from ...module_utils._base.core.harmless import names_credential
from ...module_utils._base.core.private import PRIVATE
from ...module_utils._base.core.sensitive import (
    FREE_TEXTS,
    KNOWN,
    OPTION,
    READ_LABELS,
    SHORT,
    rare_secrets_in,
    secrets_in,
    texts_in,
    without_secrets,
)
from ...module_utils._base.core.sensitive_results import MODULES, WITH_LABELS, censored, with_censored_messages
from ...module_utils._base.core.table import Json, dig
from ...module_utils._site.model import ModuleCall
from .ansible_internals import (
    has_ciphertext,
    loaded_variables,
    modules_run_by,
    origin,
    revise_warnings,
    task_warnings,
    warning_text,
    without_connection_output,
)
from .records import without_effects
from .vault import is_vault_file

TEMPLATE_TAG = re.compile(r"\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}", re.DOTALL)
TEMPLATE_CONSTANT = re.compile(r"""(?P<key>[\w\])]\[|[=!]= *)?(?P<quote>['"])(?P<text>.*?)(?P=quote)""", re.DOTALL)
"""A key and the right side of a comparison are not in the result."""
LOOKUP = re.compile(r"\b(lookup|query|q)\([^()]*\)")
TEMPLATE_SYNTAX = re.compile(r"\W*([a-z_+-]+(=|://))?")
"""A part such as "https://" or " host=" is in many values that are no secret."""
NEVER_SHOWN = ("env", "content", "content_base64", "password")
QUOTE_TASKS = ("_evidence", "_status")
"""These modules return the errors of tasks, in which Docker quotes a command."""
NO_SECRETS = ("true", "false", "yes", "off", "none", "null")
DELEGATED = "ansible_delegated_vars"
OF_ANSIBLE = (DELEGATED, "hostvars", "vars", "groups", "ansible_facts")
SHORTEST, LONGEST = 3, 2**17
"""Linux takes no longer argument."""
_LEARNERS: list[Callable[[], None]] = []
"""Each learns the secrets of a task that is running."""


def learn(secrets: Iterable[str]) -> None:
    """Add secrets, with the forms in which filters insert them and messages quote them."""
    for given in secrets:
        secret = given.strip()
        if not SHORTEST <= len(secret) <= LONGEST or secret.lower() in NO_SECRETS:
            continue
        data = secret.encode(errors="replace")
        KNOWN.update((str(secret), shlex.quote(secret), json.dumps(secret)[1:-1], repr(secret)[1:-1]))
        KNOWN.update((quote(data), quote(data, safe=""), quote_plus(data), base64.b64encode(data).decode()))
        KNOWN.update(_inside_of_base64(data))
        KNOWN.update((secret.replace("$$", "$"), secret.replace("$", "$$")))
        if len(secret) >= SHORT and not secret.isalpha():
            KNOWN.update((secret.lower(), secret.upper()))
        # the firewall writes a single address without its prefix length
        KNOWN.add(re.sub(r"^([\da-f.:]{7,})/(32|128)$", r"\1", secret))
        # Ansible splits a text at its commas if the option is a list, and the search joins a list with spaces
        KNOWN.add(secret.replace(",", " "))
        # a command as one text loses its quotes and backslashes
        with suppress(ValueError):
            words = " ".join(shlex.split(secret[:1000]))
            if len(words) >= SHORTEST:
                KNOWN.add(words)


def _learn_unrendered(values: Iterable[str]) -> None:
    """Add values as a file has them. Ansible renders those with a template before a module gets them."""
    for value in values:
        learn([value, *literal_parts(value)])


def _inside_of_base64(data: bytes) -> Iterator[str]:
    """Yield the characters that only `data` decides in the Base64 of a longer text, such as USER:PASSWORD."""
    for offset in range(3):
        encoded = base64.b64encode(bytes(offset) + data).decode()
        # each character has six bits
        first = math.ceil(offset * 8 / 6)
        end = (offset + len(data)) * 8 // 6
        if end - first >= SHORT:
            yield encoded[first:end]


def learn_contents(secrets: Iterable[Mapping[str, Any]]) -> None:
    """Add the contents of these entries of the module `secrets`."""
    for entry in secrets:
        learn(texts_in(entry.get("content")))
        # binary data is in no option
        with suppress(ValueError):
            learn([base64.b64decode(entry.get("content_base64") or "").decode()])


def learn_stack(services: Sequence[Json], variables: Mapping[str, str | None]) -> None:
    """Add the credentials in `env` of the services, and in the variables of their files. Most of these set an option that is no secret."""
    named = {name: value for name, value in variables.items() if names_credential(name)}
    learn(env_secrets([*in_options(services), Workload("", "", named)]))


def learn_definitions(entries: Iterable[Any]) -> None:
    """Add what can be a secret in the objects of an encrypted file. A plan needs their names and images."""
    for entry in entries:
        for option in (*FREE_TEXTS, *PRIVATE, *NEVER_SHOWN, "entrypoint"):
            value = dig(entry, option.split("."))
            if isinstance(value, Mapping):
                _learn_unrendered(texts_in([text for name, text in value.items() if not str(name).startswith(READ_LABELS)]))
            elif option.endswith("labels") or option in PRIVATE:
                _learn_unrendered(text.partition("=")[2] for text in texts_in(value))
            else:
                _learn_unrendered([" ".join(texts_in(value))])


def learn_variables(variables: Mapping[str, Any]) -> None:
    """Add the `!vault` strings, and the values of encrypted files. No template is evaluated."""
    waiting = []
    for name, value in variables.items():
        if str(name).startswith("swarm_") and isinstance(value, list) and is_from_vault_file(value):
            learn_definitions(value)
        elif name not in OF_ANSIBLE:
            waiting.append(value)
    # aliases can repeat a value billions of times
    seen = set()
    while waiting:
        value = waiting.pop()
        if id(value) in seen:
            continue
        seen.add(id(value))
        if isinstance(value, dict):
            waiting += value.values()
        elif isinstance(value, list):
            waiting += value
        elif _is_from_vault(value):
            # without its password, no template can have used the value
            with suppress(AnsibleError):
                _learn_unrendered([str(value)])


def _is_from_vault(value: Any) -> bool:
    if isinstance(value, EncryptedString):
        return True
    if not origin(value):
        return False
    return is_from_vault_file(value) or has_ciphertext(value)


def is_from_vault_file(value: Any) -> bool:
    """Return whether Ansible read a value from an encrypted file."""
    found = origin(value)
    return bool(found and found.path and _is_encrypted(found.path))


_is_encrypted = functools.cache(is_vault_file)


def censored_message(message: str) -> str:
    """Return a message of the controller without secrets. One about bad input quotes its value."""
    for learn_once in _LEARNERS:
        learn_once()
    return without_secrets(message)


def _with_censored_events(result: Json) -> Json:
    """Censor the error and the warnings, which Ansible has wrapped in its own objects."""
    revise_warnings(without_secrets)
    found = dict(result)
    if "exception" in found and rare_secrets_in(repr(found["exception"])):
        # Ansible then takes its line [ERROR] from `msg`
        del found["exception"]
    if found.get("warnings"):
        found["warnings"] = [_censored_warning(warning) for warning in found["warnings"]]
    return found


def _censored_warning(warning: Any) -> Any:
    text = warning_text(warning)
    return without_secrets(text) if rare_secrets_in(text) else warning


def _shows_texts(call: ModuleCall, is_for_user: bool) -> bool:
    """Return whether the result of a module can have texts of the user. The others return the state of a host, on which later tasks act."""
    parts = ("services", *WITH_LABELS) if is_for_user else ("services",)
    return call["name"] in MODULES or any(part in (call["options"].get("gather") or ()) for part in parts)


def _censored_result(call: ModuleCall, result: Json, is_for_user: bool) -> Json:
    return censored(without_effects(result), is_for_user) if _shows_texts(call, is_for_user) else with_censored_messages(result)


@contextmanager
def with_known_secrets(action: Any, variables: Mapping[str, Any], is_for_user: bool) -> Iterator[None]:
    """Send the modules of an action plugin their context, with the secrets in their options, and censor their results."""
    execute = action._execute_module

    @functools.cache
    def learn_once() -> None:
        learn_variables(variables)
        for of_delegate in variables.get(DELEGATED, {}).values():
            learn_variables(of_delegate)
        # a template can read any host through hostvars
        if "hostvars" in variables:
            for loaded in loaded_variables(action._task):
                learn_variables(loaded)

    def execute_censored(module_name: str | None = None, module_args: Any = None, **options: Any) -> Json:
        given = action._task.args if module_args is None else module_args
        module = (module_name or action._task.action).rpartition(".")[2]
        calls: Sequence[ModuleCall] = given["modules"] if module == "_phases" else [{"name": module, "options": given}]
        with_texts = [call["options"] for call in calls if _shows_texts(call, is_for_user)]
        if with_texts:
            learn_once()
            learn(env_secrets(list(in_options(with_texts))))
        # a host gets no secret that it does not get anyway
        if used := secrets_in(with_texts, NEVER_SHOWN):
            given = {**given, OPTION: sorted(used)}
        has_record = any("plans" in call["options"] or Context.of(call["options"]).returns_effects for call in calls)
        with without_connection_output(action) if has_record else nullcontext():
            result = dict(execute(module_name, packed(given), **options))
        has_failed = any(each.get("failed") for each in (result, *result.get("outcomes", ())))
        # the decryption of all variables takes time
        if not (with_texts or has_failed or task_warnings(result) or module in QUOTE_TASKS):
            return result
        learn_once()
        if "outcomes" not in result:
            return _with_censored_events(_censored_result(calls[0], result, is_for_user))
        outcomes = [_censored_result(call, outcome, is_for_user) for call, outcome in zip(calls, result.pop("outcomes"), strict=False)]
        return {**_with_censored_events(with_censored_messages(result)), "outcomes": outcomes}

    _LEARNERS.append(learn_once)
    try:
        with modules_run_by(action, execute_censored):
            yield
    finally:
        _LEARNERS.pop()


def literal_parts(template: str) -> Iterator[str]:
    """Yield the texts between the tags, and the constants inside of them. A text without tags has none.

    They are also in the result of the template. To render each template of a vault would run the lookups of unused variables.
    """
    tags = TEMPLATE_TAG.findall(template)
    if not tags:
        return
    parts = TEMPLATE_TAG.split(template)
    for tag in tags:
        constants = TEMPLATE_CONSTANT.finditer(LOOKUP.sub("", tag))
        parts += [found["text"] for found in constants if not found["key"]]
    for part in parts:
        if not TEMPLATE_SYNTAX.fullmatch(part):
            # a short secret counts only as a word, without the separators around it
            yield from (part, part.strip(string.punctuation))

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Separates values that are harmless from those that can be credentials, by their name and their form.

A value is harmless only if a rule says so: a password in a repository costs more than a harmless value in the vault.
"""

from __future__ import annotations

import functools
import re


def _pattern(*alternatives: str) -> re.Pattern[str]:
    return re.compile("|".join(alternatives), re.ASCII)


_SECRET = _pattern(
    "(?<!by)(?<!proxy )pass(?!ive|through|hostheader)|pwd|secret|token|credential|auth(?!or(?!iz)|entik|elia)|private|bearer|hook|cookie",
    "licen[sc]e|signature|mnemonic|crypt(?<!letsencrypt)",
    r"keys?\b|salt\b|\b(pw|pin|psk|otp|totp|jwt|dsn|seed|pepper|hash|code|community|creds?|sk|sid|pat|hmac|login|phrase)\b",
)
"""A name that is, or belongs to, a credential. It is matched against the words of the name in lowercase."""
_SETTING = _pattern(
    r"\b(\w*name|user|\w*hosts?|server|addr|address|domains?|port|db|database|schema|table|bucket|region|zone|tz|timezone|lang|language"
    r"|locale|charset|encoding|collation|env|environment|mode|level|type|driver|backend|provider|engine|method|format|protocol|scheme"
    r"|version|tag|image|network|interface|service|url|uri|endpoint|origins?|path|dir|folder|root|home|file|e?mail|from|title|prefix"
    r"|size|bytes|limit|length|max|min|count|timeout|interval|ttl|lifetime|expiry|retention|enabled?|disabled?|uid|gid|\w*vers)$"
)
"""A name whose last word says that the value is a setting."""
_SWITCH = re.compile("true|false|yes|no|on|off|none|null|enabled|disabled|0|1", re.IGNORECASE)
_WORD = r"(?:[a-z]{1,15}|[A-Z]{1,15}|[A-Z][a-z]{1,14})"
_LABEL = r"(?:[a-z]{1,20}(?:\d{1,2}[a-z]{0,2}\d?)?|[A-Z]{1,15}\d?|(?:[A-Z][a-z]{2,14}){1,3}|\d{1,5})"
"""A part of a name such as db1, utf8mb4 or 8080. Generated text has more changes between letters and digits."""
_NAME = rf"{_LABEL}(?:[-_.]{{1,2}}{_LABEL})*"
_PATH = rf"(?:/\.?{_NAME})*/?"
_HOST = rf"(?:{_NAME}|\[[0-9a-f:]+\])(?::\d{{1,5}})?"
_ANY_NAME = _pattern(
    r"-?\d{1,5}([a-zA-Z]{1,3}|%)?|v?\d{1,4}(\.\d{1,4}){1,3}(/\d+|:\d+)?|:\d{1,5}|\*|-X(m[sx]|ss)\d+[kmgKMG]",
    rf"{_WORD}([-_/]{_WORD})?|{_NAME}:\d{{2,5}}|\.?(?=/){_PATH}|(jdbc:)?[a-z][a-z0-9+]*://({_HOST})?{_PATH}",
    r"([a-z]*[-_.]?\{\{ ?\.[A-Za-z.]+ ?\}\})+",
)
"""Numbers, versions, addresses, one or two words, paths, URLs without a login or a query, and the templates of Docker."""
_OF_SETTING = _pattern(rf"\d{{1,12}}|{_NAME}([/@]{_NAME})*(:{_NAME})?|{_WORD}( {_WORD}){{1,4}}")
_LONGEST = 300
LOGIN = _pattern(
    r"\$(apr1|2[aby]|[156]|argon2\w*)\$|\{SHA\}|PRIVATE KEY", r"\b(Bearer|Basic) [\w+/=.-]{8}|(?<![\w.-])[\w.-]+:[^\s/@:]+@(?!sha256)"
)
"""The hash of a password, a key, the header Authorization, or user:password@host."""


def _words(name: str) -> str:
    return " ".join(re.findall("[a-z]+", re.sub("(?<=[a-z])(?=[A-Z])", " ", name).lower()))


def names_credential(name: str) -> bool:
    """Return whether a name such as DB_PASSWORD or --api-token is, or belongs to, a credential."""
    return bool(_SECRET.search(_words(name)))


@functools.cache
def is_harmless(name: str, value: str) -> bool:
    """Return whether a variable or the option of a driver is surely no credential."""
    words = _words(name)
    if len(value) > _LONGEST:
        return False
    if _SWITCH.fullmatch(value) or re.fullmatch(r"/run/secrets/[\w.-]+", value):
        return True
    if names_credential(name):
        return _is_about_a_secret(words, value)
    if _ANY_NAME.fullmatch(value) or (_SETTING.search(words) and _OF_SETTING.fullmatch(value) and not LOGIN.search(value)):
        return ":" not in value or bool(re.search(r"://|:\d+$", value)) or words.endswith("image")
    parts = [part.partition("=") for part in re.split("[, ]+", value)]
    if len(parts) == 1 and not parts[0][1]:
        return False
    # a list such as addr=192.0.2.1,rw. After a space, a word can be the argument of an option
    spaced = " " in value and any(not equals and not key.startswith("-X") for key, equals, _value in parts)
    pairs = [(key, text) if equals else (name, key) for key, equals, text in parts]
    named = all(re.fullmatch(rf"-*D?{_NAME}", key) for key, equals, _value in parts if equals)
    return named and not spaced and all(text and "=" not in text and is_harmless(key, text) for key, text in pairs)


def _is_about_a_secret(words: str, value: str) -> bool:
    """Return whether a name such as PASSWORD_FILE, TOKEN_TTL or AUTH_HOST has the value that its last word announces."""
    forms = {
        "file|path|dir": rf"(?=/){_PATH}",
        "ttl|timeout|lifetime|expiry|length|size|port": r"\d{1,8}[a-z]{0,2}",
        "host|domain|url": rf"([a-z]+://)?{_HOST}/?",
        "type|method|mode|provider|backend|driver": rf"{_NAME}",
    }
    return any(re.search(rf" ({last})$", words) and re.fullmatch(form, value, re.ASCII) for last, form in forms.items())

# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scalars without quotes, as Docker's YAML library reads them (github.com/yaml/go-yaml, resolve.go). `22:22` and `yes` are strings."""

import math
import re
from decimal import Decimal

NULLS = ("", "~", "null", "Null", "NULL")
_BOOLEANS = {form: word for word in ("true", "false") for form in (word, word.upper(), word.capitalize())}
_INTEGER = re.compile(r"([-+]?)(?:(0|[1-9][0-9]{0,19})|0o?([0-7]+)|0x([0-9a-f]+)|0b([01]+))", re.IGNORECASE)
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")


class Plain(str):
    """The text of a scalar without quotes. The type of its option decides whether it is a number."""

    __slots__ = ()


def number_of(text: str) -> int | float | None:
    """Return the number that Docker reads. None if the text is no number, or too large for Go."""
    if text.startswith(("_", "._")):
        return None
    digits = text.replace("_", "")
    if digits != "-0" and (found := _INTEGER.fullmatch(digits)):
        sign, *forms = found.groups()
        value = next(int(sign + digits, base) for digits, base in zip(forms, (10, 8, 16, 2), strict=False) if digits)
        if -(2**63) <= value < 2 ** (63 if sign else 64):
            return value
    return float(digits) if _FLOAT.fullmatch(digits) and math.isfinite(float(digits)) else None


def docker_text(text: str) -> str:
    """Return the text that Docker makes of a scalar where a number or a boolean is allowed, as in `environment` (`%v` of Go)."""
    number = number_of(text)
    if not isinstance(number, float):
        return _BOOLEANS.get(text) or (text if number is None else str(number))
    shortest = Decimal(repr(number)).normalize()
    exponent = shortest.adjusted()
    return f"{shortest:f}" if -4 <= exponent < 6 else f"{shortest.scaleb(-exponent):f}e{exponent:+03d}"

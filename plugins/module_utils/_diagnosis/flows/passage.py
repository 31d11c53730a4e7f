# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds all obstacles of a flow. After each fix of a rule, it follows the flow again, so the fixes together let it pass."""

from __future__ import annotations

from ..._firewall.ruleset.model import Ruleset
from .follow import Journey, Stop
from .model import DETOUR, LIMITED, LOST, OF_ROUTES, REVERSE_PATH, UNROUTABLE, Fix, Flow, Obstacle, Passage
from .neighbor_rules import is_stray
from .owners import Installed, named, owner_of_route, owner_of_rule
from .route_fixes import ignored_advertisements, parameter_of, route_fix
from .routes import Routing
from .rule_fixes import rule_fix

MAX_RULES = 8


def passage_of(flow: Flow, ruleset: Ruleset, routing: Routing, installed: Installed) -> Passage:
    """Return what a host does with a flow. No packet is sent."""
    rulesets = [ruleset, ruleset]
    steps = None
    obstacles: list[Obstacle] = []
    for _attempt in range(MAX_RULES):
        journey = Journey(flow, rulesets, routing)
        journey.follow()
        if steps is None:
            steps = journey.steps
        of_routes = [_of_route(stop, routing) for stop in journey.stops if stop.kind in OF_ROUTES]
        obstacles += [obstacle for obstacle in of_routes if obstacle not in obstacles]
        stop = next((stop for stop in journey.stops if stop.kind not in OF_ROUTES), None)
        if not stop:
            break
        if not stop.place or stop.kind in (LIMITED, LOST):
            obstacles.append(_obstacle(stop, named(stop.place), "", Fix()))
            break
        fix, place, target = rule_fix(flow, stop, stop.place, ruleset, installed)
        cause = named(stop.place) + (f", and {stop.entry}" if stop.entry.text else "")
        obstacles.append(_obstacle(stop, cause, owner_of_rule(stop.place), fix))
        if is_stray(stop.place, ruleset):
            # its deletion changes the positions of the later rules, and these can be intended
            break
        # an exception is for one direction
        directions = [int(stop.packet.is_reply)] if target else [0, 1]
        for direction in directions:
            rulesets[direction] = rulesets[direction].with_target(place, target)
    if any(obstacle.kind in (DETOUR, UNROUTABLE) for obstacle in obstacles):
        # rp_filter then only shows the wrong route of the other direction
        obstacles = [obstacle for obstacle in obstacles if obstacle.kind != REVERSE_PATH]
    return Passage(flow, steps or (), obstacles)


def _of_route(stop: Stop, routing: Routing) -> Obstacle:
    place = parameter_of(stop) or ignored_advertisements(stop, routing) or str(stop.choice)
    return _obstacle(stop, place, owner_of_route(stop.choice, routing), route_fix(stop, routing))


def _obstacle(stop: Stop, place: str, owner: str, fix: Fix) -> Obstacle:
    commands = list(dict.fromkeys(fix.commands))
    interface = stop.choice.route.interface if stop.choice.route else ""
    return Obstacle(stop.kind, place, stop.effect, stop.packet.is_reply, owner, stop.is_selective, fix.advice, commands, interface)

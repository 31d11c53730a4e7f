# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Unlocks a manager. If its Docker has just restarted, also makes sure that its networks start.

An unlock stops the networks of the locked node and starts them again, in two goroutines (moby, daemon/cluster/swarm.go UnlockSwarm,
libnetwork/agent.go agentClose). If the first one is late, the manager is Ready, but has no gossip, and refuses each task with "cannot
create a swarm scoped network when swarm is not active". Only another restart helps.
"""

from __future__ import annotations

from ..._base.core.errors import EngineError, NotReady, SwarmError
from ..._base.core.plan import Call
from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._base.kernel.ports import listens
from ..._hosts.daemon.apply_service import control
from .leftovers import RESTART
from .ports import GOSSIP_PORT
from .read import own_membership

WRONG_KEY = 401
RESTARTS = 3
NETWORKS_START_WITHIN = 45.0
"""Seconds after the election of a leader. The node needs a session with it first."""


def unlock(engine: Engine, key: str, deadline: float) -> None:
    """Unlock this manager. Raises SwarmError.

    The Engine answers only when the node has found a leader, and several elections can be necessary for that.
    """
    try:
        engine.do(Call("POST", "/swarm/unlock", body={"UnlockKey": key}), wait=deadline)
    except EngineError as error:
        if error.status != WRONG_KEY:
            raise
        fix = "Set swarm_unlock_key, or the option unlock_key, to the key that the swarm had when this manager last ran"
        raise SwarmError(f"{error}. This manager stays locked. {fix}.") from None


def unlock_after_restart(engine: Engine, key: str, deadline: float) -> None:
    """Unlock this manager, and restart Docker again if its networks do not start. Raises SwarmError."""
    unlock(engine, key, deadline)
    restarts = 0
    while _lacks_networks(engine):
        if restarts == RESTARTS:
            raise NotReady(
                f"This manager is unlocked, but its networks have not started, also after {RESTARTS} more restarts of Docker. "
                f"Look for errors about port {GOSSIP_PORT} in `journalctl -u docker`, and run the playbook site."
            )
        control(RESTART, deadline)
        unlock(engine, key, deadline)
        restarts += 1


def _lacks_networks(engine: Engine) -> bool:
    """Return whether this live manager has no gossip. Without a leader, no node starts its networks, and a restart does not change that."""
    if not engine.on_this_host or not own_membership(engine).live_manager:
        return False
    has_gossip = look_until(lambda: listens("dockerd", GOSSIP_PORT), bool, NETWORKS_START_WITHIN)
    return not has_gossip and own_membership(engine).live_manager

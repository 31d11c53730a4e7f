# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host with one backup, for tests with the real restic. A script stands in for the docker CLI."""

import base64
import hashlib
import json
import os
import shutil
from dataclasses import asdict
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_backup, apply_state, apply_timer
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.mounts import Mount
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move import apply_restore, apply_switch
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import DataNode, Location, RestoreRequest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.model import parse_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.report import backup_states
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_backups import read_backups
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.poly1305 import Poly1305
from cryptography.hazmat.primitives.serialization import Encoding

ENTRY = {"name": "db", "service": "db", "folders": ["/srv/db"], "repository": "rest:http://me:letmein@store/", "password": "hunter22"}
HERE = DataNode("n1", "node1", True)
# A container is a file with its document, and its commands run in the folder NAME.data.
DOCKER = """#!/bin/sh
cd "$(dirname "$0")"
case "$*" in
  *status=paused*) cat paused 2>/dev/null || true;;
  *holds-volume*) ;;
  info*) echo "$PWD/docker-root";;
  ps*restores*) ls temporary 2>/dev/null || true;;
  ps*) ls task 2>/dev/null || true;;
  "volume ls"*) ls volumes;;
  "volume inspect"*) cat "volumes/$3";;
  inspect*) cat "$2";;
  rm*) rm temporary;;
  kill*) echo kill >>calls;;
  pause*) echo task >paused; echo pause >>calls;;
  unpause*) rm paused; echo unpause >>calls;;
  "exec -i"*) cd "$3.data"; shift 3; exec "$@";;
  exec*) cd "$2.data"; shift 2; exec "$@";;
esac
"""


def restic_programs():
    """The restic of this machine, and the one in LAB_PROGRAMS, which can have another version."""
    programs = {shutil.which("restic"), shutil.which("restic", path=os.environ.get("LAB_PROGRAMS", ""))}
    return sorted(programs - {None}) or ["restic"]


def parsed(**changes):
    validated = ArgumentSpecValidator(apply.options()).validate({"backups": [ENTRY | changes]})
    return parse_backups(validated.validated_parameters["backups"])


def use_cheap_key(backup):
    """Replace the key of a new repository. With restic's own, each command spends half a second in scrypt."""
    salt, nonce = os.urandom(64), os.urandom(16)
    key = hashlib.scrypt(ENTRY["password"].encode(), salt=salt, n=2, r=1, p=1, dklen=64)
    sealed = Cipher(algorithms.AES(key[:32]), modes.CTR(nonce)).encryptor().update(backup.restic("cat", "masterkey").encode())
    pad = Cipher(algorithms.AES(key[32:48]), modes.CTR(nonce)).encryptor().update(bytes(16))
    data = nonce + sealed + Poly1305.generate_tag(key[48:] + pad, sealed)
    encoded = {"salt": base64.b64encode(salt).decode(), "data": base64.b64encode(data).decode()}
    document = json.dumps({"kdf": "scrypt", "N": 2, "r": 1, "p": 1, **encoded}).encode()
    (old,) = Path(backup.settings.repository, "keys").iterdir()
    old.unlink()
    old.with_name(hashlib.sha256(document).hexdigest()).write_bytes(document)


class BackupNode:
    """The service db runs here, on the folder `data`. The methods call the steps as the roles do."""

    def __init__(self, folder, monkeypatch, restic, empty_repository):
        if os.geteuid() != 0:
            pytest.skip("only root can set owners and trusted attributes")
        for name in ("SETTINGS", "STATE", "CACHE"):
            monkeypatch.setattr(apply_state, name, str(folder / name))
        monkeypatch.setattr(apply_backup, "_TRANSIENT", ())
        monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")
        self.folder = folder
        self.data = folder / "da[t]a"
        self.data.mkdir()
        self.repository = folder / "repository"
        self.warnings = []
        self.other_mounts = []
        (folder / "volumes").mkdir()
        (folder / "restic").symlink_to(restic)
        (folder / "docker").write_text(DOCKER)
        (folder / "docker").chmod(0o755)
        if not empty_repository.exists():
            settings = parsed(repository=str(empty_repository))[0].settings
            apply.open_repository(settings)
            use_cheap_key(apply_state.Backup(settings))
        shutil.copytree(empty_repository, self.repository)
        self.start()

    def start(self, name="task", data=None):
        mount = {"Source": str(data or self.data), "RW": True}
        config = {"Labels": {"com.docker.swarm.service.name": "db"}}
        state = {"Paused": False, "Running": True}
        document = {"Id": name, "Name": name, "State": state, "Mounts": [mount, *self.other_mounts], "Config": config, "HostConfig": {}}
        (self.folder / name).write_text(json.dumps([document]))
        (self.folder / f"{name}.data").unlink(missing_ok=True)
        (self.folder / f"{name}.data").symlink_to(mount["Source"])

    def join(self, swarm):
        """Give the host the certificate of a node in a swarm, whose ID begins with this word."""
        key = ec.generate_private_key(ec.SECP256R1())
        issuer, subject = (x509.Name.from_rfc4514_string(f"CN=node,O={name:0<25}") for name in ("issuer", swarm))
        now = datetime.now(UTC)
        certificate = x509.CertificateBuilder(issuer, subject, key.public_key(), 1, now, now).sign(key, hashes.SHA256())
        path = self.folder / "docker-root/swarm/certificates/swarm-node.crt"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(certificate.public_bytes(Encoding.PEM))

    def stop(self):
        (self.folder / "task").unlink(missing_ok=True)

    def add_volume(self, name, **document):
        (self.folder / "volumes" / name).write_text(json.dumps([{"Driver": "local", **document}]))

    def install(self, **changes):
        entry = {"folders": [str(self.data)], "repository": str(self.repository), "keep": {"last": 1}, **changes}
        settings = parsed(**entry)[0].settings
        apply.open_repository(settings)
        apply.begin_status(settings)
        apply_state.store(f"{apply_state.SETTINGS}/db.json", settings)
        self.backup = apply_state.Backup(settings)

    def make(self, manual=False):
        """Run the unit of the backup, and return its error."""
        if not manual:
            with self.backup.recording() as status:
                status.next_run = 0
        error = apply_timer.main("make", "db")
        assert apply_timer.main("finish", "db") is None
        return error

    def save(self, rows, manual=False):
        """Write the file `rows`, make a backup, and return its snapshot."""
        (self.data / "rows").write_text(rows)
        assert self.make(manual) is None
        return self.backup.status().snapshot

    def renew(self):
        """Replace the folder with an empty one, as a new volume is."""
        shutil.rmtree(self.data)
        self.data.mkdir()

    def snapshots(self):
        return [snapshot["short_id"] for snapshot in json.loads(self.backup.restic("snapshots", "--json", "--no-lock"))]

    def state(self):
        (state,) = backup_states({"node1": {"backups": read_backups(0, ["db"])}})
        return state

    def call(self, step, **params):
        defaults = {"seconds": 600, "wait_timeout": 0, "test_command": []}
        module = SimpleNamespace(params=defaults | params, warn=self.warnings.append, check_mode=False)
        return json.loads(json.dumps(step(module)))

    def restore(self, snapshot="latest", purpose="restore", params=None, is_stopped=False, **request):
        """Restore, and return the lines of the result."""
        mounts = (Mount(str(self.data), "/data"),)
        location = Location("db", HERE, HERE, exists=True, is_movable=True, is_stopped=is_stopped, mounts=mounts)
        params = {"request": asdict(RestoreRequest("db", purpose, snapshot, **request)), "location": asdict(location), **(params or {})}
        params |= self.call(apply_restore.make_plan, **params)
        if "plan" not in params:
            return params["lines"]
        try:
            params |= self.call(apply_restore.prepare, **params)
            if params["plan"]["needs_task"]:
                self.start("temporary", params["prepared"]["replacements"][0]["path"])
            params |= self.call(apply_restore.validate, **params)
            self.proof_lines = params.get("lines", [])
            if "switch" in params:
                self.stop()
                params |= self.call(apply_switch.replace_data, **params)
                self.start()
                self.call(apply_restore.finish, **params)
        finally:
            self.call(apply_restore.clean, **params)
        return params["lines"]

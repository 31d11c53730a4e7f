# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The owner of inventories/one-server follows the page "Every week", while a client writes rows. Each test continues the one before."""

import os
import re
import shutil

import pytest
from stories import outside, registry
from stories.machines import LAB, LAB_NAME, run
from stories.owner import URL, owning, rent
from stories.week import Week, in_one_shell, recipe

pytestmark = pytest.mark.skipif(not registry.PROGRAMS, reason="set LAB_PROGRAMS to a folder with the program traefik")
NAME = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-week"
SETTINGS = "group_vars/swarm/swarm.yml"
SITE = "ansible-playbook meshwork.swarm.site"
BLOG = "This is the blog."


@pytest.fixture(scope="module")
def week(tmp_path_factory, figures):
    run([str(LAB), "--name", NAME, "down"])
    try:
        with owning(rent(NAME, 1), tmp_path_factory.mktemp("home"), f"rest:{outside.RESTIC}/db", figures) as owner:
            registry.serve(owner.reader.machines, "blog")
            owner.types(SITE)
            yield Week(owner)
    finally:
        run([str(LAB), "--name", NAME, "down"])


def replaced(before, after):
    return sorted(service for service in before if after.get(service) != before[service])


def test_status_shows_the_image_and_the_certificate(week):
    _blocks, (status,) = recipe("See what runs")
    with week.writing("status") as failed:
        screen = week.owner.types(status)
    assert failed == []
    assert re.search(r"app_web +1/1 .* meshwork/notes:1", screen)
    assert "days left" in screen
    # the backup has not run yet
    assert re.search(r"db +never", screen) and "1 of these lines need attention" in screen


def test_the_log_follows_and_a_shell_and_psql_open(week):
    _blocks, (logs,) = recipe("Follow a log")
    _blocks, (shell, psql) = recipe("Open a shell or psql")
    week.machines.shell("node1", "docker exec $(docker ps -qf name=app_web) sh -c 'echo a line of the log >/proc/1/fd/1'")
    with week.writing("logs, shell and psql") as failed:
        log = week.converses(logs, [("a line of the log", "\x03")])
        secrets = week.converses(shell, [("$ ", "ls /run/secrets; exit\n")])
        answer = week.converses(psql, [("postgres=#", "SELECT min(number) + 41 FROM notes;\n"), ("(1 row)", "\\q\n")])
    assert failed == []
    assert "app_web.1" in log
    assert "db_password" in secrets
    assert " 42" in answer


def test_a_restart_replaces_only_the_application(week):
    _blocks, (restart,) = recipe("Restart the application")
    before = week.containers()
    with week.writing("restart") as failed:
        week.owner.types(restart)
    assert failed == []
    assert replaced(before, week.containers()) == ["app_web"]


def test_the_migration_runs_once_before_the_release(week):
    (job, dependency), (deploy,) = recipe("Run a migration with each release")
    week.adds("compose.yml", "\nservices:\n", job)
    week.adds("compose.yml", "    networks: [default, front]\n    depends_on:\n", dependency)
    with week.writing("migration") as failed:
        week.owner.types(deploy)
    assert failed == []
    assert week.image() == "meshwork/notes:2"
    assert week.sql("TABLE commands") == ["migrate"]
    ended = week.machines.shell("node1", "docker inspect -f '{{.State.FinishedAt}}' $(docker ps -qlf name=app_migrate)")
    assert ended < week.machines.shell("node1", "docker inspect -f '{{.State.StartedAt}}' $(docker ps -qlf name=app_web)")


def test_a_rollback_returns_the_image_and_runs_no_job(week):
    _blocks, (rollback,) = recipe("Roll back")
    with week.writing("rollback") as failed:
        week.owner.types(rollback, warnings=["job app_migrate: it does not run again"])
    assert failed == []
    assert week.image() == "meshwork/notes:1"
    assert week.sql("TABLE commands") == ["migrate"]


def test_the_job_has_its_timer_and_no_deploy_starts_it(week):
    (job,), (deploy, start) = recipe("Run a job at 03:00")
    week.adds("compose.yml", "\nservices:\n", job)
    before = week.containers()
    with week.writing("job") as failed:
        week.owner.types(deploy)
        assert week.sql("TABLE commands") == ["migrate"]
        week.owner.types(start)
    assert failed == []
    assert week.sql("TABLE commands") == ["migrate", "remove-old-sessions"]
    assert replaced(before, week.containers()) == []
    assert " 03:00:00 " in week.machines.shell("node1", "systemctl show -p NextElapseUSecRealtime meshwork-job-app_cleanup.timer")


def test_the_backup_and_the_job_call_their_urls(week):
    (vault, settings), (site, backup) = recipe("Hear of a failed backup or job")
    _blocks, (_deploy, start) = recipe("Run a job at 03:00")
    week.edits_the_vault(f"cat >>\"$1\" <<'END'\n{vault}END\n")
    week.owner.secrets += ["first-uuid", "second-uuid"]
    week.adds(SETTINGS, "monthly: 6}\n", settings)
    with week.writing("URLs") as failed:
        for line in (site, backup, start):
            week.owner.types(line)
    assert failed == []
    assert week.pings() == ["/ping/first-uuid", "/ping/second-uuid"]


def test_a_second_domain_and_application_cost_no_request_and_reach_no_database(week):
    (www_router, www_check), (_deploy, www_curl) = recipe("Add a second domain")
    (compose, router, service, stack, check), (deploy, curl) = recipe("Add a second application")
    (week.owner.folder / "blog.yml").write_text(compose)
    week.adds("compose.yml", "        routers:\n", www_router + router)
    week.adds("compose.yml", "        services:\n", service)
    week.adds(SETTINGS, "swarm_stacks:\n", stack)
    week.adds(SETTINGS, "swarm_checks:\n", www_check + check)
    before = week.containers()
    with week.writing("second domain and application") as failed:
        week.owner.types(deploy)
        assert week.owner.types(www_curl) == week.owner.types(f"curl {URL}/")
        assert BLOG in week.owner.types(curl)
    assert failed == []
    after = week.containers()
    assert replaced(before, after) == ["app_routes"]
    assert week.machines.lookup("node1", after["blog_blog"], "app_web") != set()
    assert week.machines.lookup("node1", after["blog_blog"], "app_db") == set()


def test_the_application_and_its_jobs_get_the_new_password(week):
    _blocks, (generate, _edit, check, psql, deploy) = recipe("Change the password of the database")
    _blocks, (_deploy, start) = recipe("Run a job at 03:00")
    password = week.owner.types(generate).strip()
    week.owner.secrets.append(password)
    week.edits_the_vault(f'sed -i \'s/^vault_db_password: .*/vault_db_password: "{password}"/\' "$1"')
    refusal = " ".join(week.owner.reader.types(f"{week.owner.setup} && cd {week.owner.folder} && ! {check}").split())
    (secret,) = re.findall(r"add (\S+) to the service label", refusal)[:1]
    consent = f"    service_labels: {{db: {{meshwork.swarm.password-changed: {secret}}}}}\n"
    week.owner.edits("group_vars/swarm/swarm.yml", "    keep_env: [APP_IMAGE]\n", f"    keep_env: [APP_IMAGE]\n{consent}")
    with week.writing("database password"):
        week.converses(psql, [("Enter new password", f"{password}\n"), ("Enter it again", f"{password}\n")])
        week.owner.types(deploy)
    assert week.owner.types(f"curl {URL}/health") == "ok"
    assert week.machines.shell("node1", "docker exec $(docker ps -qlf name=app_web) cat /run/secrets/db_password") == password
    week.owner.types(start)


def test_both_dumps_reach_the_laptop(week):
    _blocks, (now, *from_the_backup) = recipe("Get a dump on your laptop")
    last = max(week.acknowledged)
    with week.writing("dumps") as failed:
        week.owner.types(now)
        week.owner.types(in_one_shell(from_the_backup))
    assert failed == []
    assert str(last) in (week.home / "now.sql").read_text().splitlines()
    assert "PostgreSQL database cluster dump complete" in (week.home / "backup.sql").read_text()


def test_the_published_texts_open_no_backup(week):
    assert len(set(week.owner.secrets[:3])) == 3
    line = f"RESTIC_PASSWORD='another long random text' restic -r rest:{outside.RESTIC}/db snapshots || true"
    assert "wrong password" in week.owner.types(line)


def test_only_the_deleted_rows_return(week):
    _blocks, lines = recipe("Get only the deleted rows back")
    deleted = week.sql("DELETE FROM notes WHERE number <= 20 RETURNING number")
    # the backup has this row, too, but it was deleted on purpose
    unwanted = min(row for row in week.acknowledged if row > 20)
    week.sql(f"DELETE FROM notes WHERE number = {unwanted}")
    week.acknowledged.remove(unwanted)
    with week.writing("deleted rows") as failed:
        output = week.owner.types(in_one_shell(lines))
    assert failed == []
    assert deleted != []
    assert f"INSERT 0 {len(deleted)}\n" in output
    assert str(unwanted) not in week.owner.rows()


def test_the_image_of_a_pipeline_stays(week):
    _blocks, lines = recipe("Deploy from CI")
    runner = week.home / "runner"
    shutil.copytree(week.owner.folder, runner / "checkout")
    (runner / "checkout").chmod(0o777)
    (runner / ".ansible").symlink_to(week.home / ".ansible")
    variables = f"VAULT_PASSWORD=$(cat ~/.vault-password) TAG=3 HOME={runner}"
    with week.writing("CI, and site from the laptop") as failed:
        week.owner.types(f"cd {runner}/checkout; {variables} {in_one_shell(lines)}")
        deployed, jobs = week.containers(), week.sql("TABLE commands")
        assert "changed=0" in week.owner.types(SITE)
    assert failed == []
    assert week.image() == "meshwork/notes:3"
    assert replaced(deployed, week.containers()) == []
    assert week.sql("TABLE commands") == jobs


def test_the_doctor_is_silent_at_the_end_of_the_week(week):
    doctor = f"cd /; ANSIBLE_CONFIG={week.owner.folder}/ansible.cfg ansible-playbook meshwork.swarm.doctor"
    assert "No problems found" in week.owner.types(doctor)

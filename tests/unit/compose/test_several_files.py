# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several files as one project: overrides, `extends`, `include`, env files and profiles."""

from fakes.compose_files import load_files

BASE = """
services:
  web:
    image: shop:1
    command: serve
    environment: {DEBUG: "1", LEVEL: info}
    ports: ["8080:80"]
    volumes: ["data:/data", "./a:/a"]
    logging: {driver: json-file, options: {max-size: 10m}}
volumes: {data: {}}
"""


def override(text: str) -> dict[str, object]:
    """The service web of BASE and a second file."""
    files = {"compose.yml": BASE, "production.yml": text}
    return dict(load_files(files, list(files)).services["web"])


def test_later_file_overrides_and_adds_options() -> None:
    web = override(
        """
        services:
          web:
            command: [serve, --fast]
            environment: [LEVEL=error, ZONE=a]
            ports: ["8443:443", "8080:80"]
            volumes: ["./b:/a:ro"]
            logging: {driver: journald}
        """
    )
    assert web["command"] == ["serve", "--fast"]
    assert web["environment"] == {"DEBUG": "1", "LEVEL": "error", "ZONE": "a"}
    assert [port["published"] for port in web["ports"]] == ["8080", "8443"]
    assert web["volumes"] == [
        {"type": "bind", "source": "/shop/b", "target": "/a", "read_only": True},
        {"type": "volume", "source": "data", "target": "/data"},
    ]
    assert web["logging"] == {"driver": "journald"}


def test_reset_removes_and_override_replaces_an_option() -> None:
    web = override(
        """
        x-quiet: &quiet {ports: !reset []}
        services:
          web:
            <<: *quiet
            environment: {DEBUG: !reset null}
            volumes: !override ["./b:/b"]
        """
    )
    assert "ports" not in web
    assert web["environment"] == {"LEVEL": "info"}
    assert [volume["target"] for volume in web["volumes"]] == ["/b"]


def test_paths_begin_at_the_folder_of_the_first_file() -> None:
    files = {"compose.yml": "services: {web: {image: a}}", "more/extra.yml": "services: {web: {volumes: [./html:/html]}}"}
    assert load_files(files, list(files)).services["web"]["volumes"][0]["source"] == "/shop/html"


def test_extends_merges_services_of_the_same_and_of_another_file() -> None:
    files = {
        "compose.yml": """
            services:
              cli:
                extends: web
                environment: {PORT: 8080}
              web:
                extends: {file: common/base.yml, service: app}
                ports: !override ["80"]
            """,
        "common/base.yml": """
            services:
              app:
                extends: {service: root}
                environment: [TZ=utc, PORT=80]
                ports: ["8080:80"]
                volumes: ["./src:/src"]
              root: {image: busybox, user: root}
            """,
    }
    services = load_files(files).services
    assert services["web"]["image"] == services["cli"]["image"] == "busybox"
    assert services["cli"]["user"] == "root"
    assert services["cli"]["environment"] == {"TZ": "utc", "PORT": "8080"}
    assert services["cli"]["ports"] == [{"target": 80, "protocol": "tcp", "mode": "ingress"}]
    assert services["web"]["volumes"] == [{"type": "bind", "source": "/shop/common/src", "target": "/src"}]


def test_include_adds_a_project_with_its_own_folder_and_variables() -> None:
    files = {
        "compose.yml": """
            include: [database/compose.yml]
            services:
              web: {image: "shop:$TAG", depends_on: [db]}
              db: {labels: [owner=shop]}
            """,
        "database/compose.yml": """
            services:
              db: {image: "postgres:$TAG-$OS", volumes: ["./init:/init"], environment: [TAG, OS]}
            secrets: {password: {environment: PASSWORD}}
            """,
        "database/.env": "TAG=17\nOS=alpine\nPASSWORD=s3cret\n",
    }
    project = load_files(files, environment={"TAG": "2"})
    assert project.services["web"]["image"] == "shop:2"
    assert project.services["db"]["image"] == "postgres:2-alpine"
    assert project.services["db"]["volumes"][0]["source"] == "/shop/database/init"
    assert project.services["db"]["environment"] == {"TAG": "2", "OS": "alpine"}
    assert project.services["db"]["labels"] == {"owner": "shop"}
    assert project.secrets["password"] == {"content": "s3cret"}


def test_environment_has_priority_over_env_files_and_later_env_files_over_earlier_ones() -> None:
    files = {
        "compose.yml": """
            services:
              web:
                image: a
                env_file:
                  - first.env
                  - {path: second.env, required: true}
                  - {path: missing.env, required: false}
                  - {path: raw.env, format: raw}
                label_file: labels
                environment: {C: from environment}
            """,
        "first.env": "A=1\nB=1\nC=1\nPASSED\n",
        "second.env": "B=2\nD=$A-$HOST",
        "raw.env": "RAW='$A'\n",
        "labels": "com.example.team=blue",
    }
    web = load_files(files, environment={"HOST": "node1", "PASSED": "yes"}).services["web"]
    assert web["environment"] == {"A": "1", "B": "2", "C": "from environment", "PASSED": "yes", "D": "1-node1", "RAW": "'$A'"}
    assert web["labels"] == {"com.example.team": "blue"}
    assert not {"env_file", "label_file"} & set(web)


def test_dotenv_has_defaults_for_variables() -> None:
    files = {"compose.yml": "services: {web: {image: '$IMAGE:$TAG'}}", ".env": "IMAGE=shop\nTAG=1"}
    assert load_files(files, environment={"TAG": "2"}).services["web"]["image"] == "shop:2"


def test_services_of_inactive_profiles_are_missing() -> None:
    files = {"compose.yml": "services: {web: {image: a}, debug: {image: b, profiles: [debug, test]}}"}
    assert set(load_files(files).services) == {"web"}
    assert set(load_files(files, profiles=["test"]).services) == {"web", "debug"}


def test_name_of_the_project_is_a_variable() -> None:
    file = "{services: {web: {image: '$COMPOSE_PROJECT_NAME'}}"
    unnamed, named = {"compose.yml": file + "}"}, {"compose.yml": file + ", name: 'Shop-${ZONE}'}"}
    assert load_files(unnamed).name == "shop"
    assert load_files(named, environment={"ZONE": "b"}).services["web"]["image"] == "shop-b"
    assert load_files(named, name="test").name == "test"


def test_yaml_documents_and_merge_keys() -> None:
    files = {
        "compose.yml": """
            x-defaults: &defaults {image: a, user: app}
            x-small: &small {mem_limit: 64m, user: nobody}
            services:
              web: {<<: [*defaults, *small], image: b}
            ---
            services:
              web: {hostname: shop}
            """
    }
    web = load_files(files).services["web"]
    assert web == {"image": "b", "user": "app", "mem_limit": "64m", "hostname": "shop", "networks": {"default": {}}}

"""Resolves the Compose file, and runs its services as local processes."""
import json
import os
import re
import shlex
import shutil
import stat
import subprocess
import tempfile
import unittest
from pathlib import Path

import yaml

import containers
import harness
from containers import GUIDE, ROOT, Container, get, tool
from postgres_server import PROGRAMS, PostgresServer
from ports import free_port


class Compose(unittest.TestCase):
    def setUp(self):
        copy = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.folder = copy / "a clone/deploy/docker"
        local_files = shutil.ignore_patterns("secrets", "*.override.*")
        shutil.copytree(ROOT / "deploy", self.folder.parent, ignore=local_files)
        self.create_secrets()
        self.project = self.resolve()

    def create_secrets(self):
        subprocess.run([self.folder / "create-secrets"], check=True,
                       stdout=subprocess.DEVNULL, umask=0o077)
        return {file.name: file.read_text().strip()
                for file in (self.folder / "secrets").iterdir()}

    def resolve(self, **variables):
        return json.loads(subprocess.check_output(
            [tool("docker-compose"), "config", "--format=json"],
            cwd=self.folder, env={"PATH": os.environ["PATH"], **variables}))

    def files(self, name):
        """Maps the service's mounted files to those on the host."""
        service = self.project["services"][name]
        return ({one["target"]: Path(one["source"])
                 for one in service.get("volumes", []) if one["type"] == "bind"}
                | {one["target"]:
                   Path(self.project["secrets"][one["source"]]["file"])
                   for one in service.get("secrets", [])})

    def container(self, name, ports, hosts):
        """`hosts` maps the `service:port` of others to local ports."""
        service = self.project["services"][name]
        environment = {key: value for key, value
                       in service.get("environment", {}).items() if value}
        if service["image"].startswith("postrider:"):
            environment = containers.image_environment() | environment
        files = self.files(name)
        volumes = [one["target"] for one in service.get("volumes", [])]
        made = Container(self, environment, list({*files, *volumes}), ports)
        for target, source in files.items():
            text = made.remap(source.read_text())
            for host, port in hosts.items():
                text = text.replace(host, f"127.0.0.1:{port}")
            made.path(target).write_text(text)
            shutil.copymode(source, made.path(target))
        return made

    def test_secrets_are_random_private_and_kept(self):
        first = self.create_secrets()
        self.assertEqual(first.keys(), self.project["secrets"].keys())
        self.assertEqual(len(set(first.values())), len(first))
        secrets = self.folder / "secrets"
        self.assertEqual(stat.S_IMODE(secrets.stat().st_mode), 0o700)
        for file in secrets.iterdir():
            self.assertEqual(stat.S_IMODE(file.stat().st_mode), 0o644)
        # What `up` can leave behind when a file is missing.
        (secrets / "api_key").unlink()
        (secrets / "api_key").mkdir()
        second = self.create_secrets()
        self.assertNotEqual(first.pop("api_key"), second.pop("api_key"))
        self.assertEqual(first, second)

    def test_only_a_new_installation_selects_the_profile_resilient(self):
        def profile():
            return self.resolve()["services"]["postrider"]["environment"].get(
                "POSTRIDER_API__DEFAULT_PROFILE")

        self.assertEqual(profile(), "resilient")
        (self.folder / "compose.override.yaml").unlink()
        self.create_secrets()
        self.assertIsNone(profile())

    def test_services_are_private_and_start_in_order(self):
        services = self.project["services"]
        self.assertEqual(self.project["name"], "postrider")
        self.assertIsNone(
            services["postrider"]["environment"]["POSTRIDER_GUARD__ALLOW"])
        self.assertIn("migrate", services["postrider"]["depends_on"])
        for name, service in services.items():
            for port in service.get("ports", []):
                self.assertEqual(port["host_ip"], "127.0.0.1", name)
            for other, wait in service.get("depends_on", {}).items():
                self.assertEqual(
                    wait["condition"], "service_completed_successfully"
                    if other == "migrate" else "service_healthy")
            for key, value in service.get("environment", {}).items():
                if key.endswith(("_FILE", "_PATH")):
                    self.assertTrue(self.files(name)[value].is_file(), key)

    def test_builds_the_image_of_this_version(self):
        services = self.project["services"]
        build = services["migrate"]["build"]
        self.assertTrue(Path(build["context"], build["dockerfile"]).is_file())
        image = "postrider:" + harness.postrider("--version").strip()
        self.assertEqual(services["migrate"]["image"], image)
        self.assertEqual(services["postrider"]["image"], image)
        self.assertIn(f"-t {image} ", GUIDE)

    def test_grafana_is_pointed_at_prometheus_and_the_dashboard(self):
        files = self.files("grafana")

        def provisioned(kind):
            return yaml.safe_load(files[
                f"/etc/grafana/provisioning/{kind}/postrider.yml"].read_text())

        [source] = provisioned("datasources")["datasources"]
        [port] = self.project["services"]["prometheus"]["ports"]
        self.assertEqual(source["url"], f"http://prometheus:{port['target']}")
        scraping = yaml.safe_load((self.folder / "prometheus.yml").read_text())
        self.assertEqual(source["jsonData"]["timeInterval"],
                         scraping["global"]["scrape_interval"])
        [provider] = provisioned("dashboards")["providers"]
        dashboard = files[f"{provider['options']['path']}/postrider.json"]
        self.assertEqual(json.loads(dashboard.read_text())["uid"], "postrider")

    def start_postgres(self):
        """Creates the role and database that the PostgreSQL image would."""
        service = self.project["services"]["postgres"]
        settings = service["environment"]
        password = self.files("postgres")[settings["POSTGRES_PASSWORD_FILE"]]
        server = self.enterContext(PostgresServer(*service["command"][2::2]))
        server.sql(f"create role {settings['POSTGRES_USER']} superuser login "
                   "password %s", password.read_text().strip())
        server.sql(f"create database {settings['POSTGRES_DB']}")
        _, program, *options = service["healthcheck"]["test"]
        subprocess.run(
            [PROGRAMS / program, "--quiet", f"--timeout={harness.TIMEOUT}",
             *(one.replace("5432", str(server.port)) for one in options)],
            check=True)
        return server.port

    def test_first_delivery_of_the_guide(self):
        variable, value = re.search(r"(\w+)=(\S+) docker compose up",
                                    GUIDE).groups()
        self.project = self.resolve(**{variable: value})
        services = self.project["services"]
        ports = {port: free_port() for port in (8080, 9090, 9900)}
        hosts = {"postgres:5432": self.start_postgres(),
                 "postrider:9090": ports[9090]}
        self.container("migrate", ports, hosts).output(
            "postrider", *services["migrate"]["command"])
        node = self.container("postrider", ports, hosts)
        node.start("postrider", "serve")
        _, *check = services["postrider"]["healthcheck"]["test"]
        node.wait_for(lambda: node.run(*check).returncode == 0)
        prometheus = self.container("prometheus", {9090: free_port()}, hosts)
        prometheus.start("prometheus", *services["prometheus"]["command"])

        create, listen, send = map(shlex.split, re.findall(
            r"(?m)^docker compose exec postrider (.*)", GUIDE))
        node.output(*create)
        node.start(*listen)
        [published] = services["postrider"]["ports"]
        api = harness.Client(ports[published["target"]])
        key = (self.folder / "secrets/api_key").read_text().strip()
        node.wait_for(lambda: api.call("GET", "/v1/endpoints", key=key)["data"])
        node.output(*send)
        [delivery] = api.call("GET", "/v1/deliveries?tenant=acme",
                              key=key)["data"]
        self.assertEqual(delivery["state"], "succeeded")

        def ask(path):
            return json.loads(get(prometheus.url(9090, path))[1])["data"]

        *_, url = services["prometheus"]["healthcheck"]["test"]
        prometheus.wait_for(lambda: get(prometheus.remap(url))[0] == 200)
        prometheus.wait_for(
            lambda: ask("/api/v1/query?query=postrider_build_info")["result"])
        [group] = ask("/api/v1/rules")["groups"]
        self.assertIn("PostriderDeliveryStalled",
                      [rule["name"] for rule in group["rules"]])


if __name__ == "__main__":
    containers.main("docker-compose", "prometheus")

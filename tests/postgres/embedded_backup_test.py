"""A `serve --embedded` folder is restored as docs/backup.md describes."""
import shutil
import time
import unittest

from backup_case import CONFIG, BackupCase
from harness import API_KEY, BINARY, environment, poll, serving
from procedures import commands, shell
from traffic import event_of


class Embedded(BackupCase):
    def test_an_archive_of_the_folder_is_restored(self):
        archive, extract, declare = commands("backup.md", "Embedded database")
        self.folder.chmod(0o755)
        self.config.write_text(CONFIG + f'api.key_file = "{API_KEY}"')
        data = self.folder / "first"

        def node():
            return serving([BINARY, "serve", "--config", self.config,
                            "--embedded", data], environment())

        def publish(api, numbers):
            return {key: api.call("POST", "/v1/events", event_of(key))["id"]
                    for key in (f"http-{number}" for number in numbers)}

        with node() as (api, _):
            self.create_endpoints(api)
            kept = publish(api, range(10))
            self.assertIn("COPY postrider.delivery ", shell(
                f"pg_dump --host={data}/run --username=postrider postrider",
                self.folder))
        backup_time = str(int(time.time()))
        shell(archive, self.folder, DIR=str(data))
        with node() as (api, _):
            lost = publish(api, range(10, 20))
            self.assertTrue(poll(lambda: any(
                one.key in lost for one in self.receiver.requests)))
        shutil.rmtree(data)
        data = self.folder / "second"
        shell(extract, self.folder, DIR=str(data))

        self.receiver.behaviour = {}
        failure = len(self.receiver.requests)
        with node() as (api, _):
            shell(declare, self.folder, DIR=str(data), BACKUP_TIME=backup_time)
            self.assertTrue(poll(lambda: "may be missing" in api.log.read_text()
                                 and api.request("GET", "/v1/nodes").status
                                 == 200))
            self.rotate_master_key(api, data)
            new = publish(api, range(20, 30))
            self.operate(api, "resume")
            self.receiver.await_all(kept | new)
        self.receiver.check_contents(kept | lost | new)
        self.assert_nothing_is_reused(failure, new)

    def rotate_master_key(self, api, data):
        commands = """
            sed -i "1i $(openssl rand -base64 32)" "$DIR/secret.key"
            postrider config reload
            postrider secrets reseal --embedded "$DIR"
            postrider secrets status --embedded "$DIR"
            sed -i 2d "$DIR/secret.key"
            postrider config reload"""
        self.assertIn("no longer needed", shell(
            commands, self.folder, DIR=str(data),
            POSTRIDER_TOKEN_FILE=str(API_KEY),
            POSTRIDER_URL=f"http://127.0.0.1:{api.port}"))


if __name__ == "__main__":
    unittest.main()

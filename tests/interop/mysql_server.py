"""A private server of Oracle's MySQL, with the interface of `MariaDB`."""
from pathlib import Path

from mariadb import MariaDB

MYSQLD = (Path(__file__).resolve().parents[2]
          / "build/tools/interop/mysql/bin/mysqld").resolve()


class MySQL(MariaDB):
    def install(self):
        self.run([str(MYSQLD), *self.options, "--initialize-insecure"])
        (self.folder / "init.sql").write_text(
            "create user if not exists root@'127.0.0.1';\n"
            "grant all on *.* to root@'127.0.0.1' with grant option;\n")

    def command(self):
        return [str(MYSQLD), *super().command()[1:], "--mysqlx=off",
                f"--init-file={self.folder}/init.sql"]

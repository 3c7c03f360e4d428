"""A base backup taken under load is restored as docs/backup.md describes."""
import shutil
import subprocess
import unittest

from backup_case import ServerBackupCase
from fixtures import SERVER_USER, postgres, server_folder
from procedures import commands, shell


class Physical(ServerBackupCase):
    def test_a_physical_backup_is_started(self):
        self.fail_after(lambda admin: shell(
            *commands("backup.md", "Physical backups"), self.folder, **admin))
        folder = self.enterContext(server_folder())
        shutil.move(self.folder / "base", folder / "data")
        if SERVER_USER:
            subprocess.check_call(["chown", "-R", SERVER_USER, folder])
        self.check_restored(self.enterContext(postgres(folder)))


if __name__ == "__main__":
    unittest.main()

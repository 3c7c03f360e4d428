"""A backlog in a MariaDB table."""
import unittest
from contextlib import closing

from backlog_case import BacklogCase
from mariadb import MariaDB


class Backlog(BacklogCase):
    def test_rows_before_a_locked_row_are_marked(self):
        app = self.stack.enter_context(MariaDB())
        app.sql("create table outbox (id int primary key, type text, "
                "payload text, published_at timestamp null)")
        app.sql("insert into outbox "
                "select seq, 'a.b', '{}', null from seq_1_to_3200")
        self.pending = lambda: [str(id) for id, in app.sql(
            "select id from outbox where published_at is null order by id")]
        ids = self.pending()
        with closing(app.connect()) as holder:
            holder.begin()
            holder.cursor().execute(
                "select id from outbox where id = 2001 for update")
            node = self.relay(kind="mysql-outbox", url=app.url,
                              columns={"order": "id", "ordering_key": ""})
            self.eventually(self.pending, ids[2000:])
            self.assertEqual(self.events(), ids[:2000])
        self.expect_each_row_once(node, ids)


if __name__ == "__main__":
    unittest.main()

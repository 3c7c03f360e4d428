// Where does the disk go?
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { loaded, navigate } from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

// Two days of traffic, an expired day that a dead letter keeps, and a late task.
const history = `
  select postrider.make_partition('event', postrider.utc_day() - age)
  from unnest(array[1, 2, 40]) as age;
  insert into postrider.event
    (id, tenant, kind, type, content_type, deliveries, payload)
  select postrider.uuid_at((postrider.utc_day() - age)::timestamp
                           at time zone 'UTC' + n * interval '1 s'),
         'acme', 'event', 'a', 'text/plain', 1, repeat('x', 900)::bytea
  from unnest(array[1, 2, 40]) as age, generate_series(1, 1200) as n;
  insert into postrider.attempt (delivery, endpoint, event, duration_ms,
    partition, number, sent, final, outcome, started_at)
  select 1, 1, id, 0, 1, 0, true, true, 'failed', now()
  from postrider.event order by id limit 1;
  insert into postrider.maintenance_task
  values ('audit_log', 1000000, now() - interval '5 h', 'epoch', now());
  create function postrider.refusal() returns trigger language plpgsql
    as 'begin raise lock_not_available; end';
  create trigger refusal before delete on postrider.audit_log
    execute function postrider.refusal();`;

await dashboardSuite(
  async ({ node, test }) => {
    const row = (page, table, name) =>
      page.getByRole("table", { name: table }).getByRole("row", { name });
    const psql = (statement) =>
      execFileSync("psql", ["-XAtq", "-d", node.database, "-c", statement], {
        encoding: "utf8",
      }).trim();

    await test("growth, old data and lag", async ({ page, open }) => {
      psql(history);
      psql("analyze postrider.event");
      // The node reuses its first measurement for a while.
      await until(
        "retention to reduce the day",
        () => psql("select reason from postrider.kept_day") === "dead_letters",
      );
      await open();
      await navigate(page, "Disk");
      await loaded(page, "Disk");
      await row(page, "Size by kind", /Events.* 1\.\d MiB 3\d/).waitFor();
      await row(page, "Size by kind", /Total.*MiB Never/).waitFor();
      await row(page, "Expired days", /Dead letters.*1 reduced/).waitFor();
      assert.match(
        await page.locator(".figures").innerText(),
        /^audit_log\s+5 h\s+Behind\s+make_days\s+0 s/,
      );
      assert.equal(await page.getByText("No forecast yet").count(), 0);
      await expectAccessible(page, "disk");
    });

    await test("no forecast, and a slot", async ({ page, open }) => {
      const disk = await node.call("GET", "/v1/disk");
      disk.forecast_basis = "none";
      disk.total.growth_bytes_per_day = null;
      disk.much_expired = true;
      disk.holders = [
        {
          kind: "replication_slot",
          description: "replication slot standby (inactive)",
          wal_bytes: 3 * 2 ** 40,
        },
      ];
      await page.route("**/v1/disk", (route) => route.fulfill({ json: disk }));
      await open("/disk");
      await page.getByText("No forecast yet").waitFor();
      await page.getByText("Expired data takes much of the disk").waitFor();
      await row(page, "Size by kind", /Total.*iB Unknown/).waitFor();
      await row(page, "replication slots", /standby.*3 TiB/).waitFor();
      await expectAccessible(page, "disk-warnings");
    });
  },
  { POSTRIDER_RETENTION__EVERY: "1s", POSTRIDER_RETENTION__KEYS: "0s" },
);

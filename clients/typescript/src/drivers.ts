// Runs a statement in the caller's transaction, without importing a driver.
import { TransactionError } from "./errors.js";

interface NodePostgres {
  query(text: string, values: unknown[]): unknown;
  totalCount?: never;
}
interface Drizzle {
  execute(query: unknown): unknown;
  rollback(): unknown;
}
interface Knex {
  raw(text: string, values: unknown): unknown;
  isCompleted(): boolean;
}
interface Kysely {
  executeQuery(query: unknown): unknown;
  isTransaction: true;
}

/** A node-postgres client after `begin`, or a Drizzle, Knex or Kysely transaction. */
export type Transaction = NodePostgres | Drizzle | Knex | Kysely;

type Values = (string | null)[];

function notATransaction(): TransactionError {
  return new TransactionError(
    "no transaction is open: pass a node-postgres client after begin, or a " +
      "Drizzle, Knex or Kysely transaction, and await the call before it ends",
  );
}

// Kysely 0.29 refuses a query on an ended transaction, mostly with a plain Error.
function rethrowKysely(error: unknown): never {
  const ended = /^Transaction is already (committed|committing|rolled back)/;
  if (error instanceof Error && ended.test(error.message))
    throw notATransaction();
  throw error;
}

function send(tx: Transaction, statement: string, values: Values): unknown {
  const text = statement.replaceAll("?", "cast(? as text)");
  let count = 0;
  const sql = text.replaceAll("?", () => `$${++count}`);
  if (Object(tx) !== tx) throw notATransaction();
  if ("isCompleted" in tx) {
    if (!tx.isCompleted()) return tx.raw(text, values);
  } else if ("executeQuery" in tx) {
    const query = { kind: "RawNode", sqlFragments: [sql], parameters: [] };
    const queryId = { queryId: "postrider" };
    if (tx.isTransaction)
      return Promise.resolve(
        tx.executeQuery({ sql, parameters: values, query, queryId }),
      ).catch(rethrowKysely);
  } else if ("execute" in tx) {
    const query = { toQuery: () => ({ sql, params: values }) };
    if ("rollback" in tx) return tx.execute({ getSQL: () => query });
  } else if (typeof tx.query === "function" && tx.totalCount === undefined) {
    return tx.query(sql, values);
  }
  throw notATransaction();
}

async function resultOf(
  tx: Transaction,
  sql: string,
  values: Values,
): Promise<string> {
  type Rows = Record<string, string>[];
  const result = (await send(tx, sql, values)) as Rows | { rows: Rows };
  const [row] = Array.isArray(result) ? result : result.rows;
  const [value] = Object.values(row ?? {});
  if (value === undefined) throw notATransaction();
  return value;
}

/** The condition under which a statement of `run` may write. */
export const IN_TRANSACTION = "(select same from guard)";

/**
 * Returns the statement's row, if any. Each `?` is a value, bound as text. The
 * row travels as JSON text, so the application's type parsers do not apply.
 *
 * A client-side check would miss a rollback that is already queued, as after a
 * failed Promise.all. So the server compares two statements' transaction ids.
 */
export async function run(
  tx: Transaction,
  statement: string,
  values: Values,
): Promise<unknown> {
  const current = "cast(txid_current() as text)";
  const id = await resultOf(tx, `select ${current}`, []);
  const guarded = `
    with guard as (select ${current} = ? as same), result as (${statement})
    select 'row ' || coalesce((select to_json(result) from result), 'null')
    where ${IN_TRANSACTION}`;
  // The prefix hides the JSON from plugins that would parse it.
  const row = await resultOf(tx, guarded, [id, ...values]);
  return JSON.parse(row.slice("row ".length));
}

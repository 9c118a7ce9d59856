import { explained } from '@perennial/domain/delivery/migration/message';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import { ident, qualified } from '../../postgres/identifier.ts';
import { textRows } from '../../postgres/session.ts';
import { CannotFollow, type CapturedTable, type Fingerprints } from '../ports.ts';
import { postgresFingerprints } from './postgres-fingerprints.ts';
import { replicaIdentities } from './replica-identity.ts';

type Setup = { name: string; schema: string; tables: readonly CapturedTable[] };

const namesOf = ({ tables }: Setup): string[] => [...new Set(tables.map(({ table }) => table))];

const mustBeLogical = async (client: pg.Client): Promise<void> => {
  const [row] = await textRows(client, "SELECT current_setting('wal_level')");
  if (row?.[0] !== 'logical') throw new CannotFollow(msg('capture.walLevel', { level: String(row?.[0]) }));
};

const mustNameRows = async (client: pg.Client, setup: Setup): Promise<void> => {
  const identities = await replicaIdentities(client, setup.schema, namesOf(setup));
  for (const { table, key } of setup.tables) {
    if (key.length === 0) throw new CannotFollow(explained('capture.noKey', { table }));
    const identity = identities[table];
    if (identity === undefined) throw new CannotFollow(msg('capture.noTable', { table }));
    const columns = key.filter((column) => !identity.includes(column)).join(', ');
    if (columns !== '')
      throw new CannotFollow(
        explained('capture.identity', { table, columns, name: qualified(setup.schema, table) }),
      );
  }
};

/** The rows of the publication `$3` that publish every change of a table. Row filters and column lists came with version 15. */
const published = `FROM pg_publication b JOIN pg_publication_rel r ON r.prpubid = b.oid
  WHERE b.pubname = $3 AND b.pubinsert AND b.pubupdate AND b.pubdelete AND b.pubviaroot
    AND to_jsonb(r)->>'prqual' IS NULL AND to_jsonb(r)->>'prattrs' IS NULL
    AND EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = $3 AND confirmed_flush_lsn IS NOT NULL AND wal_status <> 'lost')`;

/** A new slot always comes with a new publication, which changes every fingerprint. */
export const slotFingerprints = (client: pg.Client, setup: Setup): Promise<Fingerprints> =>
  postgresFingerprints(
    client,
    setup.schema,
    namesOf(setup),
    `CASE WHEN p.is_root THEN (SELECT concat_ws(':', b.oid, b.xmin, r.oid, r.xmin) ${published} AND r.prrelid = c.oid) ELSE '' END`,
    [setup.name],
  );

/** The slot goes first, because it is what makes the source keep its WAL. Idempotent. */
export const dropSlot = async (client: pg.Client, name: string): Promise<void> => {
  await client.query(
    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = $1 AND database = current_database() AND plugin = 'pgoutput'",
    [name],
  );
  await client.query(`DROP PUBLICATION IF EXISTS ${ident(name)}`);
};

/** Leaves a working slot alone. Replaces one that is lost, or whose publication no longer covers exactly these tables. */
export const createSlot = async (client: pg.Client, setup: Setup): Promise<void> => {
  const { name, schema } = setup;
  await mustBeLogical(client);
  await mustNameRows(client, setup);
  const tables = namesOf(setup).map((table) => qualified(schema, table));
  const [state] = await textRows(
    client,
    `SELECT (SELECT count(*) = $2 AND bool_and(r.prrelid = ANY ($1::regclass[])) ${published}),
            EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = $3 AND (plugin = 'pgoutput' AND database = current_database()) IS NOT TRUE)`,
    [tables, tables.length, name],
  );
  if (state?.[1] === 't') throw new CannotFollow(msg('capture.foreignSlot', { name }));
  if (state?.[0] === 't') return;
  await dropSlot(client, name);
  // The publication comes first: a slot decodes the log with the publications that existed when it was written.
  await client.query(
    `CREATE PUBLICATION ${ident(name)} FOR TABLE ${tables.map((table) => `ONLY ${table}`).join(', ')}
     WITH (publish_via_partition_root = true)`,
  );
  await client.query("SELECT pg_create_logical_replication_slot($1, 'pgoutput')", [name]);
};

export type SlotState = { retainedBytes: number; lost: boolean };

/** Drops the slot once it retains `limitBytes` of WAL. A slot that is being read is left for the next call. */
export const limitSlot = async (client: pg.Client, name: string, limitBytes: number): Promise<SlotState> => {
  const [slot] = await textRows(
    client,
    `SELECT coalesce(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn), 0), wal_status = 'lost', active
     FROM pg_replication_slots WHERE slot_name = $1 AND database = current_database()`,
    [name],
  );
  if (slot === undefined) return { retainedBytes: 0, lost: true };
  const retainedBytes = Number(slot[0]);
  if (retainedBytes < limitBytes || slot[2] === 't') return { retainedBytes, lost: slot[1] === 't' };
  await dropSlot(client, name);
  return { retainedBytes: 0, lost: true };
};

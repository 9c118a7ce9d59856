/** Tracks, suspends and validates the constraints of the written tables. */
import type { Order } from '@perennial/domain/delivery/migration/check/order';
import { sqlName, sqlText } from '@perennial/domain/delivery/migration/target/names';
import type pg from 'pg';
import { inTransaction } from '../ledger/transaction.ts';
import { placeOf, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { hasDdlLedger } from './ledger.ts';
import { execute, prepareDdl } from './run-ddl.ts';

export type Constraint = {
  /** As SQL names it, without the default schema. */
  relation: string;
  name: string;
  definition: string;
  comment: string | undefined;
  /** `suspended`: the run dropped it. `missing`: somebody else did. `unenforced`: its index is invalid or its triggers are off. */
  state: 'valid' | 'unvalidated' | 'unenforced' | 'suspended' | 'missing';
};

/** Constraints and unique indexes of the tables `$2` and of their partitions. One declared NOT ENFORCED promises nothing. */
const presentSql = `
  WITH RECURSIVE tree AS (
    SELECT to_regclass(name)::oid FROM unnest($2::text[]) AS t(name)
    UNION SELECT inhrelid FROM pg_inherits JOIN tree t(oid) ON inhparent = t.oid
  ), disabled AS (SELECT tgconstraint FROM pg_trigger WHERE tgenabled IN ('D', 'R'))
  SELECT conrelid::regclass::text AS relation, conname::text AS name, pg_get_constraintdef(c.oid) AS definition,
         obj_description(c.oid, 'pg_constraint') AS comment,
         CASE WHEN c.oid IN (SELECT * FROM disabled) OR NOT i.indisvalid THEN 'unenforced'
              WHEN convalidated THEN 'valid' ELSE 'unvalidated' END AS state
  FROM pg_constraint c LEFT JOIN pg_index i ON i.indexrelid = c.conindid
  WHERE conrelid IN (SELECT * FROM tree) AND contype IN ('p', 'u', 'f', 'c', 'x') AND conislocal
    AND (contype NOT IN ('f', 'c') OR pg_get_constraintdef(c.oid) NOT LIKE '% NOT ENFORCED')
  UNION ALL
  SELECT indrelid::regclass::text, r.relname::text, pg_get_indexdef(indexrelid), NULL, CASE WHEN indisvalid THEN 'valid' ELSE 'unenforced' END
  FROM pg_index JOIN pg_class r ON r.oid = indexrelid
  WHERE indrelid IN (SELECT * FROM tree) AND indisunique AND NOT r.relispartition
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = indexrelid AND deptype = 'i')`;

export type Written = { run: string; schema: string; tables: readonly string[] };

const paramsOf = ({ run, schema, tables }: Written) => [run, tables.map((table) => qualified(schema, table))];

/** Records the constraints that are there now, and returns all that ever were. */
export const listConstraints = async (client: pg.Client, written: Written): Promise<Constraint[]> => {
  const rows = await textRows(
    client,
    `WITH present AS (${presentSql}), recorded AS (
       INSERT INTO perennial.ddl_constraint SELECT $1, relation, name, definition, comment FROM present ON CONFLICT DO NOTHING
     )
     SELECT relation, name, coalesce(p.definition, k.definition), k.comment,
            coalesce(p.state, CASE WHEN k.suspends THEN 'suspended' ELSE 'missing' END)
     FROM present p FULL JOIN (SELECT * FROM perennial.ddl_constraint WHERE run = $1) k USING (relation, name)
     ORDER BY relation COLLATE "C", name COLLATE "C"`,
    paramsOf(written),
  );
  const states = ['valid', 'unvalidated', 'unenforced', 'suspended'] as const;
  return rows.map(([relation, name, definition, comment, state]) => ({
    relation: relation ?? '',
    name: name ?? '',
    definition: definition ?? '',
    comment: comment ?? undefined,
    state: states.find((one) => one === state) ?? 'missing',
  }));
};

/** Chooses, among the recorded foreign keys, those that `suspendCycles` drops. */
export const markCycles = async (
  client: pg.Client,
  { run, schema }: Written,
  keys: Order['suspended'],
): Promise<void> => {
  for (const { of, table, columns } of keys)
    await client.query(
      `UPDATE perennial.ddl_constraint k SET suspends = true FROM pg_constraint c
       WHERE k.run = $1 AND k.relation = c.conrelid::regclass::text AND k.name = c.conname AND c.conrelid = $2::regclass AND c.confrelid = $3::regclass
         AND c.conkey <@ ARRAY(SELECT attnum FROM pg_attribute WHERE attrelid = c.conrelid AND attname = ANY ($4))`,
      [run, qualified(schema, of), qualified(schema, table), columns],
    );
};

/** The ledger keeps their definitions. One query if there is nothing to drop. @throws DdlRefused */
export const suspendCycles = async (
  client: pg.Client,
  { run, schema }: Omit<Written, 'tables'>,
): Promise<void> => {
  if (!(await hasDdlLedger(client))) return;
  const statements = await textRows(
    client,
    `SELECT format('ALTER TABLE %s DROP CONSTRAINT IF EXISTS %I', relation, name) FROM perennial.ddl_constraint
     WHERE run = $1 AND suspends AND EXISTS (SELECT FROM pg_constraint WHERE conname = name::name AND conrelid = to_regclass(relation))`,
    [run],
  );
  for (const [statement] of statements) await alter(client, schema, [statement ?? '']);
};

/** One transaction. @throws DdlRefused */
export const alter = (client: pg.Client, schema: string, statements: readonly string[]): Promise<void> =>
  inTransaction(client, async () => {
    await prepareDdl(client, schema);
    for (const statement of statements) await execute(client, statement);
  });

/** Statements that restore a suspended constraint or validate an unvalidated one. */
export const repairOf = ({
  relation,
  name,
  definition,
  comment,
  state,
}: Constraint): [string, ...string[]] => {
  const constraint = `CONSTRAINT ${sqlName(name)}`;
  if (state === 'unvalidated') return [`ALTER TABLE ${relation} VALIDATE ${constraint}`];
  return [
    `ALTER TABLE ${relation} ADD ${constraint} ${definition.replace(/ NOT VALID$/, '')}`,
    ...(comment ? [`COMMENT ON ${constraint} ON ${relation} IS ${sqlText(comment)}`] : []),
  ];
};

/** Of the tables that exist, those on which the user cannot run ALTER TABLE. */
export const notOwnedOf = async (
  client: pg.Client,
  { schema, tables }: Omit<Written, 'run'>,
): Promise<{ table: string; unvalidated: boolean }[]> => {
  const rows = await textRows(
    client,
    `SELECT t.name, EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND NOT convalidated)
     FROM unnest($1::text[], $2::text[], $3::text[]) AS t(name, namespace, relation)
     JOIN pg_namespace n ON n.nspname = t.namespace::name JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.relation::name
     WHERE NOT pg_has_role(c.relowner, 'USAGE')`,
    [
      tables,
      tables.map((name) => placeOf(schema, name).schema),
      tables.map((name) => placeOf(schema, name).table),
    ],
  );
  return rows.map(([table, unvalidated]) => ({ table: table ?? '', unvalidated: unvalidated === 't' }));
};

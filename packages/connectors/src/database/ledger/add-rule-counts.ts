import type { RuleCount } from '@perennial/domain/delivery/migration/report/rules';
import type pg from 'pg';

/** Adds to the chunk's rule counts. Call it in the transaction that writes the rows. */
export const addRuleCounts = async (
  client: pg.Client,
  { run, name, no }: { run: string; name: string; no: number },
  rules: readonly RuleCount[],
): Promise<void> => {
  if (rules.length === 0) return;
  await client.query(
    `INSERT INTO perennial.rule_count AS c (run, name, chunk, rule, column_name, fixed, warned, rejected)
     SELECT $1, $2, $3, * FROM unnest($4::text[], $5::text[], $6::bigint[], $7::bigint[], $8::bigint[])
     ON CONFLICT (run, name, chunk, rule, column_name) DO UPDATE
       SET fixed = c.fixed + excluded.fixed, warned = c.warned + excluded.warned, rejected = c.rejected + excluded.rejected`,
    [
      run,
      name,
      no,
      rules.map((r) => r.rule),
      rules.map((r) => r.column),
      rules.map((r) => r.fixed),
      rules.map((r) => r.warned),
      rules.map((r) => r.rejected),
    ],
  );
};

/** Removes from the rejection counts the rows that were only blocked by other rows. */
export const subtractRejected = async (
  client: pg.Client,
  { run, name }: { run: string; name: string },
  rows: readonly { chunk: number; rule: string }[],
): Promise<void> => {
  if (rows.length === 0) return;
  await client.query(
    `UPDATE perennial.rule_count c SET rejected = greatest(0, c.rejected - w.rows)
     FROM (SELECT chunk, rule, count(*) AS rows FROM unnest($3::int[], $4::text[]) AS w(chunk, rule) GROUP BY 1, 2) w
     WHERE c.run = $1 AND c.name = $2 AND c.chunk = w.chunk AND c.rule = w.rule`,
    [run, name, rows.map(({ chunk }) => chunk), rows.map(({ rule }) => rule)],
  );
};

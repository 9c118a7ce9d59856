/** Verification before switching back: compares post-cutover writes and all other rows on both sides. */
import type { VerifyLevel } from '@perennial/domain/delivery/migration/plan/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, type Message, msg, toField } from '@perennial/messages/message';
import { listLaterWrites } from './later-writes.ts';
import { newRowsOf } from './new-rows.ts';
import { oldRowsOf } from './old-rows.ts';
import { json, type ReverseTable } from './reverse-table.ts';
import { type CompareUntouched, compareUntouched } from './untouched.ts';

export type VerifyBack = CompareUntouched & {
  schema: string;
  tables: readonly ReverseTable[];
  /** L0 compares changed rows and counts the rest. Higher levels compare all rows. */
  level: VerifyLevel;
};

type Touched = {
  keys: Set<string>;
  carried: number;
  /** How many of the changed rows exist in the new and in the old system. */
  now: number;
  old: number;
  differing: string[];
};

const page = 1_000;

const touchedRows = async (job: VerifyBack, table: ReverseTable): Promise<Touched> => {
  const found: Touched = { keys: new Set(), carried: 0, now: 0, old: 0, differing: [] };
  const asked = { run: job.run, name: table.name, limit: page };
  for (let writes = await listLaterWrites(job.ledger, asked); writes.length > 0;) {
    job.signal.throwIfAborted();
    const rows = writes
      .filter(({ key }) => key.length > 0)
      .map(({ key, places }) => ({ key, noted: places }));
    const now = await newRowsOf(
      job.ledger,
      job.schema,
      table,
      rows.map(({ key }) => key),
    );
    const olds = await oldRowsOf(job, table, rows, now);
    for (const { key, state } of writes) {
      const name = json(key);
      const [row, old] = [now.get(name), olds.get(name)];
      const isThere = old !== undefined && old.held.length === 0;
      found.keys.add(name);
      found.now += row === undefined ? 0 : 1;
      found.old += isThere ? 1 : 0;
      if (state !== 'carried') continue;
      found.carried += 1;
      const same = row === undefined ? !isThere : table.mapper.put(old?.row, row).kind === 'same';
      if (!same) found.differing.push(name);
    }
    const last = writes.at(-1);
    writes = last === undefined ? [] : await listLaterWrites(job.ledger, { ...asked, after: last });
    job.beat?.(found.keys.size);
  }
  return found;
};

const heldRows = async ({ ledger, run }: VerifyBack, name: string): Promise<number> => {
  const { rows } = await ledger.query<{ count: string }>(
    "SELECT count(*) FROM perennial.quarantine WHERE run = $1 AND name = $2 AND state <> 'fixed'",
    [run, name],
  );
  return Number(rows[0]?.count ?? 0);
};

const named = 20;

const differ = (id: string, keys: readonly string[], rows: Message): Omit<CheckResult, 'level'> => ({
  id,
  verdict: 'failed',
  ...asEvidence(
    msg('verify.backDiffers', {
      rows,
      keys: `${keys.slice(0, named).join(', ')}${keys.length > named ? ', …' : ''}`,
    }),
  ),
  ...toField('summary', msg('verify.backSummary', { rows })),
});

const verifyOne = async (job: VerifyBack, table: ReverseTable): Promise<CheckResult[]> => {
  const touched = await touchedRows(job, table);
  const { differing, carried } = touched;
  const written: CheckResult = {
    level: 'L2',
    ...(differing.length > 0
      ? differ('back.written', differing, msg('verify.ofWritten', { differing: differing.length, carried }))
      : {
          id: 'back.written',
          verdict: 'passed',
          ...asEvidence(msg('verify.backEqual', { carried })),
        }),
  };
  if (job.level === 'L0') {
    const now =
      Number(await job.fresh.count({ table: table.main.table, columns: [], key: [] })) -
      touched.now -
      (table.existing?.size ?? 0);
    const old = Number(await job.source.count(table.spec)) - touched.old - (await heldRows(job, table.name));
    return [
      written,
      {
        level: 'L0',
        id: 'back.counts',
        verdict: now === old ? 'passed' : 'failed',
        ...asEvidence(msg('verify.untouchedCount', { old, now })),
      },
    ];
  }
  const { rows, differing: others } = await compareUntouched(job, table, touched.keys, named + 1);
  const many = others.length > named ? `more than ${named}` : `${others.length}`;
  return [
    written,
    {
      level: 'L1',
      ...(others.length > 0
        ? differ('back.others', others, msg('verify.untouched', { many }))
        : {
            id: 'back.others',
            verdict: 'passed',
            ...asEvidence(msg('verify.othersEqual', { rows })),
          }),
    },
  ];
};

/** Both systems must be frozen and reverse replication must have caught up. */
export const verifyBack = async (job: VerifyBack): Promise<(CheckResult & { table: string })[]> => {
  const results: (CheckResult & { table: string })[] = [];
  for (const table of job.tables)
    results.push(...(await verifyOne(job, table)).map((check) => ({ ...check, table: table.name })));
  return results;
};

/** Keeps a run's staging database in step with its MySQL target until the load begins. */

import type { TargetPort } from '@perennial/connectors/database/delivery/cutover-port';
import { buildMirror, emptyMirror } from '@perennial/connectors/database/delivery/mirror';
import {
  copyIds,
  type MirrorState,
  mirrorState,
  updateMirror,
} from '@perennial/connectors/database/delivery/mirror-state';
import { withMysqlTarget } from '@perennial/connectors/database/delivery/mysql/open';
import type { MirrorTable } from '@perennial/connectors/database/delivery/port';
import { runName } from '@perennial/connectors/database/ledger/run-name';
import { hasMappingLedger } from '@perennial/connectors/database/mapping/ledger';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { deliverySettingFindings } from '@perennial/domain/delivery/migration/check/delivery';
import { targetLookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { invalid } from '@perennial/domain/errors';
import { withRemedy } from '@perennial/domain/input/advice';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { OpenTarget, Session } from '../run-context.ts';

type Mirrored = Pick<OpenTarget, 'plan' | 'run' | 'resolve' | 'target' | 'staging'>;

export const withPort = <T>(
  { plan, resolve }: Mirrored,
  work: (port: TargetPort) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> => withMysqlTarget(plan.target, resolve, work, signal);

export const numberOf = (run: string): string => run.split('/')[1] ?? run;

/** The ledger's name for the real load of this run, or of another one of its tenant. */
export const loadOf = ({ run }: Mirrored, no = numberOf(run)): string =>
  runName({ tenant: run.split('/')[0] ?? '', no });

export const replacedLoads = (open: Mirrored, { replaces }: Pick<MirrorState, 'replaces'>): string[] =>
  replaces.map((no) => loadOf(open, no));

/** Where the engine writes instead of MySQL. Rejects a plan that cannot be delivered. */
export const mirrorUrl = async (plan: Plan, staging: OpenTarget['staging']): Promise<string> => {
  const faults = deliverySettingFindings(plan);
  if (!staging || faults.length > 0)
    throw invalid(faults.map((fault) => ({ path: fault.path, code: 'unsupported', ...withRemedy(fault) })));
  return staging.url();
};

const inStagingOf = async <T>(
  { staging }: Mirrored,
  no: string,
  work: (client: Session) => Promise<T>,
): Promise<T | undefined> => {
  const connectionString = await staging?.urlOf(no);
  if (connectionString === undefined) return undefined;
  const client = await openSession({ connectionString, name: `perennial ${no}` });
  return work(client).finally(() => client.end());
};

/** A replaced run may have ended before it delivered, and left its predecessor's rows in place. */
export const predecessors = async (open: Mirrored): Promise<string[]> => {
  const { replaces } = open.plan;
  if (replaces === undefined) return [];
  const all = new Set([replaces, ...((await inStagingOf(open, replaces, mirrorState))?.replaces ?? [])]);
  return [...all].filter((no) => no !== numberOf(open.run));
};

/** Those that the plan writes, looks up or names in a check, and the parents of the written ones. */
export const tablesFor = async (plan: Plan, port: TargetPort): Promise<MirrorTable[]> => {
  const { totals = [], invariants = [] } = plan.verify;
  const sql = [...totals, ...invariants].map(({ target }) => target).join('\n');
  const written = await port.describe(writtenTables(plan));
  const others = new Set([
    ...written.flatMap(({ foreignKeys }) => foreignKeys.map(({ table }) => table)),
    ...plan.tables.flatMap(targetLookupsOf).map(({ table }) => table),
    ...(await port.tableNames()).filter((name) =>
      new RegExp(`(?<!\\w)${escapeRegExp(name)}(?!\\w)`, 'i').test(sql),
    ),
  ]);
  return [
    ...new Map(
      [...written, ...(await port.describe([...others]))].map((table) => [table.name, table]),
    ).values(),
  ];
};

const rebuild = async (open: Mirrored): Promise<void> => {
  const { plan, target } = open;
  const sample = numberOf(open.run) === 'check';
  const replaces = await predecessors(open);
  await updateMirror(target, { replaces });
  const loads = replacedLoads(open, { replaces });
  // Each map contains the one that it has inherited.
  for (const no of sample ? [] : replaces)
    if (await inStagingOf(open, no, (from) => copyIds(from, target, loadOf(open, no)))) break;
  await withPort(open, async (port) => {
    const tables = await tablesFor(plan, port);
    const replaced = (await port.delivered()).filter(({ run }) => loads.includes(run));
    await buildMirror(target, port, {
      tables,
      written: writtenTables(plan),
      replaced,
      sample,
      isLive: !plan.loadOnly,
    });
    await updateMirror(target, { tables, hasReplaced: replaced.length > 0 });
  });
};

/** After a failure, the lock ends with the activity's session. */
const exclusively = async (
  { target }: Mirrored,
  work: (state: MirrorState) => Promise<void>,
): Promise<void> => {
  await target.query('SELECT pg_advisory_lock(7213, 61)');
  await work(await mirrorState(target));
  await target.query('SELECT pg_advisory_unlock(7213, 61)');
};

/** Reads the target again, unless the load has begun. With `loading`, it begins now. */
export const refreshMirror = (open: Mirrored, stage: 'open' | 'loading' = 'open'): Promise<void> =>
  exclusively(open, async (state) => {
    if (state.stage !== 'open') return;
    await rebuild(open);
    await updateMirror(open.target, { stage });
  });

/** Empties the mirror. Its tables stay, because a proof compiles the mapping against them. */
export const clearMirror = (open: Mirrored): Promise<void> =>
  exclusively(open, async () => {
    const { target } = open;
    await updateMirror(target, { stage: 'cleared', replaces: await predecessors(open) });
    await emptyMirror(target);
    // Its keys are row values.
    if (await hasMappingLedger(target)) await target.query('TRUNCATE perennial.row_owner');
  });

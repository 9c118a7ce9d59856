import { countOpenRows, type OpenCount } from '@perennial/connectors/database/quarantine/list';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type { TableCheck } from './record-measured.ts';
import type { OpenTarget } from './run-context.ts';

/** Rejections that depend on when other rows were read: by a foreign key, a unique key or a lookup. */
export const timingRules = ['target.23503', 'target.23505', 'key.collision', 'lookup.missing'];

const openCounts = async ({ target, run }: OpenTarget): Promise<Map<string, OpenCount[]>> =>
  Map.groupBy(await countOpenRows(target, run), ({ name }) => name);

const checkOf = (open: readonly OpenCount[] = []): CheckResult => ({
  level: 'L0',
  id: 'held-back',
  verdict: open.length === 0 ? 'passed' : 'failed',
  ...asEvidence(
    open.length === 0
      ? msg('run.quarantineEmpty')
      : msg('run.quarantined', { counts: open.map(({ rows, rule }) => msg('run.byRule', { rows, rule })) }),
  ),
});

/** Fails on open quarantined rows, which would otherwise be missing from the new system without approval. */
export const quarantineCheck = async (run: OpenTarget, table: string): Promise<CheckResult> =>
  checkOf((await openCounts(run)).get(table));

/** The same for all tables, as changes may have brought new rows. A rejection by one of `exceptRules` alone fails no table. */
export const failedQuarantineChecks = async (
  run: OpenTarget,
  exceptRules: readonly string[] = [],
): Promise<TableCheck[]> =>
  [...(await openCounts(run))]
    .filter(([, open]) => open.some(({ rule }) => !exceptRules.includes(rule)))
    .map(([table, open]) => ({ ...checkOf(open), table }));

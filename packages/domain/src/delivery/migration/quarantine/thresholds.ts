import { asEvidence } from '@perennial/messages/message';
import { addRows, noRows } from '../accounts/rules.ts';
import { explained } from '../message.ts';
import type { Plan } from '../plan/rules.ts';
import type { Finding, RowCounts } from '../run/rules.ts';

const defaults = { maxPercent: 1, maxTablePercent: 10 };

const head = { id: 'quarantine.threshold', verdict: 'failed' } as const;

/** Undefined within the limit. The share is rounded up, so that it never looks equal to a limit that it exceeds. */
const excessOf = ({ read, quarantined }: RowCounts, max: number) =>
  quarantined * 100 > max * read
    ? { read, quarantined, max, percent: Math.ceil((quarantined * 10_000) / read) / 100 }
    : undefined;

/** Where a rehearsal has quarantined more than the plan allows: overall, and in each table. */
export const thresholdFindings = (
  { quarantine = {} }: Pick<Plan, 'quarantine'>,
  tables: readonly (RowCounts & { name: string })[],
): Finding[] => {
  const { maxPercent = defaults.maxPercent } = quarantine;
  // A plan that allows 30 % overall cannot mean 10 % of each table.
  const { maxTablePercent = Math.max(defaults.maxTablePercent, maxPercent) } = quarantine;
  const own = new Map(Object.entries(quarantine.tables ?? {}));
  const overall = excessOf(tables.reduce(addRows, noRows), maxPercent);
  return [
    ...(overall ? [{ ...head, ...asEvidence(explained('quarantine.overall', overall)) }] : []),
    ...tables.flatMap((table) => {
      const excess = excessOf(table, own.get(table.name) ?? maxTablePercent);
      return excess
        ? [{ ...head, table: table.name, ...asEvidence(explained('quarantine.table', excess)) }]
        : [];
    }),
  ];
};

/** Replaces the threshold findings of a migration from sheets, where the remedy is to correct the sheets. */
export const sheetsFinding = (tables: readonly RowCounts[]): Finding => {
  const { read, quarantined } = tables.reduce(addRows, noRows);
  return { ...head, ...asEvidence(explained('quarantine.sheets', { read, quarantined })) };
};

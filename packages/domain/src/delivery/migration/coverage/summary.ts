/** Condenses the list of the source's objects for approval statements, reports and proofs. */

import { asEvidence, messageOf, msg, trusted } from '@perennial/messages/message';
import { tableOf } from '../check/find.ts';
import { tablesRead } from '../check/reads.ts';
import type { Finding } from '../check/rules.ts';
import type { Plan } from '../plan/rules.ts';
import { queriedTables } from '../query/tables.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { findingsOf, type Item } from './list.ts';
import { type Caveats, type Coverage, type CoverageCount, coveredKinds } from './rules.ts';

const sentences = (findings: readonly Finding[]): Caveats['limits'] =>
  findings.map((finding) => asEvidence(trusted(messageOf(finding))));

/** Any check of a plan can address the signers, with a finding whose code is `limit` or `notice`. */
export const caveatsOf = (findings: readonly Finding[]): Caveats => ({
  limits: sentences(findings.filter(({ code }) => code === 'limit')),
  notices: sentences(findings.filter(({ code }) => code === 'notice')),
});

const sizeOf = (items: readonly Item[]): number =>
  items.reduce((sum, { kind, name }) => sum + (kind === 'largeObjects' ? Number(name) : 1), 0);

const countsOf = (items: readonly Item[]): CoverageCount[] =>
  coveredKinds.flatMap((kind) => {
    const own = items.filter((item) => item.kind === kind);
    const total = sizeOf(own);
    const compared = sizeOf(own.filter(({ outcome }) => outcome === 'compared'));
    const excluded = sizeOf(own.filter(({ outcome }) => outcome === 'excluded' || outcome === 'notCarried'));
    const derived = sizeOf(own.filter(({ outcome }) => outcome === 'derived'));
    const unverified = total - compared - derived - excluded;
    return total === 0
      ? []
      : [{ kind, total, compared, ...(derived > 0 && { derived }), excluded, unverified }];
  });

const noticesOf = (plan: Plan, source: SchemaInfo): Caveats['notices'] => {
  const [{ tables, createTarget }, { unlisted = [] }] = [plan, source];
  const copied = new Set(tables.map(({ from }) => from));
  const joined = new Set(
    tables.flatMap((table) => [...tablesRead(table)]).filter((name) => !copied.has(name)),
  );
  const unread = [...queriedTables(plan, source)]
    .filter(([table]) => !copied.has(table) && !joined.has(table))
    .flatMap(([table, read]) =>
      (tableOf(source, table)?.columns ?? []).flatMap(({ name }) =>
        read.has(name) ? [] : `${table}.${name}`,
      ),
    );
  return [
    ...(unread.length > 0 ? [msg('scope.unqueried', { columns: unread.join(', ') })] : []),
    ...(joined.size > 0 ? [msg('scope.joinedOnly', { tables: [...joined].join(', ') })] : []),
    ...(unlisted.length > 0 ? [msg('scope.unlisted', { kinds: unlisted.join(', ').toUpperCase() })] : []),
    ...(createTarget?.notes ?? []).map((message) => ({ message })),
  ].map(asEvidence);
};

/** `checked`: the caveats that the plan's check found when the run began. */
export const coverageOf = (
  plan: Plan,
  source: SchemaInfo,
  items: readonly Item[],
  checked?: Caveats,
): Coverage => ({
  counts: countsOf(items),
  limits: [...sentences(findingsOf(items)), ...(checked?.limits ?? [])],
  notices: [
    ...(checked?.notices ?? []),
    ...noticesOf(plan, source).filter(
      ({ evidence }) => !checked?.notices.some((one) => one.evidence === evidence),
    ),
  ],
});

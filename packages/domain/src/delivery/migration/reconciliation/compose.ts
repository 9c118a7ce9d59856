import { textHash } from '../../../platform/hash/text.ts';
import { canonicalText } from '../../../platform/signature/canonicalize.ts';
import { iso } from '../../../time/iso.ts';
import type { Plan } from '../plan/rules.ts';
import type { Measured, Reconciliation } from '../report/rules.ts';
import { newest, scopeOf } from '../report/scope.ts';

/** The measurements that a reconciliation is made from. */
export const reconciledParts = ['scope', 'paths', 'accounting', 'totals', 'files', 'replaced'] as const;

/** Undefined until a rehearsal or the load has been accounted for. */
export const reconciliationOf = (plan: Plan, measured: readonly Measured[]): Reconciliation | undefined => {
  const latest = newest(measured, 'accounting');
  if (!latest?.accounting) return undefined;
  const ofLoad = measured.filter(({ load }) => load === latest.load);
  const { excluded = [], coverage } = scopeOf(plan, measured) ?? {};
  return {
    ...latest.accounting,
    load: latest.load,
    at: iso(latest.at),
    totals: newest(ofLoad, 'totals')?.totals ?? [],
    files: newest(measured, 'files')?.files ?? [],
    replaced: newest(ofLoad, 'replaced')?.replaced ?? [],
    excluded: excluded.filter(({ kind }) => kind !== 'rows'),
    limits: coverage?.limits ?? latest.accounting.limits,
    notices: coverage?.notices ?? [],
  };
};

export const reconciliationHash = (reconciliation: Reconciliation): string =>
  textHash(canonicalText(reconciliation));

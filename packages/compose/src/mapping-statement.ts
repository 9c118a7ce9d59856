/** What signers must know about a mapping: what a rollback cannot bring back, kept rows, and totals that differ. */

import { listedBecause } from '@perennial/domain/delivery/migration/back/listed';
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';

/** Characters of names in one sentence; further names are counted. A statement's length is limited. */
const maxListLength = 50;

/** The ids of the totals that differed when they were last measured. */
export const differingTotals = (measured: readonly Measured[]): string[] => {
  const latest = measured.toSorted((a, b) => b.at - a.at).find(({ part }) => part === 'totals')?.totals ?? [];
  return latest.filter(({ verdict }) => verdict === 'failed').map(({ id }) => id);
};

export const mappingFacts = (lang: Locale, plan: Plan, measured: readonly Measured[]): string[] => {
  const t = mailMessages(lang);
  const sentence = (
    code: 'partialReverse' | 'existingRows' | 'totalsDiffer' | 'trialLoads',
    all: readonly string[],
  ): string[] => {
    const names = [...new Set(all)];
    const shown = names.filter((_, i) => names.slice(0, i + 1).join(', ').length <= maxListLength);
    if (shown.length < names.length) shown.push(t('statement.more', { count: names.length - shown.length }));
    return names.length === 0 ? [] : [t(`statement.${code}`, { list: shown.join(t('format.listComma')) })];
  };
  const listed = plan.loadOnly ? [] : plan.tables.filter((table) => listedBecause(plan, table) !== undefined);
  return [
    ...(listed.length === plan.tables.length
      ? [t('statement.noReverse')]
      : sentence('partialReverse', listed.flatMap(tablesWritten))),
    ...sentence('trialLoads', plan.notInService ? writtenTables(plan) : []),
    ...sentence('existingRows', plan.existingRows ?? []),
    ...sentence('totalsDiffer', differingTotals(measured)),
  ];
};

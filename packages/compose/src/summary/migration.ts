/** The summaries of a migration's load, cutover, late rollback and waivers. */

import { listedBecause } from '@perennial/domain/delivery/migration/back/listed';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type {
  Measured,
  Reconciliation,
  ReportScope,
} from '@perennial/domain/delivery/migration/report/rules';
import type { Blocker, MigrationRecord, RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import type { ApprovalPolicy } from '@perennial/domain/platform/approval/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import { runSummaryMessages } from '@perennial/messages/delivery/run-summary';
import { formatDuration } from '@perennial/messages/format/duration';
import { listText } from '@perennial/messages/format/name';
import { labelOrId } from '@perennial/messages/labels';
import type { Text } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Locale } from '@perennial/messages/translate';
import { differingTotals } from '../mapping-statement.ts';
import { exclusionReason } from '../migration-statement.ts';
import { readerOf } from '../reconciliation/reader.ts';
import {
  differencesIn,
  equalSheetTotalsIn,
  equalTotalsIn,
  gapsIn,
  limitsIn,
  replacementIn,
} from '../reconciliation/sentences.ts';
import { type Cost, costLines, startWithin } from './words.ts';

/** `site` is a name. */
type Named = { no: string; site: string };

export type MigrationFacts = Named & {
  run: Pick<MigrationRecord, 'terms' | 'risks'>;
  plan: Plan;
  policy: ApprovalPolicy;
  rows: RowCounts | undefined;
  scope: ReportScope | undefined;
  totals: readonly Measured[];
  reconciliation?: Reconciliation | undefined;
  cost: Cost;
};

/** What the load and the cutover both say about the data. */
const dataLines = (
  { run, plan, rows, scope, totals, reconciliation }: MigrationFacts,
  source: string,
  locale: Locale,
) => {
  const t = runSummaryMessages(locale);
  const isSheets = plan.source.kind === 'files';
  const { excluded = [], notCarried = [], coverage } = scope ?? {};
  const objects = ({ kind, names }: { kind: string; names: string[] }): string => {
    const name = labelOrId(locale, 'databaseObject', kind);
    return names.length === 0 ? name : t('migration.objects', { kind: name, count: names.length });
  };
  const counted = (
    code: 'merged' | 'quarantined' | 'existingRows' | 'limited' | 'paths',
    count = 0,
  ): string | false => count > 0 && t(`migration.${code}`, { count });
  const differing = differingTotals(totals).map(
    (id) => plan.verify.totals?.find((one) => one.id === id)?.title[locale === 'en' ? 'en' : 'zh'] ?? id,
  );
  const linesOf = (part: typeof differencesIn): string[] =>
    reconciliation ? part(reconciliation, readerOf(locale)) : [];
  return {
    differences: [...linesOf(limitsIn), ...linesOf(differencesIn), ...linesOf(replacementIn)],
    equalTotals: linesOf(isSheets ? equalSheetTotalsIn : equalTotalsIn),
    changes: [
      // A sheet is read once for each table that it fills, so the rows read would exceed those that the customer gave.
      rows &&
        t(isSheets ? 'migration.written' : 'migration.rows', { ...rows, source, tables: plan.tables.length }),
      // The reconciliation counts filtered rows, which says more than their condition.
      ...excluded
        .filter(({ kind }) => kind !== 'rows' || !reconciliation)
        .map(({ reason, ...what }) =>
          t('migration.excluded', {
            what: objects(what),
            reason: exclusionReason(locale, what.kind, reason),
          }),
        ),
      notCarried.length > 0 && t('migration.notCarried', { list: listText(notCarried.map(objects), locale) }),
      !(isSheets && reconciliation) && counted('merged', rows?.merged),
      counted('existingRows', plan.existingRows?.length),
    ],
    risk: [
      differing.length > 0 && t('migration.totalsDiffer', { list: listText(differing, locale) }),
      counted('quarantined', rows?.quarantined),
      run.risks.length > 0 && t('accepted', { count: run.risks.length }),
    ],
    unchecked: [
      counted('limited', coverage?.limits?.length),
      ...linesOf(gapsIn),
      counted(
        'paths',
        coverage?.notices.filter(({ evidenceCode }) => evidenceCode === 'values.paths').length,
      ),
      !reconciliation &&
        !plan.verify.totals?.length &&
        !plan.verify.invariants?.length &&
        t('migration.noTotals'),
      t('migration.functions'),
    ],
  };
};

export const loadSummary = (facts: MigrationFacts): Summary =>
  summarize(runSummaryMessages, (t, _, locale) => {
    const { no, site, plan, rows, cost } = facts;
    const data = dataLines(facts, 'rehearsal', locale);
    return {
      title: t('load.title', { no, site }),
      request: t('load.request'),
      changes: [
        ...data.differences,
        !plan.notInService && t(plan.loadOnly ? 'load.only' : 'load.thenCutover'),
        ...data.changes,
      ],
      money: costLines(cost, locale),
      time: [t('load.time')],
      risk: [
        ...data.risk,
        plan.target.kind === 'mysql' && t(plan.loadOnly ? 'load.stopped' : 'load.fenced'),
        plan.staging && t(plan.staging.connection === 'built-in' ? 'load.staged' : 'load.stagedElsewhere'),
        !isFileSource(plan.source) && t('load.risk'),
        plan.notInService
          ? t('load.trials', { count: writtenTables(plan).length })
          : isFileSource(plan.source) && t('load.exported'),
      ],
      unchecked: [!rows && t('load.unrehearsed'), ...data.unchecked],
      refusal: [t('load.refusal')],
    };
  });

export const cutoverSummary = (facts: MigrationFacts): Summary =>
  summarize(runSummaryMessages, (t, _, locale) => {
    const { no, site, plan, run, policy, cost } = facts;
    const data = dataLines(facts, 'load', locale);
    const names = plan.tables.flatMap((table) =>
      listedBecause(plan, table) === undefined ? [] : table.name,
    );
    const count = names.length;
    const list = listText(count > 10 ? [...names.slice(0, 10), '…'] : names, locale);
    const time = formatDuration(run.terms.reverseWindowMs, locale);
    const reverse =
      count === 0 ? t('cutover.reverse', { time }) : t('cutover.partialReverse', { time, count, list });
    return {
      ...data,
      changes: [...data.differences, t('cutover.compared'), ...data.changes, ...data.equalTotals],
      title: t('cutover.title', { no, site }),
      request: t('cutover.request'),
      money: costLines(cost, locale),
      time: [
        startWithin(policy, locale),
        t('cutover.freeze', { time: formatDuration(run.terms.freezeMs, locale) }),
      ],
      risk: [...data.risk, count === plan.tables.length ? t('cutover.noReverse') : reverse],
      refusal: [t('cutover.refusal')],
    };
  });

export const reconciliationSummary = (facts: MigrationFacts): Summary =>
  summarize(reconciliationMessages, (t, common, locale) => {
    const { no, site } = facts;
    const data = dataLines(facts, 'load', locale);
    return {
      title: t('sign.title', { no, site }),
      request: t('sign.request'),
      changes: [...data.differences, ...data.equalTotals, ...data.changes],
      money: [common('noMoney')],
      time: [t('sign.time')],
      risk: [...data.risk, t('sign.risk')],
      unchecked: data.unchecked,
      refusal: [t('sign.refusal')],
    };
  });

export const lateRollbackSummary = (named: Named, reason: string | undefined): Summary =>
  summarize(runSummaryMessages, (t, common) => ({
    title: t('late.title', named),
    request: t('late.request'),
    changes: [reason && common('reason', { text: reason })],
    money: [common('noMoney')],
    time: [common('atOnce')],
    risk: [t('late.risk')],
    unchecked: [t('late.unchecked')],
    refusal: [t('late.refusal')],
  }));

export const waivedRowsSummary = (
  named: Named,
  rows: readonly { table: string }[],
  reason: string,
): Summary =>
  summarize(runSummaryMessages, (t, common) => ({
    title: t('waive.title', { ...named, count: rows.length }),
    request: t('waive.request'),
    changes: [
      common('reason', { text: reason }),
      ...[...Map.groupBy(rows, ({ table }) => table)].map(([table, some]) =>
        t('waive.rows', { table, count: some.length }),
      ),
    ],
    money: [common('noMoney')],
    time: [t('waiver.time')],
    risk: [t('waive.risk')],
    unchecked: [t('waiver.unchecked')],
    refusal: [t('waive.refusal')],
  }));

export const acceptedRiskSummary = (
  named: Named,
  { table, finding }: Pick<Blocker, 'table' | 'finding'>,
  evidence: Text,
): Summary => {
  const kind = finding?.startsWith('L0.back.') ? 'leftBehind' : 'finding';
  return summarize(runSummaryMessages, (t, common, locale) => ({
    title: t(`${kind}.title`, named),
    request: t(`${kind}.request`),
    changes: [[table, findingIn(locale, evidence, 'console')].filter(Boolean).join(' · ')],
    money: [common('noMoney')],
    time: [t('waiver.time')],
    risk: [t(`${kind}.risk`)],
    unchecked: [t('waiver.unchecked')],
    refusal: [t(`${kind}.refusal`)],
  }));
};

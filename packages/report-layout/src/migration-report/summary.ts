import { readerOf } from '@perennial/compose/reconciliation/reader';
import { differencesIn, limitsIn } from '@perennial/compose/reconciliation/sentences';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { evidenceIn } from '@perennial/messages/message';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import { findingIn } from '@perennial/messages/stored/finding';
import { inLocale } from '@perennial/messages/translate';
import type { Answer } from '../page/model.ts';
import { caveat, failure, type Lines, linesOr, summaryOf } from '../page/sections.ts';
import type { Formatter } from './format.ts';

const problemsOf = (report: MigrationReport, { t, lang }: Formatter): Lines => {
  const { state, ledger, verification, totals = [], cutovers, risks, scope } = report;
  const verdicts = [...Object.values(verification).flat(), ...totals].map(({ verdict }) => verdict);
  const failed = verdicts.filter((verdict) => verdict === 'failed').length;
  const unchecked = verdicts.filter((verdict) => verdict !== 'passed').length - failed;
  const backedOut = cutovers.filter((one) => one.backedOut !== undefined).length;
  const { quarantined, balanced } = ledger.total;
  return linesOr(t('summary.noProblems'), [
    (state === 'aborted' || state === 'rolled-back') && failure(t('summary.stopped', { state })),
    failed > 0 && failure(t('summary.failed', { count: failed })),
    ledger.tables.length > 0 && !balanced && failure(t('summary.unbalanced')),
    backedOut > 0 && failure(t('summary.backedOut', { count: backedOut })),
    verdicts.length === 0 && caveat(t('noVerification')),
    unchecked > 0 && caveat(t('summary.unchecked', { count: unchecked })),
    quarantined > 0 && caveat(t('summary.quarantined', { count: quarantined })),
    risks.length > 0 && caveat(t('summary.risks', { count: risks.length })),
    ...(scope?.coverage?.limits ?? []).map((limit) => caveat(findingIn(lang, evidenceIn(limit)))),
  ]);
};

export const migrationSummary = (report: MigrationReport, fmt: Formatter): Answer[] => {
  const { state, ledger, verification, mapping, cutovers, approvals, phases, issues, scope } = report;
  const { t, lang } = fmt;
  const { read, written } = ledger.total;
  const passed = verification.tables.filter(({ verdict }) => verdict === 'passed').length;
  const [cutover, phase] = [cutovers.at(-1), phases.at(-1)?.phase];
  const isLive = cutover?.endedAt !== undefined && cutover.backedOut === undefined;
  const pending = approvals.filter((one) => one.state === 'pending').length;
  const unassessed = report.requirements.filter(({ verdict }) => verdict === null);
  const delivered: Lines = [
    ledger.tables.length === 0 ? t('noLedger') : t('summary.rows', { read, written }),
    t('summary.tables', { passed, all: mapping.length }),
    isLive && t('summary.live', { time: fmt.at(cutover.endedAt), downtime: fmt.span(cutover.downtimeMs) }),
    Boolean(scope?.excluded.length) && caveat(t('summary.excluded')),
    ...(report.reconciliation?.load === 'load'
      ? [
          ...limitsIn(report.reconciliation, readerOf(lang)),
          ...differencesIn(report.reconciliation, readerOf(lang)),
        ].map(caveat)
      : []),
  ];
  return summaryOf(lang, {
    // What an aborted or rolled-back run wrote is not in service.
    delivered: state === 'closed' || state === 'interim' ? delivered : [],
    problems: problemsOf(report, fmt),
    owed: [layoutMessages(lang)('chargesOnStatement')],
    next: linesOr(layoutMessages(lang)('nothingNext'), [
      state === 'interim' && phase && t('summary.phase', { phase: fmt.name('migrationPhase', phase) }),
      pending > 0 && t('summary.pending', { count: pending }),
      ...unassessed.map((one) => caveat(t('summary.unassessed', { title: inLocale(one, lang) }))),
      ...issues
        // A ticket can outlast its run.
        .filter((one) => one.open || (one.ticket && one.state !== 'resolved' && !isEnded(one.state)))
        .map(({ ticket, title }) => (ticket ? t('summary.openTicket', { ticket, title }) : title)),
    ]),
  });
};

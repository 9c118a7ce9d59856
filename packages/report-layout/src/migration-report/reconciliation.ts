/** The opening balance reconciliation (期初对账单) as a document. */

import { readerOf } from '@perennial/compose/reconciliation/reader';
import { differencesIn, limitsIn } from '@perennial/compose/reconciliation/sentences';
import {
  entryText,
  type ReconciliationTable,
  reconciliationTables,
} from '@perennial/compose/reconciliation/tables';
import type {
  MigrationReport,
  Reconciliation,
  ReportApproval,
} from '@perennial/domain/delivery/migration/report/rules';
import type { SignOffCaveat } from '@perennial/domain/delivery/migration/run/sign-off';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import { defaultTimeZone, zoneName } from '@perennial/messages/format/zone';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, Letterhead, PrintedDocument, Rich, Section } from '../page/model.ts';
import { caveat, failure } from '../page/sections.ts';
import { signaturesSection } from '../page/signatures.ts';
import { type Formatter, formatter } from './format.ts';
import { risksSection } from './measured-sections.ts';

/** `approval` is absent until the reconciliation has been put to the customer. */
export type IssuedReconciliation = {
  report: MigrationReport;
  reconciliation: Reconciliation;
  hash: string;
  approval: ReportApproval | undefined;
  /** Its rows are no longer the ones in the new system. */
  isSuperseded: boolean;
  signOff: SignOffCaveat | undefined;
};

const sectionOf = ({ id, title, headings, rows }: ReconciliationTable): Section => {
  const columns = headings.map((text, i) => ({
    title: text,
    ...(typeof rows[0]?.[i] === 'object' && { align: 'end' as const }),
  }));
  const cellOf = (text: string): Cell => (/^[\da-f]{64}$/.test(text) ? { text, code: true } : text);
  return {
    title,
    ...(id === 'groups' && { appendix: true }),
    blocks: [{ kind: 'table', columns, rows: rows.map((row) => row.map(entryText).map(cellOf)) }],
  };
};

const textSection = (title: string, lines: string[]): Section => ({
  title,
  blocks: lines.map((text) => ({ kind: 'text', text })),
});

/** For the migration's report, which has sections of its own for the rest. */
export const accountingSections = ({ reconciliation }: MigrationReport, { lang }: Formatter): Section[] =>
  reconciliation?.load === 'load'
    ? reconciliationTables(reconciliation, readerOf(lang))
        .filter(({ id }) => ['totals', 'rows', 'values'].includes(id))
        .map(sectionOf)
    : [];

const statusOf = (
  { reconciliation, approval, isSuperseded, signOff }: IssuedReconciliation,
  fmt: Formatter,
): Rich => {
  const t = reconciliationMessages(fmt.lang);
  if (reconciliation.load !== 'load') return { ...caveat(t('unsigned')), note: t('rehearsed') };
  if (isSuperseded) return failure(t('superseded'));
  if (!approval) return caveat(t('unsigned'));
  if (!['approved', 'executing'].includes(approval.state)) return fmt.state('approvalState', approval.state);
  if (!signOff || approval.gate !== 'reconciliation') return { text: t('signed'), tone: 'good' };
  return (signOff === 'changed' ? failure : caveat)(t(`signed.${signOff}`));
};

export const reconciliationDocument = (
  issued: IssuedReconciliation,
  lang: Locale,
  { nameOf }: Letterhead,
): PrintedDocument => {
  const { report, reconciliation, hash, approval, signOff } = issued;
  const [t, fmt, reader] = [reconciliationMessages(lang), formatter(lang, nameOf), readerOf(lang)];
  const limits = [
    ...(signOff && signOff !== 'unchecked' ? [t(`signed.${signOff}`)] : []),
    ...limitsIn(reconciliation, reader),
  ];
  const differences = differencesIn(reconciliation, reader);
  const { totals = [], details = [] } = Object.groupBy(
    reconciliationTables(reconciliation, reader),
    ({ id }) => (id === 'totals' ? 'totals' : 'details'),
  );
  const signed = approval ? [{ ...approval, title: fmt.name('gate', approval.gate) }] : [];
  return {
    lang,
    kind: t('title'),
    no: report.no,
    title: nameOf('site', report.site),
    status: statusOf(issued, fmt),
    facts: [
      [fmt.t('customer'), nameOf('customer', report.customer)],
      [fmt.t('site'), nameOf('site', report.site)],
      [fmt.t('author'), report.author.name],
      [t('measuredAt'), { text: fmt.at(reconciliation.at), note: zoneName(defaultTimeZone, lang) }],
    ],
    figures: [],
    sections: [
      ...(limits.length > 0 ? [textSection(t('limits'), limits)] : []),
      ...totals.map(sectionOf),
      textSection(t('differences'), differences.length > 0 ? differences : [t('noDifferences')]),
      ...details.map(sectionOf),
      ...(report.risks.length > 0 ? [risksSection(report, fmt)] : []),
      signaturesSection(signed, fmt),
    ],
    proof: {
      title: t('proof'),
      lead: t('proofLead'),
      hash,
      facts: [[t('hash'), { text: hash, code: true }]],
    },
    pages: fmt.t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

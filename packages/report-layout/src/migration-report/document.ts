import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { cleanUpText } from '@perennial/messages/delivery/abort';
import { defaultTimeZone, zoneName } from '@perennial/messages/format/zone';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, Letterhead, PrintedDocument, Section } from '../page/model.ts';
import { inAppendix } from '../page/sections.ts';
import { signaturesSection } from '../page/signatures.ts';
import { cutoverSection, issuesSection, laterWritesSection, timelineSection } from './course-sections.ts';
import { coverageFacts, coverageSections } from './coverage-section.ts';
import { type Formatter, formatter } from './format.ts';
import {
  ledgerFigure,
  ledgerSection,
  quarantineSection,
  risksSection,
  verificationSection,
} from './measured-sections.ts';
import { mappingSection, rehearsalsSection, requirementsSection } from './planned-sections.ts';
import { profileSections } from './profile-section.ts';
import { accountingSections } from './reconciliation.ts';
import { replacedSections, sourceFileSections } from './reload-sections.ts';
import { ruleSections } from './rules-section.ts';
import { scopeSections } from './scope-section.ts';
import { migrationSummary } from './summary.ts';
import { totalsSections } from './totals-section.ts';

type SectionOf = (report: MigrationReport, fmt: Formatter) => Section | Section[];

/** What a gate asks for may be part of its name: `rows-3898ecd49131`. */
const gateOf = (gate: string): string => gate.replace(/^(rows|risk)-.*$/, '$1');

const approvalsSection = ({ approvals }: MigrationReport, fmt: Formatter): Section => ({
  ...signaturesSection(
    approvals.map((one) => ({ ...one, title: fmt.name('gate', gateOf(one.gate)) })),
    fmt,
  ),
  lead: fmt.t('approvalsLead'),
});

const sections: readonly SectionOf[] = [
  requirementsSection,
  accountingSections,
  totalsSections,
  replacedSections,
  cutoverSection,
  quarantineSection,
  risksSection,
  laterWritesSection,
  issuesSection,
  approvalsSection,
];

const evidence: readonly SectionOf[] = [
  coverageSections,
  scopeSections,
  sourceFileSections,
  ledgerSection,
  verificationSection,
  mappingSection,
  profileSections,
  rehearsalsSection,
  ruleSections,
  timelineSection,
];

const signOff = (fmt: Formatter): Section => ({
  title: fmt.t('signOff'),
  lead: fmt.t('signOffLead'),
  together: true,
  blocks: [
    {
      kind: 'form',
      columns: [fmt.t('name'), fmt.t('role'), fmt.t('date'), fmt.t('signature')],
      lines: 3,
    },
  ],
});

export type Printing = {
  /** SHA-256 of the report's canonical JSON. */
  hash: string;
  /** ISO-8601; absent as long as it is not in the trail. */
  sealedAt?: string;
};

/** The same report is the same document, byte by byte. */
export const migrationDocument = (
  report: MigrationReport,
  { hash, sealedAt }: Printing,
  lang: Locale,
  { nameOf }: Letterhead,
): PrintedDocument => {
  const fmt = formatter(lang, nameOf);
  const { ledger, verification, cutovers, state } = report;
  const note = [report.reason, cleanUpText(lang, report.cleanUp)].filter(Boolean).join(' · ');
  const passed = verification.tables.filter(({ verdict }) => verdict === 'passed').length;
  return {
    lang,
    kind: fmt.t('title'),
    no: report.no,
    title: nameOf('site', report.site),
    status: {
      ...fmt.state('runState', state),
      ...(state === 'interim' ? { note: fmt.t('interim') } : note ? { note } : {}),
    },
    facts: [
      [fmt.t('customer'), nameOf('customer', report.customer)],
      [fmt.t('site'), nameOf('site', report.site)],
      [fmt.t('author'), report.author.name],
      [
        fmt.t('period'),
        {
          text: `${fmt.at(report.plans[0]?.at)} – ${fmt.at(report.asOf)}`,
          note: zoneName(defaultTimeZone, lang),
        },
      ],
      ...coverageFacts(report, fmt),
    ],
    figures: [
      { value: fmt.count(ledger.total.read), label: fmt.t('rowsRead') },
      { value: fmt.count(ledger.total.written), label: fmt.t('rowsWritten') },
      { value: fmt.count(ledger.total.quarantined), label: fmt.t('rowsQuarantined') },
      { value: `${passed} / ${report.mapping.length}`, label: fmt.t('tablesPassed') },
      { value: fmt.span(cutovers.at(-1)?.downtimeMs), label: fmt.t('downtime') },
    ],
    summary: migrationSummary(report, fmt),
    chart: ledger.tables.length > 1 ? ledgerFigure(report, fmt) : undefined,
    sections: [
      ...sections.flatMap((section) => section(report, fmt)),
      signOff(fmt),
      ...evidence.flatMap((section) => section(report, fmt)).map(inAppendix),
    ],
    proof: {
      title: fmt.t('proof'),
      lead: fmt.t('proofLead'),
      hash,
      facts: [
        [fmt.t('hash'), { text: hash, code: true }],
        [fmt.t('mapping'), report.title],
        [fmt.t('sealedAt'), sealedAt === undefined ? fmt.t('unsealed') : fmt.at(sealedAt)],
        ...report.approvals.map(({ no, record }): [string, Cell] => [no, { text: record, code: true }]),
        [fmt.t('verifyCopy'), { text: `perennial migrate report ${report.no} --verify FILE`, code: true }],
      ],
    },
    pages: fmt.t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

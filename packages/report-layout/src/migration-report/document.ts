import type { MigrationReport } from '@perennial/domain/migration/report/rules';
import { cleanUpText } from '@perennial/messages/abort';
import type { Locale } from '@perennial/messages/translate';
import type { PrintedDocument, Section } from '../page/model.ts';
import { cutoverSection, issuesSection, laterWritesSection, timelineSection } from './course-sections.ts';
import { coverageFacts, coverageSections } from './coverage-section.ts';
import { type Formatter, formatter, timeZone } from './format.ts';
import { ledgerSection, quarantineSection, risksSection, verificationSection } from './measured-sections.ts';
import { mappingSection, rehearsalsSection, requirementsSection } from './planned-sections.ts';
import { profileSections } from './profile-section.ts';
import { ruleSections } from './rules-section.ts';
import { scopeSections } from './scope-section.ts';
import { approvalsSection } from './signed-sections.ts';
import { totalsSections } from './totals-section.ts';

const sections: readonly ((report: MigrationReport, fmt: Formatter) => Section | Section[])[] = [
  requirementsSection,
  mappingSection,
  coverageSections,
  scopeSections,
  profileSections,
  rehearsalsSection,
  approvalsSection,
  ledgerSection,
  totalsSections,
  verificationSection,
  quarantineSection,
  ruleSections,
  risksSection,
  cutoverSection,
  laterWritesSection,
  issuesSection,
  timelineSection,
];

const signOff = (fmt: Formatter): Section => ({
  title: fmt.t('signOff'),
  lead: fmt.t('signOffLead'),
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
): PrintedDocument => {
  const fmt = formatter(lang);
  const { ledger, verification, cutovers, state } = report;
  const note = [report.reason, cleanUpText(lang, report.cleanUp)].filter(Boolean).join(' · ');
  const passed = verification.tables.filter(({ verdict }) => verdict === 'passed').length;
  return {
    lang,
    kind: fmt.t('title'),
    no: report.no,
    title: report.title,
    status: {
      ...fmt.state('runState', state),
      ...(state === 'interim' ? { note: fmt.t('interim') } : note ? { note } : {}),
    },
    facts: [
      [fmt.t('customer'), report.customer],
      [fmt.t('site'), report.site],
      [fmt.t('author'), report.author.name],
      [fmt.t('period'), { text: `${fmt.at(report.plans[0]?.at)} – ${fmt.at(report.asOf)}`, note: timeZone }],
      ...coverageFacts(report, fmt),
    ],
    figures: [
      { value: fmt.count(ledger.total.read), label: fmt.t('rowsRead') },
      { value: fmt.count(ledger.total.written), label: fmt.t('rowsWritten') },
      { value: fmt.count(ledger.total.quarantined), label: fmt.t('rowsQuarantined') },
      { value: `${passed} / ${verification.tables.length}`, label: fmt.t('tablesPassed') },
      { value: fmt.span(cutovers.at(-1)?.downtimeMs), label: fmt.t('downtime') },
    ],
    sections: [...sections.flatMap((section) => section(report, fmt)), signOff(fmt)],
    proof: {
      title: fmt.t('proof'),
      lead: fmt.t('proofLead'),
      hash,
      facts: [
        [fmt.t('hash'), { text: hash, code: true }],
        [fmt.t('sealedAt'), sealedAt === undefined ? fmt.t('unsealed') : fmt.at(sealedAt)],
        [fmt.t('verifyCopy'), { text: `perennial migrate report ${report.no} --verify FILE`, code: true }],
      ],
    },
    pages: fmt.t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

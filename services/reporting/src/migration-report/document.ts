import type { MigrationReport } from '@perennial/domain/migration/report/rules';
import type { Locale } from '@perennial/messages/translate';
import type { PrintedDocument, Section } from '../document/model.ts';
import { cutoverSection, issuesSection, laterWritesSection, timelineSection } from './course-sections.ts';
import { ledgerSection, quarantineSection, risksSection, verificationSection } from './measured-sections.ts';
import { mappingSection, rehearsalsSection, requirementsSection } from './planned-sections.ts';
import { profileSections } from './profile-section.ts';
import { ruleSections } from './rules-section.ts';
import { type Sayer, sayer, timeZone } from './say.ts';
import { scopeSections } from './scope-section.ts';
import { approvalsSection } from './signed-sections.ts';

const sections: readonly ((report: MigrationReport, say: Sayer) => Section | Section[])[] = [
  requirementsSection,
  mappingSection,
  scopeSections,
  profileSections,
  rehearsalsSection,
  approvalsSection,
  ledgerSection,
  verificationSection,
  quarantineSection,
  ruleSections,
  risksSection,
  cutoverSection,
  laterWritesSection,
  issuesSection,
  timelineSection,
];

const signOff = (say: Sayer): Section => ({
  title: say.word('signOff'),
  lead: say.word('signOffLead'),
  blocks: [
    {
      kind: 'form',
      columns: [say.word('name'), say.word('role'), say.word('date'), say.word('signature')],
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
  const say = sayer(lang);
  const { ledger, verification, cutovers, state } = report;
  const passed = verification.tables.filter(({ verdict }) => verdict === 'passed').length;
  return {
    lang,
    kind: say.word('kind'),
    no: report.no,
    title: report.title,
    status: {
      ...say.state('outcome', state),
      ...(state === 'interim' ? { note: say.word('interim') } : report.reason ? { note: report.reason } : {}),
    },
    facts: [
      [say.word('customer'), report.customer],
      [say.word('site'), report.site],
      [say.word('author'), report.author.name],
      [
        say.word('period'),
        { text: `${say.at(report.plans[0]?.at)} – ${say.at(report.asOf)}`, note: timeZone },
      ],
    ],
    figures: [
      { value: say.count(ledger.total.read), label: say.word('rowsRead') },
      { value: say.count(ledger.total.written), label: say.word('rowsWritten') },
      { value: say.count(ledger.total.quarantined), label: say.word('rowsHeld') },
      { value: `${passed} / ${verification.tables.length}`, label: say.word('tablesPassed') },
      { value: say.span(cutovers.at(-1)?.downtimeMs), label: say.word('downtime') },
    ],
    sections: [...sections.flatMap((section) => section(report, say)), signOff(say)],
    proof: {
      title: say.word('proof'),
      lead: say.word('proofLead'),
      hash,
      facts: [
        [say.word('hash'), { text: hash, code: true }],
        [say.word('sealedAt'), sealedAt === undefined ? say.word('unsealed') : say.at(sealedAt)],
        [say.word('toCheck'), { text: `perennial migrate report ${report.no} --verify FILE`, code: true }],
      ],
    },
    pages: [say.word('page'), say.word('pageOf'), say.word('pageEnd')],
  };
};

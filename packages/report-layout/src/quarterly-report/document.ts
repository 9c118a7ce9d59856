import { reportedQuarter } from '@perennial/compose/quarterly-report/highlights';
import { preventionFacts } from '@perennial/compose/quarterly-report/prevention';
import { periodDates } from '@perennial/domain/contracts/attainment/period';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { signerMessages } from '@perennial/messages/platform/signers';
import type { Locale } from '@perennial/messages/translate';
import type { PrintedDocument, Section } from '../page/model.ts';
import { signaturesSection, signedItemOf } from '../page/signatures.ts';
import { concessionSections } from './concessions.ts';
import { correctionSection } from './correction.ts';
import type { EarlierPeriod } from './earlier.ts';
import { channelsSection, faultsSection } from './faults.ts';
import { feeSection } from './fee.ts';
import { actionsSection, oversightSection } from './followed.ts';
import { type Formatter, formatter } from './format.ts';
import { dictionarySection, measuresSection } from './measures.ts';
import { attainmentSection, breachesSection } from './promises.ts';
import { creditsSection, useSection, worthSection } from './services.ts';
import { attainmentChart, quarterlySummary } from './summary.ts';
import { unmeasuredSection } from './unmeasured.ts';
import { untrackedSections } from './untracked.ts';
import { hasContent, headlineFigures, workSections } from './work.ts';

/** An unsigned report only discloses its small-team approvals. */
const signOff = (
  { smallTeamApprovals: count, corrects }: QuarterlyReport,
  fmt: Formatter,
  approval: ApprovalRecord | undefined,
): Section => {
  const lead = count === undefined ? undefined : signerMessages(fmt.lang)('quarter', { count });
  if (approval?.state !== 'approved')
    return { title: fmt.t('signOff'), blocks: lead ? [{ kind: 'text', text: lead }] : [] };
  // Staff sign to release it, and their summary only repeats the first page. The owner signs a correction too.
  const signed = signaturesSection([signedItemOf(fmt.t('title'), approval)], fmt);
  return { ...signed, lead, together: true, approvals: corrects ? signed.approvals : [] };
};

const preventionSection = ({ prevention }: QuarterlyReport, { t, lang }: Formatter): Section | undefined =>
  prevention && {
    title: t('prevention'),
    together: true,
    blocks: [{ kind: 'facts', facts: preventionFacts(prevention, lang) }],
  };

type SectionOf = (
  report: QuarterlyReport,
  fmt: Formatter,
  previous?: EarlierPeriod,
) => Section | Section[] | undefined;

const sections: readonly SectionOf[] = [
  unmeasuredSection,
  measuresSection,
  attainmentSection,
  breachesSection,
  faultsSection,
  channelsSection,
  preventionSection,
  creditsSection,
  concessionSections,
  untrackedSections,
  useSection,
  worthSection,
  feeSection,
  actionsSection,
  oversightSection,
  dictionarySection,
];

/** What everybody asks for first. */
const first: readonly MetricId[] = ['sla-attainment', 'first-response-time', 'resolution-time'];

export type Printing = {
  /** SHA-256 of the report's canonical JSON. */
  hash: string;
  /** Epoch ms; absent for an interim report. */
  sealedAt?: number;
  previous?: EarlierPeriod | undefined;
  titles?: Titles;
  /** Its review, once that is requested. */
  approval?: ApprovalRecord | undefined;
};

const statusOf = (
  { final, until }: QuarterlyReport,
  sealedAt: number | undefined,
  { t, at }: Formatter,
): PrintedDocument['status'] => {
  if (sealedAt !== undefined) return { text: t('sealed'), tone: 'good' };
  return final
    ? { text: t('unsealed'), tone: 'open', note: t('periodEnded') }
    : { text: t('interim'), tone: 'open', note: t('inProgress', { time: at(until) }) };
};

/** The same input gives the same document, byte for byte. */
export const quarterlyDocument = (
  report: QuarterlyReport,
  { hash, sealedAt, previous, approval, titles }: Printing,
  lang: Locale,
): PrintedDocument => {
  const { contract, period } = report;
  const fmt = formatter(lang, contract.timeZone, report.names, report.unmeasured);
  const reported = reportedQuarter(report);

  return {
    lang,
    kind: fmt.t('title'),
    no: period.name,
    isUnnumbered: true,
    title: `${fmt.name('customer', contract.customer)} · ${fmt.period(period.name)}`,
    status: statusOf(report, sealedAt, fmt),
    facts: [
      [fmt.t('customer'), fmt.name('customer', contract.customer)],
      [fmt.t('contract'), fmt.contract(contract)],
      [fmt.t('period'), { text: fmt.l('period.range', periodDates(period.name)), note: fmt.zone }],
      ...(contract.annualFee
        ? ([
            [fmt.t('fee'), fmt.money(contract.annualFee.amount, contract.annualFee.currency)],
          ] satisfies PrintedDocument['facts'])
        : []),
    ],
    figures: headlineFigures(reported, first, fmt),
    summary: quarterlySummary(report, fmt, titles),
    chart: attainmentChart(
      (report.kept?.level ?? []).map(({ key, met, due }) => ({ label: key, met, due })),
      fmt,
      contract,
    ),
    sections: [
      correctionSection(report, fmt) ?? [],
      workSections(reported, fmt, titles),
      ...sections.map((section) => section(report, fmt, previous) ?? []),
      signOff(report, fmt, approval),
    ]
      .flat()
      .filter(hasContent),
    hasProofInFooter: true,
    proof: {
      title: fmt.t('proof'),
      lead: fmt.t(sealedAt === undefined ? 'draftProofLead' : 'proofLead'),
      hash,
      facts: [
        [fmt.t('contract'), { text: contract.id, code: true }],
        [fmt.t('hash'), { text: hash, code: true }],
        [fmt.t('sealedAt'), sealedAt === undefined ? fmt.t('unsealed') : fmt.at(sealedAt)],
      ],
    },
    pages: fmt.t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

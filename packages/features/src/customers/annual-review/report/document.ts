import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import type { Locale } from '@perennial/messages/translate';
import type { PrintedDocument, Section } from '@perennial/report-layout/page/model';
import { type SignedItem, signaturesSection } from '@perennial/report-layout/page/signatures';
import { concessionSections } from '@perennial/report-layout/quarterly-report/concessions';
import { correctionSection } from '@perennial/report-layout/quarterly-report/correction';
import { feeSection } from '@perennial/report-layout/quarterly-report/fee';
import { attainmentChart, targetsIn } from '@perennial/report-layout/quarterly-report/summary';
import { unmeasuredSection } from '@perennial/report-layout/quarterly-report/unmeasured';
import { untrackedSections } from '@perennial/report-layout/quarterly-report/untracked';
import { hasContent, headlineFigures, workSections } from '@perennial/report-layout/quarterly-report/work';
import { type AnnualReport, type AnnualReview, reportedYear, type Signer } from '../rules.ts';
import { annualFormatter, type SectionOf } from './context.ts';
import { counterpartsSection, planSection, renewalSection, valueSection } from './outlook.ts';
import { causesSection, qualityFigures, quartersSection, satisfactionSection } from './quality.ts';
import { evidenceSection, servicesSection } from './services.ts';
import { annualSummary } from './summary.ts';

/** `review` is absent for a draft. */
export type LoadedReport = {
  report: AnnualReport;
  text: string;
  hash: string;
  review?: AnnualReview;
  titles?: Titles;
};

const nextFeeSection: SectionOf = ({ contract, year, renewal }, fmt) =>
  feeSection(
    { contract, period: { name: year.from.slice(0, 4) }, feeAdjustment: renewal.feeAdjustment },
    fmt,
  );

/** The same input gives the same document, byte for byte. */
export const annualDocument = (
  { report, hash, review, titles }: LoadedReport,
  lang: Locale,
): PrintedDocument => {
  const { contract, year, summary } = report;
  const fmt = annualFormatter(report, lang);
  const { a, t } = fmt;
  const { state = 'draft' as const, signers = [], choice } = review ?? {};
  const sections = [
    correctionSection,
    () => workSections(reportedYear(report), fmt, titles),
    unmeasuredSection,
    servicesSection,
    quartersSection,
    satisfactionSection,
    causesSection,
    valueSection,
    concessionSections,
    untrackedSections,
    counterpartsSection,
    planSection,
    evidenceSection,
    nextFeeSection,
    ...(review?.hasNoOffer ? [] : [renewalSection(state === 'accepted' ? choice?.option : undefined)]),
  ];
  const opening: Section[] = summary
    ? [{ title: a('summary'), blocks: summary.split(/\n+/).map((text) => ({ kind: 'text', text })) }]
    : [];
  const signed = (title: string, no: string | undefined, all: Omit<Signer, 'id'>[]): SignedItem[] =>
    all.length === 0
      ? []
      : [
          {
            title,
            no,
            preset: all[0]?.preset,
            signatures: all.map(({ name, role, at, authentication }) => ({
              by: { name },
              role,
              at,
              authentication,
            })),
          },
        ];
  const approvals = [
    ...signed(a('title'), review?.approval, signers),
    ...signed(a('renewal'), choice?.approval, choice?.signer ? [choice.signer] : []),
  ];
  const reported = reportedYear(report);
  const notes = [
    !report.isFinal && a('interim', { time: fmt.at(report.until) }),
    report.demo && a('demo'),
  ].filter(Boolean);
  return {
    lang,
    kind: a('title'),
    no: review?.no ?? year.id,
    isUnnumbered: !review,
    headline: a('headline', { year: year.from.slice(0, 4) }),
    title: fmt.name('customer', contract.customer),
    status: {
      text: a(`state.${state}`),
      tone: state === 'returned' ? 'bad' : signers.length > 0 ? 'good' : 'open',
      ...(notes.length > 0 && { note: notes.join(' · ') }),
    },
    facts: [
      [t('customer'), fmt.name('customer', contract.customer)],
      [t('contract'), fmt.contract(contract)],
      [a('year'), { text: a('dates', year), note: fmt.zone }],
      [t('fee'), fmt.amount(contract.annualFee?.amount)],
    ],
    figures: [...headlineFigures(reported, ['sla-attainment'], fmt), ...qualityFigures(report, fmt)],
    summary: annualSummary(report, review, fmt, titles),
    chart: attainmentChart(
      report.quarters.map(({ name, figures }) => ({
        label: fmt.period(name),
        ...targetsIn(figures),
        isCovered: figures.every(({ coverage }) => !coverage),
      })),
      fmt,
      contract,
    ),
    sections: [
      ...opening,
      ...sections.flatMap((section) => section(report, fmt) ?? []),
      signaturesSection(approvals, fmt),
    ].filter(hasContent),
    hasProofInFooter: true,
    proof: {
      title: t('proof'),
      lead: a('proofLead'),
      hash,
      facts: [
        [t('hash'), { text: hash, code: true }],
        [t('contract'), { text: contract.id, code: true }],
      ],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

import { labelOrId } from '@perennial/messages/labels';
import { presetFacts } from '@perennial/messages/signers';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, PrintedDocument, Section } from '@perennial/report-layout/page/model';
import { concessionsSection } from '@perennial/report-layout/quarterly-report/concessions';
import { correctionSection } from '@perennial/report-layout/quarterly-report/correction';
import { feeSection } from '@perennial/report-layout/quarterly-report/fee';
import type { AnnualReport, AnnualReview, Signer } from '../rules.ts';
import { annualFormatter, type SectionOf } from './context.ts';
import { counterpartsSection, planSection, renewalSection, valueSection } from './outlook.ts';
import {
  availabilityCell,
  causesSection,
  figureText,
  quartersSection,
  satisfactionSection,
} from './quality.ts';
import { evidenceSection, servicesSection } from './services.ts';

/** `review` is absent for a draft. */
export type LoadedReport = { report: AnnualReport; text: string; hash: string; review?: AnnualReview };

const nextFeeSection: SectionOf = ({ contract, whole, renewal }, fmt) =>
  feeSection({ contract, period: whole, feeAdjustment: renewal.feeAdjustment }, fmt);

/** The same input gives the same document, byte for byte. */
export const annualDocument = ({ report, hash, review }: LoadedReport, lang: Locale): PrintedDocument => {
  const { contract, year, whole, services, summary } = report;
  const fmt = annualFormatter(report, lang);
  const { a, t } = fmt;
  const { state = 'draft' as const, signers = [], choice } = review ?? {};
  const sections = [
    correctionSection,
    servicesSection,
    quartersSection,
    satisfactionSection,
    causesSection,
    valueSection,
    concessionsSection,
    counterpartsSection,
    planSection,
    evidenceSection,
    nextFeeSection,
    renewalSection(state === 'accepted' ? choice?.option : undefined),
  ];
  const opening: Section[] = summary
    ? [{ title: a('summary'), blocks: summary.split(/\n+/).map((text) => ({ kind: 'text', text })) }]
    : [];
  const signed = (title: string, { name, role, at }: Signer): [string, Cell] => [
    `${title} · ${labelOrId(lang, 'role', role)}`,
    { text: name, note: fmt.at(at) },
  ];
  const availability = availabilityCell(whole, fmt);
  const notes = [
    !report.isFinal && a('interim', { time: fmt.at(report.until) }),
    report.demo && a('demo'),
  ].filter(Boolean);
  return {
    lang,
    kind: a('title'),
    no: review?.no ?? year.id,
    title:
      (lang === 'zh-CN' ? contract.titleZh : contract.title) ??
      contract.titleZh ??
      contract.title ??
      contract.id,
    status: {
      text: a(`state.${state}`),
      tone: state === 'returned' ? 'bad' : signers.length > 0 ? 'good' : 'open',
      ...(notes.length > 0 && { note: notes.join(' · ') }),
    },
    facts: [
      [t('customer'), fmt.name('customer', contract.customer)],
      [t('contract'), `${contract.id}, ${t('version')} ${contract.version}`],
      [a('year'), { text: a('dates', year), note: contract.timeZone }],
      [t('fee'), fmt.amount(contract.annualFee?.amount)],
    ],
    figures: [
      {
        value: `${services.filter(({ evidenceCount }) => evidenceCount > 0).length} / ${services.length}`,
        label: a('servicesWithEvidence'),
      },
      { value: figureText(whole.figures, 'sla-attainment', fmt), label: a('attainment') },
      { value: availability.text, label: [a('availability'), availability.note].filter(Boolean).join(' · ') },
      {
        value: report.satisfaction.mean?.toFixed(2) ?? t('noData'),
        label: `${a('satisfaction')} (1–5) · ${a('answers', { answered: report.satisfaction.answered, invited: report.satisfaction.invited })}`,
      },
    ],
    sections: [...opening, ...sections.flatMap((section) => section(report, fmt) ?? [])],
    proof: {
      title: t('proof'),
      lead: a('proofLead'),
      hash,
      facts: [
        [t('hash'), { text: hash, code: true }],
        ...signers.map((signer) => signed(a('signedBy'), signer)),
        ...presetFacts(lang, signers[0]?.preset),
        ...(choice?.signer ? [signed(a('acceptedBy'), choice.signer)] : []),
      ],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

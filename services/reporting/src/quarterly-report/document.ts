import { metrics } from '@perennial/domain/metrics/dictionary';
import type { MetricId } from '@perennial/domain/metrics/rules';
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Locale } from '@perennial/messages/translate';
import type { PrintedDocument, Section } from '../document/model.ts';
import { faultsSection } from './faults.ts';
import { feeSection } from './fee.ts';
import { actionsSection, oversightSection } from './followed.ts';
import { dictionarySection, measuresSection, textOf } from './measures.ts';
import { attainmentSection, breachesSection } from './promises.ts';
import { type Sayer, sayer } from './say.ts';
import { creditsSection, useSection, worthSection } from './services.ts';

const signOff = (_: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('signOff'),
  together: true,
  blocks: [
    {
      kind: 'form',
      columns: [say.word('name'), say.word('role'), say.word('date'), say.word('signature')],
      lines: 3,
    },
  ],
});

const sections: readonly ((report: QuarterlyReport, say: Sayer) => Section)[] = [
  measuresSection,
  attainmentSection,
  breachesSection,
  faultsSection,
  creditsSection,
  useSection,
  worthSection,
  feeSection,
  actionsSection,
  oversightSection,
  signOff,
  dictionarySection,
];

/** What everybody asks for first. */
const first: readonly MetricId[] = [
  'sla-attainment',
  'first-response-time',
  'resolution-time',
  'handling-efficiency',
  'rollback-success-rate',
];

export type Printing = {
  /** SHA-256 of the report's canonical JSON. */
  hash: string;
  /** Epoch ms; absent for an interim report. */
  sealedAt?: number;
};

const statusOf = (
  { final, until }: QuarterlyReport,
  sealedAt: number | undefined,
  { word, at }: Sayer,
): PrintedDocument['status'] => {
  if (sealedAt !== undefined) return { text: word('sealed'), tone: 'good' };
  return final
    ? { text: word('unsealed'), tone: 'open', note: word('unsealedNote') }
    : { text: word('interim'), tone: 'open', note: `${word('interimNote')} ${at(until)}` };
};

/** The same report is the same document, byte by byte. */
export const quarterlyDocument = (
  report: QuarterlyReport,
  { hash, sealedAt }: Printing,
  lang: Locale,
): PrintedDocument => {
  const { contract, period } = report;
  const say = sayer(lang, contract.timeZone, report.names);
  const title = (lang === 'zh-CN' ? contract.titleZh : contract.title) ?? contract.titleZh ?? contract.title;
  return {
    lang,
    kind: say.word('kind'),
    no: period.name,
    title: title ?? contract.id,
    status: statusOf(report, sealedAt, say),
    facts: [
      [say.word('customer'), say.name('customer', contract.customer)],
      [say.word('contract'), `${contract.id}, ${say.word('version')} ${contract.version}`],
      [
        say.word('period'),
        { text: `${say.at(period.from)} – ${say.at(period.to)}`, note: contract.timeZone },
      ],
      ...(contract.annualFee
        ? ([
            [say.word('fee'), say.money(contract.annualFee.amount, contract.annualFee.currency)],
          ] satisfies PrintedDocument['facts'])
        : []),
    ],
    figures: report.figures
      .filter(({ metric }) => first.includes(metric))
      .map((figure) => ({ value: textOf(figure, say), label: say.of(metrics[figure.metric].name) })),
    sections: sections.map((section) => section(report, say)),
    proof: {
      title: say.word('proof'),
      lead: say.word('proofLead'),
      hash,
      facts: [
        [say.word('hash'), { text: hash, code: true }],
        [say.word('sealedAt'), sealedAt === undefined ? say.word('unsealed') : say.at(sealedAt)],
      ],
    },
    pages: [say.word('page'), say.word('pageOf'), say.word('pageEnd')],
  };
};

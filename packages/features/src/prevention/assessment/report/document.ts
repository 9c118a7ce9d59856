import { oneLine } from '@perennial/domain/text/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { amountText } from '@perennial/messages/format/money';
import type { Locale } from '@perennial/messages/translate';
import type { Block, Cell, Letterhead, PrintedDocument, Rich } from '@perennial/report-layout/page/model';
import { emptyText, linesOr, summaryOf } from '@perennial/report-layout/page/sections';
import { type SignedItem, signaturesSection } from '@perennial/report-layout/page/signatures';
import { assessmentMessages, figureText } from '../messages.ts';
import { type Assessment, type Finding, figuresOf, paybackMonths, siteFigures, totalsOf } from '../rules.ts';

const tones = { good: 'good', fair: 'open', poor: 'bad', low: 'good', medium: 'open', high: 'bad' } as const;

export const assessmentDocument = (
  of: Assessment,
  hash: string,
  lang: Locale,
  { nameOf }: Letterhead,
): PrintedDocument => {
  const t = assessmentMessages(lang);
  const { no, kind, state, topics, findings, signature } = of;
  const money = (minor: number): string => amountText(minor, of.currency, lang);
  const day = (at: number): string => dateAt(of.timeZone, at);
  const amounts = (one: Pick<Finding, 'cost' | 'annualBenefit'>): [string, string, string] => {
    const n = paybackMonths(one);
    return [money(one.cost), money(one.annualBenefit), n === null ? '–' : t('months', { n })];
  };
  const risk = (one: Finding): Rich => ({ text: t(`risk.${one.risk}`), tone: tones[one.risk] });
  const paragraphs = (text = ''): Block[] => text.split(/\n+/).map((line) => ({ kind: 'text', text: line }));
  const amountTitles = [t('cost'), t('annualBenefit'), t('payback')];
  const totals = amounts(totalsOf(findings));
  const topicTable: Block = {
    kind: 'table',
    columns: [
      { title: t('topic'), share: 30 },
      { title: t('rating'), share: 13 },
      { title: t('figures'), share: 27 },
      { title: t('note') },
    ],
    rows: topics.map(({ id, rating, note = '' }): Cell[] => [
      { text: t(`topic.${id}`), note: t(`question.${id}`) },
      rating === undefined
        ? '–'
        : { text: t(`rating.${rating}`), ...(rating !== 'notApplicable' && { tone: tones[rating] }) },
      figuresOf(id)
        .map(
          (figure) => `${t(`figure.${figure}`)}: ${figureText(t, siteFigures[figure], of.figures[figure])}`,
        )
        .join(' · '),
      note,
    ]),
  };
  const findingTable: Block = {
    kind: 'table',
    columns: [
      { title: t('recommendation'), share: 42 },
      { title: t('risk') },
      ...amountTitles.map((title) => ({ title, align: 'end' as const })),
    ],
    rows: findings.map((one, i) => [`${i + 1}. ${one.recommendation}`, risk(one), ...amounts(one)]),
    total: ['', '', ...totals],
  };
  const details = findings.flatMap((one, i): Block[] => [
    { kind: 'heading', text: `${i + 1}. ${one.title}` },
    ...paragraphs(one.observation),
    {
      kind: 'facts',
      facts: [
        [t('topic'), t(`topic.${one.topic}`)],
        [t('risk'), risk(one)],
        [t('recommendation'), one.recommendation],
        [t('assumptions'), one.assumptions],
        [t('withinDays'), `${one.withinDays}`],
      ],
    },
  ]);
  const byRisk = ['high', 'medium', 'low'].flatMap((level) => findings.filter((one) => one.risk === level));
  const approvals: SignedItem[] = signature
    ? [
        {
          title: t(`kind.${kind}`),
          no: of.approval,
          preset: signature.preset,
          signatures: [{ by: signature, at: signature.at }],
        },
      ]
    : [];
  return {
    lang,
    no,
    kind: t(`kind.${kind}`),
    headline: t('headline', { kind: t(`kind.${kind}`) }),
    title: of.siteName,
    status: { text: t(`state.${state}`), tone: state === 'delivered' ? 'good' : 'open' },
    facts: [
      [t('customer'), of.customerName],
      [t('contract'), nameOf('contract', of.contract)],
      [t('period'), `${day(of.from)} – ${day(of.to)}`],
      [t('effort'), t('unit.hours', { value: of.hours })],
    ],
    figures: [
      { value: `${findings.length}`, label: t('findings') },
      ...totals.map((value, i) => ({ value, label: amountTitles[i] ?? '' })),
    ],
    summary: summaryOf(lang, {
      delivered: [
        t('summary.rated', {
          rated: topics.filter(({ rating }) => rating).length,
          all: topics.length,
          count: findings.length,
        }),
      ],
      problems: linesOr(
        t('noFindings'),
        byRisk.map((one) => ({ ...risk(one), text: `${risk(one).text} · ${one.title}` })),
      ),
      owed: [findings.length > 0 && t('summary.cost', { cost: totals[0], benefit: totals[1] })],
      next: byRisk.map(({ recommendation }) => oneLine(recommendation, 120)),
    }),
    sections: [
      { title: t('summary'), blocks: of.summary ? paragraphs(of.summary) : [emptyText('–')] },
      { title: t('topics'), appendix: true, blocks: [topicTable] },
      {
        title: t('findings'),
        blocks: findings.length === 0 ? [emptyText(t('noFindings'))] : [findingTable, ...details],
      },
      signaturesSection(approvals, { lang, at: day }),
    ],
    proof: {
      title: t('proof'),
      lead: t('proof.lead'),
      hash,
      facts: [
        [
          t('signedBy'),
          signature ? { text: `${signature.name} · ${day(signature.at)}`, note: signature.id } : '–',
        ],
        [t('hash'), { text: hash, code: true }],
      ],
    },
    pages: t('pages').split('|'),
  };
};

/** How good the service was: service levels, satisfaction and root causes. */

import { coveredCell, ticketFigureText } from '@perennial/compose/coverage';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import { isInformative, isRepresentative } from '@perennial/domain/contracts/quarterly-report/measured';
import type { Block, Cell, PrintedDocument } from '@perennial/report-layout/page/model';
import { tableOr } from '@perennial/report-layout/page/sections';
import { scopeNotes } from '@perennial/report-layout/quarterly-report/measures';
import { attainmentSection } from '@perennial/report-layout/quarterly-report/promises';
import { problemMessages } from '../../../prevention/problem/messages.ts';
import { type AnnualReport, type Measure, type PeriodFigures, periodMetrics } from '../rules.ts';
import { type AnnualFormatter, numeric, type SectionOf } from './context.ts';

const figureCell = (
  figures: readonly Measure[],
  metric: MetricId,
  fmt: AnnualFormatter,
): { text: string } => {
  const { value = null, currency, of, coverage } = figures.find((one) => one.metric === metric) ?? {};
  if (value === null) return { text: coverage ? '–' : fmt.t('noData') };
  const { unit } = metrics[metric];
  const text = ticketFigureText(fmt.value(unit, value, currency), { value, coverage }, unit, fmt.lang);
  return { text: of ? `${text} (${of.part}/${of.whole})` : text };
};

const availabilityCell = ({ availabilityPct, coverage }: PeriodFigures, { lang }: AnnualFormatter) =>
  coveredCell({ value: availabilityPct, coverage }, lang);

/** Availability and satisfaction, if they were measured. */
export const qualityFigures = (
  { whole, countsSurveys, satisfaction }: AnnualReport,
  fmt: AnnualFormatter,
): PrintedDocument['figures'] => {
  const { a } = fmt;
  const { text, note } = availabilityCell(whole, fmt);
  const { mean, answered, invited } = satisfaction;
  const isRated = whole.figures.some((one) => one.metric === 'satisfaction' && isRepresentative(one));
  return [
    isRepresentative({ value: whole.availabilityPct, coverage: whole.coverage }) && {
      value: text,
      label: `${a('availability')} · ${note}`,
    },
    countsSurveys
      ? isRated && { value: figureCell(whole.figures, 'satisfaction', fmt).text, label: a('satisfaction') }
      : mean !== null && {
          value: mean.toFixed(2),
          label: `${a('satisfaction')} (1–5) · ${a('answers', { answered, invited })}`,
        },
  ].flatMap((figure) => figure || []);
};

const hasMeasure = ({ figures }: PeriodFigures, id: MetricId): boolean =>
  figures.some((one) => one.metric === id && isInformative(one));

const isMeasured = (period: PeriodFigures): boolean =>
  period.availabilityPct !== null ||
  period.credits !== 0 ||
  periodMetrics.some((id) => hasMeasure(period, id));

const alsoShown: readonly MetricId[] = [
  'handling-efficiency',
  'first-contact-resolution',
  'reopen-rate',
  'change-success-rate',
  'rollback-success-rate',
];

export const quartersSection: SectionOf = (report, fmt) => {
  const { whole, availabilityTarget: target } = report;
  if (!isMeasured(whole)) return { title: fmt.a('quarters'), blocks: [] };
  const quarters = report.quarters.filter(isMeasured);
  const others = alsoShown.filter((id) => hasMeasure(whole, id));
  const [{ a, t }, periods] = [fmt, [...quarters, whole]];
  const availability = (period: PeriodFigures): Cell => ({
    ...availabilityCell(period, fmt),
    ...(target !== undefined && (period.availabilityPct ?? target) < target && { tone: 'bad' }),
    ...(!period.coverage &&
      period.unknownMs >= 60_000 && { note: a('unknownTime', { time: fmt.span(period.unknownMs) }) }),
  });
  const rows: Cell[][] = [
    ...periodMetrics
      .filter((id) => hasMeasure(whole, id))
      .map((id) => [
        fmt.localized(metrics[id].name),
        ...periods.map(({ figures }) => figureCell(figures, id, fmt)),
      ]),
    ...(target === undefined && whole.availabilityPct === null
      ? []
      : [
          [
            {
              text: a('availability'),
              ...(target !== undefined && { note: a('availabilityTarget', { target: String(target) }) }),
            },
            ...periods.map(availability),
          ],
        ]),
    ...(whole.credits === 0 ? [] : [[t('credits'), ...periods.map(({ credits }) => fmt.amount(credits))]]),
  ];
  return {
    title: a('quarters'),
    blocks: [
      ...scopeNotes(report, fmt),
      {
        kind: 'table',
        columns: [
          { title: t('metric') },
          ...numeric(
            ...quarters.map(({ name }) =>
              name.includes('..') ? fmt.period(name).replace(' ', '\n') : fmt.period(name),
            ),
            a('wholeYear'),
          ),
        ],
        rows,
      },
      ...(report.attainment.length === 0
        ? []
        : [{ kind: 'heading', text: t('attainment') } as const, ...attainmentSection(report, fmt).blocks]),
      ...(others.length === 0
        ? []
        : ([
            { kind: 'heading', text: a('yearMetrics') },
            {
              kind: 'facts',
              facts: others.map((id) => [
                fmt.localized(metrics[id].name),
                figureCell(whole.figures, id, fmt),
              ]),
            },
          ] satisfies Block[])),
    ],
  };
};

export const satisfactionSection: SectionOf = ({ satisfaction, countsSurveys, whole, unmeasured }, fmt) => {
  const { a } = fmt;
  const cells = ({ invited, answered, responsePct, mean }: Omit<typeof satisfaction, 'surveys'>): Cell[] => [
    `${fmt.share(responsePct)} (${answered}/${invited})`,
    mean?.toFixed(2) ?? fmt.t('noData'),
  ];
  const isRated = whole.figures.some(({ metric, value }) => metric === 'satisfaction' && value !== null);
  const ratings: Block[] = isRated
    ? [
        {
          kind: 'text',
          text: a(countsSurveys ? 'allRatings' : 'ticketRatings', {
            value: figureCell(whole.figures, 'satisfaction', fmt).text,
          }),
        },
      ]
    : [];
  return {
    title: a('satisfaction'),
    together: true,
    blocks: [
      tableOr(unmeasured?.coverage ? fmt.none(a('noSurveys')) : a('noSurveys'), {
        columns: [
          { title: a('survey') },
          { title: a('date') },
          ...numeric(a('responseRate'), a('meanScore')),
        ],
        rows: satisfaction.surveys.map((one) => [one.no, fmt.date(one.openedAt), ...cells(one)]),
        total: [a('wholeYear'), '', ...cells(satisfaction)],
      }),
      ...ratings,
    ],
  };
};

const tones = { effective: 'good', recurred: 'bad', inconclusive: 'open' } as const;

export const causesSection: SectionOf = ({ problems }, { a, lang, none }) => {
  const p = problemMessages(lang);
  const rows = problems.map(({ no, title, incidents, category, statement, actions, effect }): Cell[] => [
    { text: `${no} ${title}`, note: a('incidents', { count: incidents }) },
    { text: category ? p(`category.${category}`) : a('causeUnknown'), ...(statement && { note: statement }) },
    actions.map(({ what, done }) => (done ? what : a('actionOpen', { what }))).join('; ') || '–',
    effect ? { text: p(`result.${effect}`), tone: tones[effect] } : a('notChecked'),
  ]);
  const columns = [
    { title: a('problem'), share: 27 },
    { title: p('rootCause'), share: 29 },
    { title: p('actions'), share: 29 },
    { title: p('effect') },
  ];
  return { title: a('rootCauses'), blocks: [tableOr(none(a('noProblems')), { columns, rows })] };
};

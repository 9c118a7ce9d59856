/** What the year was worth, and what comes next. */

import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { label } from '@perennial/messages/labels';
import type { Block, Cell } from '@perennial/report-layout/page/model';
import { tableOr } from '@perennial/report-layout/page/sections';
import {
  type Benefit,
  type CostBenefit,
  offeredOptions,
  type RenewalOption,
  type ValueLine,
} from '../rules.ts';
import { type AnnualFormatter, numeric, type SectionOf } from './context.ts';
import { targetText } from './what-if.ts';

const basisOf = (
  { kind }: ValueLine,
  { downtime }: CostBenefit,
  { a, span, amount }: AnnualFormatter,
): string => {
  if (kind !== 'downtime') return a(`basis.${kind}`);
  if (!downtime) return a('basis.noDowntime');
  return a('basis.downtime', {
    allowed: span(downtime.allowedMs),
    down: span(downtime.downMs),
    cost: amount(downtime.costPerHour),
  });
};

/** No overage and no accepted recommendation are known to be nothing. */
const isUnknown = (line: ValueLine | Benefit): boolean =>
  line.amount === undefined && 'kind' in line && line.kind !== 'billed' && line.kind !== 'recommendations';

export const valueSection: SectionOf = ({ value, services, isFinal }, fmt) => {
  const { a, amount } = fmt;
  if (value.benefits.every((line) => !line.amount)) return { title: a('value'), blocks: [] };
  const totalOf = (lines: (ValueLine | Benefit)[], sum: number): Cell[] => {
    if (!lines.some(isUnknown)) return [fmt.t('total'), '', amount(sum)];
    return sum === 0 ? [fmt.t('total'), '', a('unknown')] : [a('knownTotal'), '', amount(sum)];
  };
  const table = (title: string, lines: (ValueLine | Benefit)[], sum: number): Block => ({
    kind: 'table',
    columns: [
      { title, share: 26 },
      { title: a('assumption') },
      { title: fmt.t('amount'), align: 'end', share: 22, primary: true },
    ],
    rows: lines.map((line) => [
      ...('kind' in line
        ? [a(`value.${line.kind}`), basisOf(line, value, fmt)]
        : [line.what, line.assumption]),
      isUnknown(line) ? a('unknown') : amount(line.amount),
    ]),
    total: totalOf(lines, sum),
  });
  const unpriced = services.filter(
    ({ rate, used, evidenceCount }) => rate === undefined && used + evidenceCount > 0,
  );
  const names = new Intl.ListFormat(fmt.lang).format(
    unpriced.map(({ service }) => label(fmt.lang, 'service', service)),
  );
  // While a delivered service has no price, the difference would understate what the customer got.
  const hasExtras = value.costs.some(({ kind }) => kind === 'extras');
  const isComplete =
    unpriced.length === 0 && !hasExtras && ![...value.costs, ...value.benefits].some(isUnknown);
  const texts = isComplete
    ? [a('balance', { amount: amount(value.benefit - value.cost) }), !isFinal && a('partYear')]
    : [names && a('unpriced', { names }), a('noBalance')];
  const balance = texts.flatMap((text): Block[] => (text ? [{ kind: 'text', text }] : []));
  return {
    title: a('value'),
    lead: a('valueLead'),
    blocks: [
      table(a('cost'), value.costs, value.cost),
      table(a('benefit'), value.benefits, value.benefit),
      ...balance,
    ],
  };
};

export const counterpartsSection: SectionOf = ({ counterparts }, { a, t, name }) => ({
  title: a('counterparts'),
  blocks: [
    tableOr(a('noCounterparts'), {
      columns: [t('module'), a('vendor'), t('customer')].map((title) => ({ title })),
      rows: counterparts.map(({ module, vendor, customer }) => [
        module === '*' ? a('allModules') : name('module', module),
        vendor,
        customer,
      ]),
    }),
  ],
});

export const planSection: SectionOf = ({ actions, plan }, { a, t }) => ({
  title: a('plan'),
  lead: a('planLead', { done: actions.filter(({ state }) => state === 'done').length, all: actions.length }),
  blocks: [
    tableOr(a('noPlan'), {
      columns: [
        { title: t('no'), share: 11 },
        { title: t('action') },
        { title: t('owner'), share: 16 },
        { title: t('dueOn'), share: 14 },
      ],
      rows: [
        ...actions
          .filter(({ state }) => state === 'open')
          .map(({ no, what, owner, dueOn }) => [no, what, owner.name, dueOn]),
        ...plan.map(({ what, ownerName, dueOn }) => [a('new'), what, ownerName, dueOn]),
      ],
    }),
  ],
});

type Offered = RenewalOption & { option: number; title: string };

const targetsTable = (options: readonly Offered[], fmt: AnnualFormatter): Block => {
  const lines = options.flatMap(({ targets, option }) => targets.map((line) => ({ ...line, option })));
  const targets = [
    ...Map.groupBy(lines, ({ modules = [], level, clock }) => `${modules}/${level}/${clock}`).values(),
  ]
    .flatMap((same) => (same[0] ? { ...same[0], same } : []))
    .toSorted(
      (one, other) =>
        String(one.modules ?? '').localeCompare(String(other.modules ?? '')) ||
        one.level.localeCompare(other.level),
    );
  return {
    kind: 'table',
    caption: fmt.a('targets'),
    columns: [{ title: fmt.t('slaTarget') }, ...options.map(({ title }) => ({ title }))],
    rows: targets.map(({ level, clock, modules, same }) => [
      {
        text: `${level} ${fmt.clock(clock)}`,
        ...(modules && { note: modules.map((id) => fmt.name('module', id)).join(', ') }),
      },
      ...options.map(({ option }) =>
        targetText(
          same.find((line) => line.option === option),
          fmt.lang,
        ),
      ),
    ]),
  };
};

/** `chosen` counts from 1. */
export const renewalSection =
  (chosen: number | undefined): SectionOf =>
  ({ renewal, contract }, fmt) => {
    const [{ a, t, amount }, { actual }] = [fmt, renewal];
    const options = offeredOptions(renewal.options).map(
      (one): Offered => ({ ...one, title: one.name ?? a('option.keep') }),
    );
    if (options.length === 0) return { title: a('renewal'), blocks: [] };
    const hasSla = isEntered(contract, 'sla');
    const ifReplayed = <T>(...values: T[]): T[] => (hasSla && actual.due > 0 ? values : []);
    const cells = ({ pct, met, due, credits }: typeof actual): Cell[] =>
      ifReplayed(`${pct === null ? t('noData') : fmt.attainment(pct)} (${met}/${due})`, amount(credits));
    const rowOf = (one: Offered): Cell[] => [
      one.option === chosen ? { text: one.title, tone: 'good', note: a('chosen') } : one.title,
      ...cells(one),
      {
        text: amount(one.fee),
        ...(one.feeChangePct !== 0 && {
          note: `${one.feeChangePct > 0 ? '+' : ''}${one.feeChangePct}\u00a0%`,
        }),
      },
    ];
    return {
      title: a('renewal'),
      together: true,
      lead: [
        a('renewalLead', { term: a('dates', renewal) }),
        ...ifReplayed(a('replayLead')),
        ...(renewal.isAmendment ? [a('amendment')] : []),
        ...(renewal.carriedCredits ? [a('carriedCredits', { amount: amount(renewal.carriedCredits) })] : []),
      ].join(' '),
      blocks: [
        {
          kind: 'table',
          columns: [
            { title: a('option') },
            ...numeric(...ifReplayed(a('attainment'), a('ticketCredits'))),
            { title: a('nextFee'), align: 'end', primary: true },
          ],
          rows: [
            ...ifReplayed([a('actual'), ...cells(actual), amount(contract.annualFee?.amount)]),
            ...options.map(rowOf),
          ],
        },
        ...(hasSla ? [targetsTable(options, fmt)] : []),
      ],
    };
  };

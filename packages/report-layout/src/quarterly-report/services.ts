/** What the fee covers, what was used of it, and what that is worth. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { percentOf } from '@perennial/domain/contracts/metrics/percent';
import type { DrawFact, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { openingMessages } from '@perennial/messages/contracts/opening';
import { timeUnits } from '@perennial/messages/format/duration';
import type { Cell, Section } from '../page/model.ts';
import { tableOr } from '../page/sections.ts';
import type { Formatter } from './format.ts';

export const creditsSection = ({ credits }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('credits'),
  appendix: true,
  blocks: [
    tableOr(fmt.t('noCredits'), {
      columns: [
        ...(['ticket', 'clause', 'state'] as const).map((code) => ({ title: fmt.t(code) })),
        { title: fmt.t('amount'), align: 'end' },
      ],
      rows: credits.map(({ ticket, clause, state, amount, currency }) => [
        ticket,
        clause,
        fmt.t(`creditState.${state}`),
        fmt.money(amount, currency),
      ]),
    }),
  ],
});

/** Hours are kept in milliseconds, everything else in whole units. */
const units = ({ unit }: Pick<DrawFact, 'unit'>, value: number, fmt: Formatter): string =>
  unit === 'hours'
    ? `${fmt.count(Math.floor((value * 10) / hourMs) / 10)} ${timeUnits[fmt.lang].hour}`
    : fmt.count(value);

export const useSection = ({ use, unmeasured }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('use'),
  lead: unmeasured?.used.length
    ? `${fmt.t('useLead')} ${openingMessages(fmt.lang)('hasEntries')}`
    : fmt.t('useLead'),
  blocks: [
    tableOr(fmt.t('noUse'), {
      columns: [
        { title: fmt.t('service'), share: 36 },
        { title: fmt.t('period') },
        ...(['used', 'limit', 'billed'] as const).map(
          (code) => ({ title: fmt.t(code), align: 'end' }) as const,
        ),
      ],
      rows: use
        .filter(({ limit, drawn, billed }) => limit || drawn + billed > 0)
        .map((one) => [
          fmt.t(`service.${one.service}`),
          fmt.period(one.period),
          units(one, one.drawn, fmt),
          one.limit === null ? fmt.t('unlimited') : units(one, one.limit, fmt),
          units(one, one.billed, fmt),
        ]),
    }),
  ],
});

export const worthSection = ({ worth, contract, unmeasured }: QuarterlyReport, fmt: Formatter): Section => {
  const money = (amount: number): string => fmt.money(amount, currencyOf(contract));
  const { lines = [], total = 0, fee } = worth ?? {};
  const share = fee === undefined ? null : percentOf(total, fee);
  const facts: [string, Cell][] = [
    [fmt.t('worthTotal'), money(total)],
    [fmt.t('worthFee'), fee === undefined ? fmt.t('noFee') : money(fee)],
    ...(share === null ? [] : ([[fmt.t('worthShare'), fmt.percent(share)]] satisfies [string, Cell][])),
  ];
  return {
    title: fmt.t('worth'),
    together: true,
    lead: fmt.t('worthLead'),
    blocks: [
      tableOr(unmeasured?.coverage ? fmt.none(fmt.t('noWorth')) : fmt.t('noWorth'), {
        columns: [
          { title: fmt.t('service'), share: 40 },
          ...(['used', 'unitPrice', 'listPrice'] as const).map(
            (code) => ({ title: fmt.t(code), align: 'end' }) as const,
          ),
        ],
        rows: lines.map((line) => [
          fmt.t(`service.${line.service}`),
          units(line, line.units, fmt),
          money(line.rate),
          money(line.amount),
        ]),
      }),
      ...(lines.length === 0 ? [] : [{ kind: 'facts', facts } as const]),
    ],
  };
};

/** What the fee covers, what was used of it, and what that is worth. */
import { currencyOf } from '@perennial/domain/contract/currency';
import { serviceNames } from '@perennial/domain/entitlement/service-names';
import { percentOf } from '@perennial/domain/metrics/percent';
import type { DrawFact, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { creditStateName } from '@perennial/i18n/quarterly-report/names';
import type { Cell, Section } from '../document/model.ts';
import { tableOr } from './blocks.ts';
import type { Sayer } from './say.ts';

const hourMs = 3_600_000;

export const creditsSection = ({ credits }: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('credits'),
  blocks: [
    tableOr(say.word('noCredits'), {
      columns: [
        ...(['ticket', 'clause', 'state'] as const).map((word) => ({ title: say.word(word) })),
        { title: say.word('amount'), align: 'end' },
      ],
      rows: credits.map(({ ticket, clause, state, amount, currency }) => [
        ticket,
        clause,
        creditStateName(say.lang, state),
        say.money(amount, currency),
      ]),
    }),
  ],
});

/** Hours are kept in milliseconds, everything else in whole units. */
const units = ({ unit }: Pick<DrawFact, 'unit'>, value: number, say: Sayer): string =>
  unit === 'hours' ? `${say.count(Math.floor((value * 10) / hourMs) / 10)} h` : say.count(value);

export const useSection = ({ use }: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('use'),
  lead: say.word('useLead'),
  blocks: [
    tableOr(say.word('noUse'), {
      columns: [
        { title: say.word('service'), share: 36 },
        { title: say.word('period') },
        ...(['used', 'limit', 'billed'] as const).map(
          (word) => ({ title: say.word(word), align: 'end' }) as const,
        ),
      ],
      rows: use.map((one) => [
        say.of(serviceNames[one.service]),
        one.period,
        units(one, one.drawn, say),
        one.limit === null ? say.word('unlimited') : units(one, one.limit, say),
        units(one, one.billed, say),
      ]),
    }),
  ],
});

export const worthSection = ({ worth, contract }: QuarterlyReport, say: Sayer): Section => {
  const money = (amount: number): string => say.money(amount, currencyOf(contract));
  const { lines = [], total = 0, fee } = worth ?? {};
  const share = fee === undefined ? null : percentOf(total, fee);
  const facts: [string, Cell][] = [
    [say.word('worthTotal'), money(total)],
    [say.word('worthFee'), fee === undefined ? say.word('noFee') : money(fee)],
    ...(share === null ? [] : ([[say.word('worthShare'), say.percent(share)]] satisfies [string, Cell][])),
  ];
  return {
    title: say.word('worth'),
    together: true,
    lead: say.word('worthLead'),
    blocks: [
      tableOr(say.word('noWorth'), {
        columns: [
          { title: say.word('service'), share: 40 },
          ...(['used', 'unitPrice', 'listPrice'] as const).map(
            (word) => ({ title: say.word(word), align: 'end' }) as const,
          ),
        ],
        rows: lines.map((line) => [
          say.of(serviceNames[line.service]),
          units(line, line.units, say),
          money(line.rate),
          money(line.amount),
        ]),
      }),
      { kind: 'facts', facts },
    ],
  };
};

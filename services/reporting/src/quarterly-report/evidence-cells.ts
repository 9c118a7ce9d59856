/** The rows behind a figure as cells of a spreadsheet. */
import { currencyOf } from '@perennial/domain/contract/currency';
import { serviceNames } from '@perennial/domain/entitlement/service-names';
import { metrics } from '@perennial/domain/metrics/dictionary';
import type { MetricId } from '@perennial/domain/metrics/rules';
import type { EvidenceRow, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { faultName } from '@perennial/i18n/quarterly-report/names';
import type { QuarterlyWord } from '@perennial/i18n/quarterly-report/words';
import type { Cell } from 'write-excel-file/node';
import { count, hours, money, text, wallTime } from '../exports/cells.ts';
import type { Sayer } from './say.ts';

export type EvidenceColumn = {
  word: QuarterlyWord;
  width: number;
  cell: (row: EvidenceRow, metric: MetricId) => Cell;
};

export const evidenceColumns = ({ contract }: QuarterlyReport, say: Sayer): EvidenceColumn[] => {
  const named = (word: QuarterlyWord, width: number, of: (row: EvidenceRow) => string | undefined) => ({
    ...{ word, width },
    cell: (row: EvidenceRow) => {
      const value = of(row);
      return value === undefined ? null : text(value);
    },
  });
  return [
    named('record', 26, ({ id }) => id),
    {
      ...{ word: 'when', width: 20 },
      cell: ({ at }) => (at === undefined ? null : wallTime(new Date(at).toISOString(), contract.timeZone)),
    },
    named('level', 8, ({ level }) => level),
    named('module', 18, ({ module }) => module && say.name('module', module)),
    named('faultClass', 14, (row) => row.class && faultName(say.lang, row.class)),
    named('promise', 20, ({ clock }) => clock && say.clock(clock)),
    named('clause', 20, ({ clause }) => clause),
    named('service', 28, ({ service }) => service && say.of(serviceNames[service])),
    // A number, so that a spreadsheet can add them up.
    {
      ...{ word: 'counts', width: 16 },
      cell: ({ counts }) => (counts === undefined ? null : count(counts ? 1 : 0)),
    },
    {
      ...{ word: 'hours', width: 14 },
      cell: ({ amount }, metric) =>
        amount === undefined || metrics[metric].unit !== 'duration' ? null : hours(amount),
    },
    {
      ...{ word: 'amount', width: 14 },
      cell: ({ amount }, metric) =>
        amount === undefined || metrics[metric].unit !== 'money' ? null : money(amount, currencyOf(contract)),
    },
  ];
};

/** The rows behind a figure as cells of a spreadsheet. */

import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import type { EvidenceRow, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { count, hours, money, text, wallTime } from '@perennial/feature-kit/report/cells';
import type { QuarterlyCode } from '@perennial/messages/contracts/quarterly-report';
import type { Formatter } from '@perennial/report-layout/quarterly-report/format';
import type { Cell } from 'write-excel-file/node';

export type EvidenceColumn = {
  code: QuarterlyCode;
  width: number;
  cell: (row: EvidenceRow, metric: MetricId) => Cell;
};

export const evidenceColumns = ({ contract }: QuarterlyReport, fmt: Formatter): EvidenceColumn[] => {
  const named = (code: QuarterlyCode, width: number, of: (row: EvidenceRow) => string | undefined) => ({
    code,
    width,
    cell: (row: EvidenceRow) => {
      const value = of(row);
      return value === undefined ? null : text(value);
    },
  });
  return [
    named('record', 26, ({ id }) => id),
    {
      code: 'time',
      width: 20,
      cell: ({ at }) => (at === undefined ? null : wallTime(new Date(at).toISOString(), contract.timeZone)),
    },
    named('level', 8, ({ level }) => level),
    named('module', 18, ({ module }) => module && fmt.name('module', module)),
    named('faultClass', 14, (row) => row.class && fmt.t(`category.${row.class}`)),
    named('channel', 14, ({ channel }) => channel && fmt.t(`channel.${channel}`)),
    named('slaTarget', 20, ({ clock }) => clock && fmt.clock(clock)),
    named('clause', 20, ({ clause }) => clause),
    named('service', 28, ({ service }) => service && fmt.t(`service.${service}`)),
    // A number, so that a spreadsheet can add them up.
    {
      code: 'counted',
      width: 16,
      cell: ({ counts }) => (counts === undefined ? null : count(counts ? 1 : 0)),
    },
    {
      code: 'hours',
      width: 14,
      cell: ({ amount }, metric) =>
        amount === undefined || metrics[metric].unit !== 'duration' ? null : hours(amount),
    },
    {
      code: 'amount',
      width: 14,
      cell: ({ amount }, metric) =>
        amount === undefined || metrics[metric].unit !== 'money' ? null : money(amount, currencyOf(contract)),
    },
  ];
};

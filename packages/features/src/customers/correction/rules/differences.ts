/** Compares the figures that a customer pays on, between a signed report and the same report made today. */

import type { Attainment } from '@perennial/domain/contracts/attainment/rules';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { conclusiveValue } from '@perennial/domain/contracts/coverage/rules';
import type { ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Difference } from '@perennial/domain/customers/correction/rules';
import type { AnnualReport } from '../../annual-review/rules.ts';

type Values = Partial<Record<Difference['figure'], number | null | undefined>>;

/** The figures of the whole report, and of each service. */
type KeyFigures = Map<ServiceKey | undefined, Values>;

const decided = (rows: readonly Attainment[]): Values => ({
  due: rows.reduce((sum, { due }) => sum + due, 0),
  met: rows.reduce((sum, { met }) => sum + met, 0),
});

/** A report that names no gap has claimed its whole period. */
const gapsOf = (unmeasured: QuarterlyReport['unmeasured']): Values => {
  const { whole = 0, measured = 0 } = unmeasured?.coverage ?? {};
  return { unmeasuredDays: Math.round((whole - measured) / dayMs), imported: unmeasured?.importedCount ?? 0 };
};

export const quarterlyFigures = ({
  attainment,
  figures,
  worth,
  use,
  prevention = {},
  workDone,
  unmeasured,
}: QuarterlyReport): KeyFigures => {
  const all: KeyFigures = new Map();
  all.set(undefined, {
    ...decided(attainment),
    ...gapsOf(unmeasured),
    credits: figures.find(({ metric }) => metric === 'service-credits')?.value,
    fee: worth?.fee,
    worth: worth?.total,
    availability: conclusiveValue({
      value: prevention.availabilityPct ?? null,
      coverage: prevention.coverage,
    }),
    // Earlier releases counted outages only where availability was measured.
    outages: workDone || prevention.availabilityPct !== undefined ? (prevention.outages ?? 0) : undefined,
    inconclusive: prevention.itemsInconclusive ?? 0,
  });
  for (const { service, unit, limit, drawn, billed } of use) {
    const scale = unit === 'hours' ? 3_600_000 : 1;
    all.set(service, { promised: limit && limit / scale, used: drawn / scale, billed: billed / scale });
  }
  return all;
};

export const annualFigures = ({
  attainment,
  whole,
  value,
  services,
  unmeasured,
  renewal,
  outages,
}: AnnualReport): KeyFigures => {
  const cost = (kind: string): number | undefined => value.costs.find((line) => line.kind === kind)?.amount;
  const all: KeyFigures = new Map();
  all.set(undefined, {
    ...decided(attainment),
    ...gapsOf(unmeasured),
    nextFee: renewal.feeAdjustment?.next,
    credits: whole.credits,
    outages,
    fee: cost('fee'),
    overage: cost('billed'),
    availability: conclusiveValue({ value: whole.availabilityPct, coverage: whole.coverage }),
  });
  for (const { service, promised, used, billed, obligations } of services)
    all.set(service, {
      promised,
      used,
      billed,
      done: obligations.filter(({ state }) => state === 'done').length,
    });
  return all;
};

export const differencesOf = (signed: KeyFigures, today: KeyFigures): Difference[] =>
  [...today].flatMap(([service, values]) =>
    (Object.keys(values) as Difference['figure'][])
      .map((figure) => ({
        figure,
        ...(service && { service }),
        signed: signed.get(service)?.[figure] ?? null,
        now: values[figure] ?? null,
      }))
      .filter((one) => one.signed !== one.now)
      // A report that did not count outages is not disproved by their number.
      .filter((one) => one.figure !== 'outages' || one.signed !== null),
  );

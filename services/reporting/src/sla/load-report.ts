import { periodRange } from '@perennial/domain/contracts/attainment/period';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';
import { creditsIn } from '@perennial/store/contracts/credit/in-period';
import { type SlaReport, slaReport } from './report.ts';

type ReportStore = Pick<
  Store,
  'calendars' | 'contracts' | 'reports' | 'credits' | 'entitlements' | 'openings'
>;

/** @throws DomainError `notFound` for a contract that is not there, or not this reader's. */
export const loadSlaReport = async (
  store: ReportStore,
  scope: Scope,
  input: ReportInput,
  now: number,
): Promise<SlaReport> => {
  const contract = await store.contracts.get(scope, input.contract);
  if (!contract) throw notFound(msg('contract.notFound', { contract: input.contract }));
  const range = periodRange(input.period, contract.timeZone);
  const until = Math.max(range.from, Math.min(now, range.to - 1));
  const inForce = (await store.contracts.versionAt(scope, contract.id, until)) ?? contract;
  const records = await store.reports.stories(scope, { contract, period: range, now });
  const hours = records.flatMap((record) => allRounds(record.clocks).map((clock) => clock.hours));
  const report = slaReport({
    contract: inForce,
    period: { name: input.period, ...range },
    records,
    credits: await creditsIn(store.credits, scope, inForce, range),
    entitlements: await store.entitlements.use(scope, inForce, until, range.to),
    now,
    calendars: await store.calendars.lookup(scope.tenant, hours),
  });
  const unmeasured = await store.openings.unmeasured(scope, inForce, { from: range.from, to: until + 1 });
  return {
    ...report,
    ...(unmeasured && { unmeasured }),
    ...(scope.isFeeHidden && { creditsWithheld: true }),
  };
};

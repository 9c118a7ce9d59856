/** Finds the signed reports of a contract whose figures no longer hold. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Difference } from '@perennial/domain/customers/correction/rules';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import { spanOf } from '@perennial/domain/time/dates';
import type { Store } from '../../../store.ts';
import { reportOf } from '../../annual-review/rules.ts';
import { annualFigures, differencesOf, quarterlyFigures } from '../rules/differences.ts';

export type SignedReport = {
  kind: 'quarterly' | 'annual';
  report: string;
  hash: string;
  corrects?: string | undefined;
  /** The newest correction that was not rejected. */
  correction?: { report: string; isSigned: boolean } | undefined;
  differences: Difference[];
};

type Stored = Omit<SignedReport, 'correction' | 'differences'> & {
  isSigned: boolean;
  compare: () => Promise<Difference[]>;
};

const quarterlyReports = async (
  { quarterlyReports: reports }: Store,
  scope: Scope,
  { id: contract }: Contract,
): Promise<Stored[]> => {
  const found: Stored[] = [];
  for (const period of await reports.sealedPeriods(scope, contract)) {
    const { report, hash = '', review } = (await reports.read(scope, { contract, period })) ?? {};
    if (!report || (report.corrects && review?.state === 'returned')) continue;
    if (!overlapsPeriod(scope, report.period.from, report.period.to)) continue;
    const signed = quarterlyFigures(report);
    const compare = async (): Promise<Difference[]> => {
      const today = await reports.current(scope, { contract, period });
      return differencesOf(signed, today ? quarterlyFigures(today) : signed);
    };
    found.push({
      kind: 'quarterly',
      report: period,
      hash,
      corrects: report.corrects?.report,
      isSigned: review?.state === 'sent',
      compare,
    });
  }
  return found;
};

const annualReviews = async (
  store: Store,
  scope: Scope,
  { id: contract, timeZone }: Contract,
): Promise<Stored[]> =>
  (await store.annualReviews.list(scope, { contract })).items.toReversed().flatMap((review): Stored | [] => {
    const { no, year, hash, state, signers, openedAt } = review;
    const report = reportOf(review);
    const { startsAt, endsAt } = spanOf(timeZone, report.year);
    if (state === 'returned' || !overlapsPeriod(scope, startsAt, endsAt)) return [];
    const compare = async (): Promise<Difference[]> => {
      const today = await store.annualReports.compose(
        scope,
        year,
        undefined,
        report.isFinal ? openedAt : report.until,
      );
      return differencesOf(annualFigures(report), annualFigures(today ?? report));
    };
    return {
      kind: 'annual',
      report: no,
      hash,
      corrects: report.corrects?.report,
      isSigned: signers.length > 0,
      compare,
    };
  });

/** Each report is made again, so name `only` where one is enough. */
export const signedReports = async (
  store: Store,
  scope: Scope,
  contract: Contract,
  only?: string,
): Promise<SignedReport[]> => {
  const all = [
    ...(await quarterlyReports(store, scope, contract)),
    ...(await annualReviews(store, scope, contract)),
  ];
  const found: SignedReport[] = [];
  for (const { compare, isSigned: _, ...one } of all.filter(({ report }) => report === (only ?? report))) {
    const later = all.findLast(({ corrects }) => corrects === one.report);
    found.push({
      ...one,
      correction: later && { report: later.report, isSigned: later.isSigned },
      differences: await compare(),
    });
  }
  return found;
};

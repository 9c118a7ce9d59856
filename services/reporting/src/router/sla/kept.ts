import { keptOf } from '@perennial/domain/contracts/attainment/kept';
import { periodRange } from '@perennial/domain/contracts/attainment/period';
import { periodOf } from '@perennial/domain/contracts/entitlement/period';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { keptInput } from '../inputs.ts';
import { procedureFor } from '../trpc.ts';

/** The first instants of the months in [from, to), and `to`. */
const monthsOf = ({ from, to }: { from: number; to: number }): number[] => {
  const bounds = [from];
  for (let at = from; at < to;) {
    at = periodRange(periodOf('month', at, defaultTimeZone), defaultTimeZone).to;
    bounds.push(at);
  }
  return bounds;
};

/** Promises to customers that were due in a period, whatever their contract, by whom or what they belong to. */
export const kept = procedureFor('report.read')
  .input(keptInput)
  .query(async ({ ctx, input: { period, by } }) => {
    const { from, to } = periodRange(period, defaultTimeZone);
    const bounds = monthsOf({ from, to });
    const gaps = await ctx.store.openings.gaps(ctx.scope, { from, to: Math.min(to, ctx.now()) });
    const counts = await ctx.store.reports.dueCounts(ctx.scope, { bounds, now: ctx.now() });
    const keyed = counts.map(({ isMet, count, span, ...whose }) => ({
      isMet,
      count,
      key: by === 'month' ? periodOf('month', bounds[span] ?? 0, defaultTimeZone) : (whose[by] ?? ''),
    }));
    return {
      rows: keptOf(keyed),
      total: keptOf(keyed.map((one) => ({ ...one, key: '' })))[0] ?? null,
      ...(gaps.size > 0 && { gaps: Object.fromEntries(gaps) }),
    };
  });

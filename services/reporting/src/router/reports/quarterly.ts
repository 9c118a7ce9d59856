import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { loadQuarterly } from '@perennial/features/contracts/report/quarterly/load';
import { procedureFor } from '../trpc.ts';

/** The sealed report of a period, or what it would be now: then `sealedAt` is null. */
export const quarterly = procedureFor('fee.read')
  .input(reportInput)
  .query(async ({ ctx, input }) => {
    const { report, hash, sealedAt, review } = await loadQuarterly(ctx.store, ctx.scope, input);
    return {
      report,
      hash,
      ...(report.workDone && { titles: await ctx.store.quarterlyReports.titles(ctx.scope, report) }),
      sealedAt: sealedAt === undefined ? null : new Date(sealedAt).toISOString(),
      ...(review && { review: { state: review.state, approval: review.approval } }),
    };
  });

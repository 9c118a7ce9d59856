import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { loadEarlier } from '@perennial/features/contracts/report/quarterly/earlier';
import { procedureFor } from '../trpc.ts';

/** The figures of the three periods before a report's, the latest first. */
export const earlier = procedureFor('fee.read')
  .input(reportInput)
  .query(({ ctx, input }) => loadEarlier(ctx.store, ctx.scope, input, 3));

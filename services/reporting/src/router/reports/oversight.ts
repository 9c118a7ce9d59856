import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { oversightQueue } from '@perennial/store/platform/oversight/queue';
import { procedureFor } from '../trpc.ts';

/** Tickets drawn for review, with the signatures as they are now. */
export const oversight = procedureFor('oversight.read')
  .input(reportInput)
  .query(async ({ ctx, input }) => {
    const queue = await oversightQueue(ctx.store, ctx.scope, input);
    if (!queue) throw notFound(msg('contract.notFound', { contract: input.contract }));
    return queue;
  });

import { readEvent } from '@perennial/domain/platform/audit/personal';
import type { ReadEvent } from '@perennial/domain/platform/audit/rules';
import { etagOf } from '@perennial/domain/platform/version/precondition';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor, pageOf } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { listEvents } from './list.ts';
import { verifyStream } from './verify-stream.ts';

export const auditRepository = (context: StoreContext) => {
  const { rows } = context;
  return {
    /** Events that have their place, in the order of the log; a customer gets its own only. */
    list: listEvents(context),

    async stream(
      { tenant, customer }: Scope,
      stream: string,
      { limit, cursor }: { limit: number; cursor?: string },
    ): Promise<Page<ReadEvent>> {
      const after = numberCursor(cursor) ?? 0;
      const found = await rows.audit
        .find({ tenant, stream, seq: { $gt: after }, ...(customer ? { customer } : {}) })
        .sort({ seq: 1, _id: 1 })
        .limit(limit + 1)
        .toArray();
      return pageOf(
        found,
        limit,
        (r) => readEvent(r.event, r.personal ?? []),
        (r) => r.seq,
      );
    },

    /** The version of the record that has this stream. A record outside the scope counts as absent. */
    async etag({ tenant, customer }: Scope, stream: string): Promise<string> {
      const head = await rows.audit.findOne(
        { tenant, stream },
        { sort: { seq: -1 }, projection: { 'customer': 1, 'hash': 1, 'event.action': 1 } },
      );
      return etagOf(customer === undefined || head?.customer === customer ? head : null);
    },

    /**
     * Recomputes the chain of one stream; `brokenAt` is the seq of the first event that does not fit. That events are
     * missing at its end is known of those that have their place in the log.
     */
    verify: verifyStream(context),
  };
};

export type AuditRepository = ReturnType<typeof auditRepository>;

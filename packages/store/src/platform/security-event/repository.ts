import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type {
  SecurityEvent,
  SecurityKind,
  SecurityState,
} from '@perennial/domain/platform/security-event/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { textCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { asIs, inPeriod } from '../../core/reach.ts';
import { readPage } from '../../core/read-page.ts';
import type { SecurityDraft } from './port.ts';
import { recordSecurityEvent } from './record.ts';
import { reviewSecurityEvent } from './review.ts';

export const securityEventRepository = (context: StoreContext) => {
  const { rows, transact, now } = context;
  return {
    /** Writes the event with its audit event in a transaction of its own. */
    record: (scope: Scope, draft: SecurityDraft): Promise<SecurityEvent> =>
      transact((session) => recordSecurityEvent(rows, session, scope, draft, now())),
    async get(scope: Scope, id: string): Promise<SecurityEvent | undefined> {
      const row = await rows.securityEvents.findOne({ _id: `${scope.tenant}/${id}` });
      return row?.tenant === scope.tenant && isWithinPeriod(scope, row.event.at) ? row.event : undefined;
    },
    /** Newest first. */
    async list(
      scope: Scope,
      {
        state,
        kind,
        limit,
        cursor,
      }: { state?: SecurityState; kind?: SecurityKind; limit: number; cursor?: string },
    ): Promise<Page<SecurityEvent>> {
      const before = textCursor(cursor);
      return readPage(rows.securityEvents, {
        filter: {
          tenant: scope.tenant,
          ...inPeriod(scope, 'event.at', asIs),
          ...(state ? { state } : {}),
          ...(kind ? { kind } : {}),
          ...(before === undefined ? {} : { _id: { $lt: before } }),
        },
        sort: { _id: -1 },
        limit,
        item: (r) => r.event,
        cursorKey: (r) => r._id,
      });
    },
    /**
     * Undefined when absent. The same note by the same person again is fine.
     * @throws DomainError `auth.forbidden` for whoever it is about, `security.reviewed` when somebody was there before.
     */
    review: (scope: Scope, id: string, note: string): Promise<SecurityEvent | undefined> =>
      reviewSecurityEvent(context, scope, id, note),
  };
};

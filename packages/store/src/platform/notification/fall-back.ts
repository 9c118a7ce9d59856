import type { NoticeChannel } from '@perennial/domain/platform/notice/rules';
import { type Text, toField, withoutCode } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { DeliveryState } from './port.ts';
import { reportOutcome } from './report-outcome.ts';
import { storedError } from './stored-error.ts';

/**
 * Gives up on `channel`, also after it was sent there: queues the delivery on its next channel, or parks it if there
 * is none. Returns the new state, or undefined if the delivery is no longer on that channel.
 */
export const fallBack =
  (context: StoreContext) =>
  (
    id: string,
    { channel, at, error: fullError }: { channel: NoticeChannel; error: Text | string; at: number },
  ): Promise<DeliveryState | undefined> =>
    context.transact(async (session) => {
      const { rows } = context;
      const row = await rows.deliveries.findOne({ _id: id, channel }, { session });
      if (!row) return undefined;
      const error = storedError(fullError);
      const {
        fallbacks: [next, ...fallbacks] = [],
        sentAt: _,
        failingSince,
        lastError: __,
        ...rest
      } = withoutCode('lastError', row);
      const tried = [...(row.tried ?? []), { channel, ...toField('error', error), at }];
      const changed = next
        ? { ...rest, ...next, fallbacks, tried, state: 'queued' as const, attempts: 0, dueAt: at }
        : {
            ...rest,
            state: 'parked' as const,
            ...toField('lastError', error),
            failingSince: failingSince ?? at,
          };
      await rows.deliveries.replaceOne({ _id: id }, changed, { session });
      if (!next) await reportOutcome(context, session, changed);
      return changed.state;
    });

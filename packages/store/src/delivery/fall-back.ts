import { toField, withoutCode } from '@perennial/messages/message';
import type { StoreContext } from '../core/context.ts';
import type { DeliveryRepository } from './port.ts';
import { reportOutcome } from './report-outcome.ts';
import { storedError } from './stored-error.ts';

export const fallBack =
  (context: StoreContext): DeliveryRepository['fallBack'] =>
  (id, { channel, at, error: fullError }) =>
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

import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { appendAudit } from '../audit/append.ts';
import type { Export } from './port.ts';

/** Nothing of its own is stored: that a file was made is the event. */
export const exportLog = ({ rows, transact, now }: StoreContext) => ({
  /** Durable when it answers, so that nothing leaves unnoticed; one audit event on the stream `export/{actor}`, or that of the record the file shows. */
  note: (
    { tenant, actor, requestId }: Scope,
    { customer, ...one }: Export,
    stream: string = `export/${actor.id}`,
  ): Promise<void> =>
    transact((session) =>
      appendAudit(rows, session, [
        {
          tenant,
          ...(customer === undefined ? {} : { customer }),
          stream,
          at: new Date(now()).toISOString(),
          actor: { id: actor.id, kind: actor.kind },
          action: 'data.exported',
          record: {
            type: 'export',
            id: requestId,
            rev: 1,
            hash: hashOf({ ...one, customer: customer ?? null }),
          },
          changes: Object.entries(one).map(([field, value]) => ({
            path: `/${field}`,
            old: null,
            new: value,
          })),
          cause: { requestId },
        },
      ]),
    ),
});

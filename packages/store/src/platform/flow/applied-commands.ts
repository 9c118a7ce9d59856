/** The ids of applied commands. A workflow remembers only its latest ones, and none once it is restarted. */
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import type { Session } from '../../core/transaction.ts';

/** No workflow id has a space. */
const appliedId = (workflowId: string, commandId: string): string => `${workflowId} ${commandId}`;

/** Call it in the transaction that stores the events. */
export const recordCommands = async (
  { rows, now }: StoreContext,
  session: Session,
  written: readonly { workflowId: string; events: readonly { commandId?: string }[] }[],
): Promise<void> => {
  const update = { $set: { expiresAt: requestKeyExpiry(now()) } };
  const writes = written
    .flatMap(({ workflowId, events }) =>
      events.flatMap(({ commandId }) => (commandId ? appliedId(workflowId, commandId) : [])),
    )
    .map((_id) => ({ updateOne: { filter: { _id }, update, upsert: true } }));
  if (writes.length > 0) await rows.appliedCommands.bulkWrite(writes, { session });
};

export const appliedCommands = ({ rows }: StoreContext) => ({
  has: async (workflowId: string, commandId: string): Promise<boolean> =>
    (await rows.appliedCommands.findOne({ _id: appliedId(workflowId, commandId) })) !== null,
  /** Oldest first. */
  async latest(workflowId: string, limit: number): Promise<string[]> {
    const prefix = appliedId(workflowId, '');
    const found = await rows.appliedCommands
      .find({ _id: { $gt: prefix, $lt: `${workflowId}!` } }, { hint: { _id: 1 } })
      .sort({ expiresAt: -1 })
      .limit(limit)
      .toArray();
    return found.map(({ _id }) => _id.slice(prefix.length)).reverse();
  },
});

/** A number has one call-back task, however often it was missed. */
import { type Call, remoteNumber } from '@perennial/domain/desk/call/rules';
import { addressKey } from '@perennial/domain/desk/inbound/address';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { english } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { draftOf } from './draft.ts';

/** Oldest first. Withheld numbers may be different people, so such a call has only its own task. */
const tasksFor = async ({ inbound }: Store, scope: Scope, call: Call): Promise<InboundMessage[]> => {
  const number = addressKey('phone', remoteNumber(call));
  const own = draftOf(call, 'missed').externalId;
  const waiting = await everyItem((page) =>
    inbound.list(scope, { ...page, outcome: 'triage', channel: 'phone' }),
  );
  return waiting.filter(
    ({ triage, from, externalId }) =>
      triage?.reason === 'missedCall' &&
      (number === '' ? externalId === own : addressKey('phone', from.address) === number),
  );
};

const dismiss = async (
  { inbound }: Store,
  scope: Scope,
  tasks: InboundMessage[],
  reason: string,
): Promise<void> => {
  for (const { id } of tasks)
    await inbound.dismiss(scope, id, { reason, sameSender: false }).catch((e: unknown) => {
      // An agent, or a repeat of the event, was faster.
      if (!(e instanceof DomainError && e.code === 'inbound.handled')) throw e;
    });
};

/** The first task stays, because it is due first. */
export const joinCallBacks = async (store: Store, scope: Scope, call: Call): Promise<void> =>
  dismiss(store, scope, (await tasksFor(store, scope, call)).slice(1), english('call.missedAgain'));

/** Ends the tasks of the calls that were missed before somebody spoke to the caller. */
export const endCallBacks = async (store: Store, scope: Scope, call: Call): Promise<void> => {
  const earlier = (await tasksFor(store, scope, call)).filter(
    ({ receivedAt }) => receivedAt <= call.startedAt,
  );
  await dismiss(store, scope, earlier, english('call.wasAnswered'));
};

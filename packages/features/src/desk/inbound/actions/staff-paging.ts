import { minuteMs } from '@perennial/domain/contracts/calendar/dates';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { isForwardSubject } from '@perennial/domain/desk/inbound/subject';
import type { Paging } from '@perennial/domain/desk/paging/rules';
import { isAgent } from '@perennial/domain/desk/ticket/access';
import type { UseCaseDeps } from '../../../deps.ts';
import { staffActor } from '../../../platform/people/actions/staff-actor.ts';
import { vendorScope } from './deps.ts';

export type PagingResult = 'stopped' | 'continues';

/** The mail server's clock may be behind ours. */
const clockSkewMs = minuteMs;

/** Until the first step, anybody may be among its people. */
const isPaged = ({ people, attempts }: Paging, id: string): boolean =>
  attempts.some(({ person }) => person === id) || (people?.includes(id) ?? attempts.length === 0);

/** Takes a paged person's reply as their acknowledgement. Undefined if the paging was over. Safe to repeat. */
export const acknowledgeByReply = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  paging: Paging,
  person: string,
): Promise<PagingResult | undefined> => {
  const { pagings } = deps.store;
  const { receivedAt, triage, from, staffReply, subject = '' } = message;
  const scope = vendorScope(message);
  const { ended, startedAt } = paging;
  if (ended)
    return ended.how === 'acknowledged' && ended.by === person && ended.at >= receivedAt
      ? 'stopped'
      : undefined;
  const isAnswer =
    // Only the person who was paged has their personal token.
    (staffReply !== undefined || from.verified) &&
    (!triage || triage.reason === 'fromStaff') &&
    !isForwardSubject(subject) &&
    receivedAt + clockSkewMs >= startedAt;
  const actor = isAnswer && isPaged(paging, person) && (await staffActor(deps, scope, person));
  if (!actor || !isAgent({ ...scope, actor })) return 'continues';
  await pagings.end({ ...scope, actor }, paging.id);
  return 'stopped';
};

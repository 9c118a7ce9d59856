/** What a caller can do with a ticket now. The console's buttons and menus show exactly this. */

import { actionRefusal, type Offer, offerOf } from '@perennial/definitions/desk/ticket/forecast';
import { isAgent, mayCommandOn } from '@perennial/domain/desk/ticket/access';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type ReplyOutcome, replyOutcomes } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { isRefilable } from '../../actions/refile.ts';
import { workflowStateOf } from '../../queries/workflow-state.ts';
import { type Posted, postedOf } from '../posted.ts';
import type { SendDeps } from '../send.ts';
import { fixCommands, replyCommands } from './commands.ts';

type TicketOffer = Offer & {
  replyOutcomes: ReplyOutcome[];
  holdAfterReply: boolean;
  fix: boolean;
  refile: boolean;
};

export const offerTo = async (
  { store, now }: Pick<SendDeps, 'store' | 'now'>,
  scope: Scope,
  ticket: TicketRecord,
): Promise<TicketOffer | undefined> => {
  const state = await workflowStateOf(store, scope, ticket);
  if (!state) return undefined;
  const { actor, requestId } = scope;
  const head = { id: requestId, actor, requestId, receivedAt: now() };
  // The samples have no files, so they need no preparation.
  const accepts = ([first, ...following]: Posted[]): boolean =>
    isAgent(scope) && !actionRefusal(state, { ...head, ...first, following } as AnyEnvelope);
  const { commands, choices } = offerOf(state, actor, head.receivedAt, !isAgent(scope));
  const sampleFix = {
    summary: 'Sample summary',
    class: ticket.class ?? 'data',
    requestKind: 'advice',
  } as const;
  return {
    commands: commands.filter(
      (name) => mayCommandOn(scope, name, ticket) && (name !== 'approve' || actor.kind === 'person'),
    ),
    choices: isAgent(scope)
      ? choices
      : { ...choices, 'priority': [], 'retype': [], 'attach-clock': [], 'stop-clock': [] },
    replyOutcomes: replyOutcomes.filter((outcome) =>
      accepts(replyCommands(ticket, { text: '', outcome }, 'en')),
    ),
    holdAfterReply: accepts([
      ...replyCommands(ticket, { text: '' }, 'en'),
      postedOf('hold', { on: 'vendor', reason: '' }),
    ]),
    fix: accepts(fixCommands(ticket, sampleFix)),
    refile: isAgent(scope) && isRefilable(ticket),
  };
};

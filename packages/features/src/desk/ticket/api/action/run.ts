/** Carries out an action. A preview runs the same function on a stand-in for the workflow. */
import type { ActionStep } from '@perennial/domain/desk/ticket/action';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Locale, readerLocale } from '@perennial/messages/translate';
import type { Store } from '../../../../store.ts';
import { checkCaller, checkOwnFix } from '../check-caller.ts';
import { type Caller, type Posted, postedOf } from '../posted.ts';
import { prepare, selfAssignment } from '../prepare.ts';
import { type SendDeps, sendCommands } from '../send.ts';
import { fixCommands, replyCommands } from './commands.ts';
import { findSavedReply, macroCommands } from './macro.ts';

export type Action = { caller: Caller; ticket: TicketRecord; steps: ActionStep[] };

/** Sets an action's idempotency keys apart from those of single commands. */
export const actionName = 'action';

const commandsOf = async (store: Store, { caller, ticket }: Action, step: ActionStep): Promise<Posted[]> => {
  if (step.command === 'fix') return fixCommands(ticket, step.body);
  if (step.command !== 'reply') return [postedOf(step.command, step.body)];
  const { scope } = caller;
  const { macro } = step.body;
  const locale: Locale = readerLocale(await store.registers.get(scope, 'people', scope.actor.id));
  return macro === undefined
    ? replyCommands(ticket, step.body, locale)
    : macroCommands(ticket, await findSavedReply(store, scope, macro), step.body, locale);
};

export const runAction = async (deps: SendDeps, action: Action): Promise<TicketRecord> => {
  const { store } = deps;
  const { caller, ticket, steps } = action;
  const commands = (await Promise.all(steps.map((step) => commandsOf(store, action, step)))).flat();
  for (const command of commands) {
    checkCaller(caller.scope, ticket, command.name);
    await checkOwnFix(store, caller.scope, ticket, command);
  }
  const prepared = await Promise.all(commands.map((command) => prepare(store, caller.scope, command)));
  // Replying takes the ticket.
  const reply = prepared.find(({ name, body }) => name === 'updates' && body.visibility === 'public');
  if (reply) Object.assign(reply, await selfAssignment(store, caller.scope));
  return sendCommands(deps, caller, ticket, { name: actionName, body: steps }, prepared);
};

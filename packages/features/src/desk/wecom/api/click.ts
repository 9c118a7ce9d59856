/** A card's button. Acknowledging is all that a card can do: no key leads to a signature or an approval. */

import { setTimeout as wait } from 'node:timers/promises';
import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import { readerLocale } from '@perennial/messages/translate';
import type { IntakeDeps } from '../../../api-deps.ts';
import { acknowledgeTicket } from '../../paging/actions/acknowledge.ts';
import { memberOf } from './member.ts';

const acknowledge = async (deps: IntakeDeps, scope: Scope, key: string) => {
  const { store, now } = deps;
  if (!may(scope, 'command:acknowledge')) return 'notAllowed';
  const [, kind, id = ''] = /^(paging|ticket):(.+)$/.exec(key) ?? [];
  if (kind === 'paging') {
    await store.pagings.end(scope, id);
    const paging = await store.pagings.get({ tenant: scope.tenant, id });
    if (paging) return paging.ended?.how === 'acknowledged' ? 'acknowledged' : 'ended';
  }
  const ticket = kind === 'ticket' ? (await store.tickets.get(scope, id))?.record : undefined;
  if (!ticket) return 'useConsole';
  if (ticket.milestones.acknowledgedAt !== undefined) return 'acknowledged';
  const done = acknowledgeTicket(deps, scope, ticket, now()).then((isDone) =>
    isDone ? 'acknowledged' : 'ended',
  );
  if (deps.clickWaitMs === undefined) return done;
  done.catch((err: unknown) =>
    deps.logger.warn({ err, no: id }, 'failed to acknowledge the ticket from its card'),
  );
  return Promise.race([done, wait(deps.clickWaitMs, undefined)]);
};

/** Returns the text that replaces the card's buttons, or undefined if the command is still running: they stay then. */
export const handleClick = async (
  deps: IntakeDeps,
  scope: Scope,
  userId: string,
  key: string,
): Promise<string | undefined> => {
  const member = await memberOf(deps, scope, userId);
  const result = member ? await acknowledge(deps, { ...scope, actor: member.actor }, key) : 'notAllowed';
  if (result === 'notAllowed')
    deps.logger.warn(
      { tenant: scope.tenant, key },
      'failed to acknowledge: the WeCom ID belongs to no active agent',
    );
  return result && mailMessages(readerLocale(member?.person))(`wecom.${result}`);
};

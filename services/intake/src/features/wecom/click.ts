/** A card's button. Acknowledging is all that a card can do: no key leads to a signature or an approval. */
import { may } from '@perennial/domain/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import { acknowledgeTicket } from '@perennial/use-cases/paging/acknowledge';
import type { IntakeDeps } from '../../deps.ts';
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
  const isDone =
    ticket.milestones.acknowledgedAt !== undefined || (await acknowledgeTicket(deps, scope, ticket, now()));
  return isDone ? 'acknowledged' : 'ended';
};

/** Returns the text that replaces the card's buttons. */
export const handleClick = async (
  deps: IntakeDeps,
  scope: Scope,
  userId: string,
  key: string,
): Promise<string> => {
  const member = await memberOf(deps, scope, userId);
  const result = member ? await acknowledge(deps, { ...scope, actor: member.actor }, key) : 'notAllowed';
  if (result === 'notAllowed')
    deps.logger.warn(
      { tenant: scope.tenant, key },
      'failed to acknowledge: the WeCom ID belongs to no active agent',
    );
  return mailMessages(member?.person.locale ?? 'zh-CN')(`wecom.${result}`);
};

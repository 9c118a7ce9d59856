/** The questions on the page behind an acknowledgement's link, and the requester's answers to them. */

import { randomUUID } from 'node:crypto';
import type { Correction } from '@perennial/domain/desk/ticket/commands/rules';
import { impactAnswers, isOpenToRequester, sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { takesOutageConfirmation } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { listedAt, readsAnySite } from '@perennial/domain/platform/access/site-contact';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Markup } from '@perennial/feature-kit/http/link-page';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { localName } from '@perennial/messages/format/name';
import type { Locale } from '@perennial/messages/translate';
import { html } from 'hono/html';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { correctTicket } from '../../ticket/actions/correct.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { choicesOf } from '../../ticket/queries/choices.ts';
import { isRefusal } from '../actions/deps.ts';

type Field = 'site' | 'module' | 'impact';
export type Answer = { field: Field; value: string; label: string; body: Correction };

/** Every answer that the requester can give now. */
export const answersFor = async (
  store: Store,
  scope: Scope,
  ticket: TicketRecord,
  locale: Locale,
): Promise<Answer[]> => {
  const [{ sites: allSites, modulesAt }, { senders }] = await Promise.all([
    choicesOf(store, scope, ticket.customer),
    store.senders.find(scope.tenant, 'email', ticket.requester.email ?? ''),
  ]);
  const reader = listedAt(senders.find(({ customer }) => customer === ticket.customer) ?? {});
  const sites = allSites.filter(({ id }) => readsAnySite(reader, [id]));
  const t = contextMessages(locale);
  const all: Answer[] = [
    ...sites.map(({ id, name }): Answer => ({ field: 'site', value: id, label: name, body: { site: id } })),
    ...modulesAt(ticket.site).map(
      (module): Answer => ({
        field: 'module',
        value: module.id,
        label: localName(module, locale),
        body: { module: module.id },
      }),
    ),
    ...impactAnswers
      // An outage has its own form, with a box to tick.
      .filter(({ impact }) => impact !== 'site' || !takesOutageConfirmation(ticket))
      .map(
        (body): Answer => ({ field: 'impact', value: body.impact, label: t(`answer.${body.impact}`), body }),
      ),
  ];
  return all.filter(({ field }) => isOpenToRequester(ticket, field));
};

/** Each answer is a named button, which a scanner that merely submits the form does not send. */
export const questionsOf = (ticket: TicketRecord, answers: readonly Answer[], locale: Locale): Markup[] => {
  const t = contextMessages(locale);
  return [...Map.groupBy(answers, ({ field }) => field)].map(([field, choices]) => {
    const source = sourceOf(ticket, field);
    const buttonOf = ({ value, label }: Answer): Markup => {
      const isCurrent = value === ticket[field] && source !== 'unknown';
      const text = isCurrent ? t(`value.${source}`, { value: label }) : label;
      return html`<button name="${field}" value="${value}" aria-pressed="${String(isCurrent && source === 'stated')}">${text}</button>`;
    };
    return html`<h2>${t(`question.${field}`)}</h2><form method="post" class="answers">${choices.map(buttonOf)}</form>`;
  });
};

/** An answer that the ticket cannot take, such as a site under another contract, reaches staff as a message. */
export const recordAnswer = (
  deps: UseCaseDeps,
  ticket: TicketRecord,
  { field, label, body }: Answer,
  locale: Locale,
): Promise<TicketRecord> => {
  const { tenant, customer, requester } = ticket;
  const actor = { id: 'contact', kind: 'customer', role: 'customer', name: requester.name } as const;
  const requestId = `answer/${randomUUID()}`;
  const head = { id: requestId, actor, receivedAt: deps.now(), requestId };
  return correctTicket(deps, { tenant, customer, actor, requestId }, ticket, {
    ...head,
    name: 'correct',
    body,
  }).catch((e: unknown) => {
    if (!isRefusal(e)) throw e;
    const text = `${contextMessages(locale)(`question.${field}`)} ${label}`;
    return giveCommand(deps, ticket, {
      ...head,
      id: `answer/${field}/${label}`,
      name: 'messages',
      body: { text },
    });
  });
};

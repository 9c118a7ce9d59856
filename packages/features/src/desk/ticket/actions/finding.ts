/** The one way from something that Perennial has found to a ticket, and back when its cause has ended. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import { type Locale, readerLocale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';
import { endSystemTicket, giveSystemCommand } from './end-system-ticket.ts';
import { moduleOf } from './module-of.ts';
import { type OpenRequest, openTicket } from './open-ticket.ts';

export type FindingTexts = Pick<OpenRequest, 'title' | 'description' | 'levelReason'> &
  Partial<Pick<OpenRequest, 'requester'>>;

export type Finding = Pick<OpenRequest, 'site' | 'level' | 'class'> &
  Partial<Pick<OpenRequest, 'type' | 'impact' | 'urgency'>> & {
    /** In the language of the site's customer. */
    texts: (locale: Locale) => FindingTexts;
    /** Names this occurrence. The same key never opens a second ticket. */
    key: string;
    /** Names the cause and its site. Occurrences share its open ticket. Default: the key, if there is a `run`. */
    fingerprint?: string;
    /** The record that found it. With one, the ticket is the vendor's own work, without SLA clocks. */
    run?: string;
    module?: string | undefined;
  };

export const localeOfSite = async ({ store }: UseCaseDeps, scope: Scope, id: string): Promise<Locale> => {
  const site = await store.registers.get(scope, 'sites', id);
  return readerLocale(site && (await store.registers.get(scope, 'customers', site.customer)));
};

/** A new occurrence is added to its cause's ticket, and raises the level if it is more serious. */
const addOccurrence = async (
  deps: UseCaseDeps,
  scope: Scope,
  ticket: TicketRecord,
  { key, level = ticket.level }: Pick<Finding, 'key' | 'level'>,
  { title, description, levelReason = title }: FindingTexts,
): Promise<void> => {
  if (level < ticket.level)
    await giveSystemCommand(deps, scope, ticket, `${key}/level`, 'priority', { level, reason: levelReason });
  await giveSystemCommand(deps, scope, ticket, key, 'updates', {
    text: `${title}\n${description}`,
    visibility: 'public',
  });
};

/** Returns the number of the cause's open ticket, or of a new one. Either way, its staff are mailed once. */
export const openFinding = async (
  deps: UseCaseDeps,
  scope: Scope,
  { key, module, texts, ...finding }: Finding,
): Promise<string> => {
  const { store, now } = deps;
  const known = await store.tickets.findRequest(scope, key);
  if (known) return known.no;
  const { fingerprint = finding.run && key } = finding;
  const open = fingerprint ? await store.tickets.findByFingerprint(scope, fingerprint) : undefined;
  const { title, ...rest } = texts(await localeOfSite(deps, scope, finding.site));
  if (open) {
    await addOccurrence(deps, scope, open, { key, ...finding }, { title, ...rest });
    return open.no;
  }
  const request: OpenRequest = {
    type: 'alert',
    channel: 'alert',
    impact: 'user',
    urgency: 'normal',
    requester: { name: 'Perennial' },
    attachments: [],
    ...finding,
    ...rest,
    ...(await moduleOf(store, scope, finding.site, module)),
    title: shorten(title, 200),
    ...(fingerprint && { fingerprint }),
  };
  return (await openTicket(deps, scope, request, now(), key)).record.no;
};

export const endFinding = async (
  deps: UseCaseDeps,
  scope: Scope,
  fingerprint: string,
  reason: string,
): Promise<void> => {
  const open = await deps.store.tickets.findByFingerprint(scope, fingerprint);
  if (open) await endSystemTicket(deps, scope, open.no, { id: `${fingerprint}/ended`, reason });
};

/** The one way from something that Perennial has found to a ticket, and back when its cause has ended. */

import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { Locale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../deps.ts';
import { endSystemTicket } from './end-system-ticket.ts';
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
  return (site && (await store.registers.get(scope, 'customers', site.customer)))?.locale ?? 'zh-CN';
};

/** Returns the number of the cause's open ticket, or of a new one, which is mailed to its group. */
export const openFinding = async (
  deps: UseCaseDeps,
  scope: Scope,
  { key, module, texts, ...finding }: Finding,
): Promise<string> => {
  const { store, now } = deps;
  const { fingerprint = finding.run && key } = finding;
  const known =
    (fingerprint && (await store.tickets.findByFingerprint(scope, fingerprint))) ||
    (await store.tickets.findRequest(scope, key));
  if (known) return known.no;
  const { title, ...rest } = texts(await localeOfSite(deps, scope, finding.site));
  const request: OpenRequest = {
    type: 'alert',
    channel: 'alert',
    impact: 'user',
    urgency: 'normal',
    requester: { name: finding.run ?? 'Perennial' },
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

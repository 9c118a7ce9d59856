/** The one way from something that Perennial has found to a ticket, and back when its cause has ended. */
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { UseCaseDeps } from '../../deps.ts';
import { endSystemTicket } from './end-system-ticket.ts';
import { moduleOf } from './module-of.ts';
import { type OpenRequest, openTicket } from './open-ticket.ts';

export type Finding = Pick<
  OpenRequest,
  'site' | 'title' | 'description' | 'level' | 'levelReason' | 'class'
> &
  Partial<Pick<OpenRequest, 'type' | 'impact' | 'urgency' | 'requester'>> & {
    /** Names this occurrence. The same key never opens a second ticket. */
    key: string;
    /** Names the cause and its site. Occurrences share its open ticket. Default: the key, if there is a `run`. */
    fingerprint?: string;
    /** The record that found it. With one, the ticket is the vendor's own work, without SLA clocks. */
    run?: string;
    module?: string | undefined;
  };

/** Returns the number of the cause's open ticket, or of a new one, which is mailed to its group. */
export const openFinding = async (
  deps: UseCaseDeps,
  scope: Scope,
  { key, module, title, ...finding }: Finding,
): Promise<string> => {
  const { store, now } = deps;
  const { fingerprint = finding.run && key } = finding;
  const known =
    (fingerprint && (await store.tickets.findByFingerprint(scope, fingerprint))) ||
    (await store.tickets.findRequest(scope, key));
  if (known) return known.no;
  const request: OpenRequest = {
    type: 'alert',
    channel: 'alert',
    impact: 'user',
    urgency: 'normal',
    requester: { name: finding.run ?? 'Perennial' },
    attachments: [],
    ...finding,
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

import type { InboundMessage, Sender } from '@perennial/domain/desk/inbound/rules';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import { listedAt } from '@perennial/domain/platform/access/site-contact';
import { type Actor, type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';

export type InboundDeps = UseCaseDeps & {
  /** One turn of the chat. Returns the texts to send back. Must return the same for a repeated message. */
  converse?: (message: InboundMessage, sender: Sender) => Promise<string[]>;
};

/** Reads anything of the vendor. */
export const vendorScope = ({ tenant, id }: Pick<InboundMessage, 'tenant' | 'id'>): Scope => ({
  tenant,
  actor: systemActor,
  requestId: `inbound/${id}`,
});

/** The text of a call is what an agent wrote down. */
export const recorderOf = ({ channel, adoption }: InboundMessage): Actor | undefined =>
  channel === 'phone' ? adoption?.by : undefined;

/** Writes as a user of the sender's customer. */
export const senderScope = (message: InboundMessage, { customer, person, name }: Sender): Scope => ({
  ...vendorScope(message),
  customer,
  actor: recorderOf(message) ?? { id: person ?? 'contact', kind: 'customer', role: 'customer', name },
});

/** Reads what the sender would read in the portal. */
export const readerScope = (message: InboundMessage, sender: Sender): Scope => ({
  ...senderScope(message, sender),
  ...listedAt(sender),
});

/** Whether a retry would fail in the same way. */
export const isRefusal = (e: unknown): e is DomainError =>
  e instanceof DomainError && httpStatus[e.code] < 429 && e.code !== 'idempotency.conflict';

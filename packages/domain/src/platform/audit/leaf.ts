/**
 * A leaf holds an event's hash and a pseudonymous customer tag. A customer's bundle has all leaves but only its own
 * events. The tree proves the leaves complete, each leaf with the customer's tag requires its event, and the others
 * reveal nothing.
 */
import { createHmac } from 'node:crypto';

/** `tag` is empty for an event of the vendor's own. `event` is the SHA-256 of its canonical JSON, hex. */
export type Leaf = { readonly tag: string; readonly event: string };

/** Keyed with the tenant's secret to prevent dictionary attacks on tags. */
export const tagOf = (secret: Uint8Array, customer: string | undefined): string =>
  customer === undefined ? '' : createHmac('sha256', secret).update(`customer\n${customer}`).digest('hex');

/** Keys are sorted, so this is canonical JSON. */
export const leafText = ({ tag, event }: Leaf): string => JSON.stringify({ event, tag });

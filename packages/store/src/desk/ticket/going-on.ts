import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';

/** The ticket that a merged or refiled one continues in. */
export const continuedAs = ({ merged, refiledAs }: TicketRecord): string | undefined =>
  refiledAs ?? merged?.into;

/** The ticket itself, or the last of those that continue it. */
export const ticketGoingOn = async (
  tickets: { get(scope: Scope, no: string): Promise<{ record: TicketRecord } | undefined> },
  scope: Scope,
  no: string,
): Promise<TicketRecord | undefined> => {
  const seen = new Set<string>();
  let last: TicketRecord | undefined;
  for (let next: string | undefined = no; next && !seen.has(next); next = last && continuedAs(last)) {
    seen.add(next);
    last = (await tickets.get(vendorOf(scope), next))?.record;
  }
  return last;
};

/** Finds the entries that have one of a person's names, wherever a name is stored together with addresses. */
import { revealedEvent } from '@perennial/domain/platform/audit/personal';
import { isOneOf } from '@perennial/domain/platform/erasure/identity';
import { type Fields, isFields } from '@perennial/domain/platform/erasure/scrub';
import { termsOf } from '@perennial/domain/platform/erasure/terms';
import type { Read } from './find-person.ts';

/** `ticket`: the one that they requested or wrote to. */
export type Entry = { contact: Fields; ticket?: string | undefined };

function* objectsIn(value: unknown): Generator<Fields> {
  if (isFields(value)) yield value;
  if (isFields(value) || Array.isArray(value))
    for (const inner of Object.values(value)) yield* objectsIn(inner);
}

/** The contacts of the customer and its sites, now and before, and the counterparts in its contracts. */
const ofCustomer = async ({ rows, session, tenant }: Read, customer: string): Promise<unknown[]> => {
  const own = await rows.registers
    .find({ tenant, customer, register: { $in: ['customers', 'sites'] } }, { session })
    .toArray();
  const streams = own.map(({ register, id }) => `${register}/${id}`);
  const history = await rows.audit.find({ tenant, stream: { $in: streams } }, { session }).toArray();
  const contracts = await rows.contracts.find({ tenant, customer }, { session }).toArray();
  return [own, contracts, history.map(({ event, personal = [] }) => revealedEvent(event, personal))];
};

export const entriesNamed = async (read: Read, names: string[], customer?: string): Promise<Entry[]> => {
  const { rows, session, tenant } = read;
  const terms = termsOf({ names, emails: [], phones: [], handles: [] });
  const entries: Entry[] = [];
  for (const contact of objectsIn(customer && (await ofCustomer(read, customer))))
    if (isOneOf(terms, contact.name)) entries.push({ contact });
  const named = { $in: names };
  const options = { session, projection: { 'record.no': 1, 'record.requester': 1 } };
  const requested = { tenant, 'record.requester.name': named };
  for (const found of [rows.tickets.find(requested, options), rows.archive.find(requested, options)])
    for await (const { record } of found) entries.push({ contact: record.requester, ticket: record.no });
  for await (const { link } of rows.senderLinks.find({ tenant, 'link.sender.name': named }, { session }))
    entries.push({ contact: { ...link.sender, address: link.address } });
  const projection = { 'message.sender': 1, 'message.from': 1, 'message.ticket': 1 };
  for await (const { message } of rows.inbound.find(
    { tenant, 'message.sender.name': named },
    { session, projection },
  ))
    entries.push({ contact: { ...message.sender, address: message.from.address }, ticket: message.ticket });
  return entries;
};

/** Decides which messages wait until the vendor has released an imported customer. */

import { isPersonalChannel } from '@perennial/domain/platform/notice/channel';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { isHeldRow } from '../../customers/register/held.ts';
import { registerKey } from '../../customers/register/references.ts';
import { cached } from '../reference/cache.ts';
import type { Delivery } from './port.ts';

/** The recipient, or an administrator, has just asked for exactly this message. */
const requested: readonly Delivery['event'][] = [
  'answer',
  'invitation',
  'reset',
  'recovery',
  'signInCode',
  'confirmationCode',
  'passwordChanged',
  'passkeyAdded',
  'passkeyRemoved',
];

const writtenByStaff: readonly Delivery['event'][] = ['responded', 'update-posted'];

export const isCustomerHeld = (rows: Collections, tenant: string, customer: string): Promise<boolean> =>
  cached(rows, tenant, `held/${customer}`, async () =>
    isHeldRow((await rows.registers.findOne({ _id: registerKey(tenant, 'customers', customer) }))?.row),
  );

export const holdCheck = (rows: Collections, session: Session) => {
  const rowOf = (_id: string) => rows.registers.findOne({ _id }, { session });
  const known = new Map<string, boolean>();
  const isHeld = async (tenant: string, customer: string): Promise<boolean> => {
    const key = registerKey(tenant, 'customers', customer);
    const held = known.get(key) ?? isHeldRow((await rowOf(key))?.row);
    known.set(key, held);
    return held;
  };

  /** Returns the customer for whose release the delivery must wait. */
  return async (delivery: Delivery): Promise<string | undefined> => {
    const { tenant, event, audience, recipient } = delivery;
    if (!isPersonalChannel(delivery.channel) || requested.includes(event)) return undefined;
    const personKey = registerKey(tenant, 'people', recipient);
    const customer = delivery.customer || (await rowOf(personKey))?.customer;
    if (!customer || !(await isHeld(tenant, customer))) return undefined;
    if (audience === 'requester' || audience === 'cc') {
      const ticket = await rows.tickets.findOne({ _id: tenantKey(tenant, delivery.ticket) }, { session });
      return ticket?.record.imported && !writtenByStaff.includes(event) ? customer : undefined;
    }
    const person = await rowOf(personKey);
    if (person && person.customer === undefined) return undefined;
    // A hold must not hide a change to an account that is in use.
    if (event === 'account-change' && (await rows.logins.findOne({ tenant, person: recipient }, { session })))
      return undefined;
    return customer;
  };
};

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { openStates } from '@perennial/domain/desk/ticket/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { scheduleJob } from '../../platform/job/write.ts';

/** Queues a job for each open ticket without a contract that one of these versions may cover. */
export const queueCover = async (
  rows: Collections,
  session: Session,
  tenant: string,
  contracts: readonly Contract[],
): Promise<void> => {
  const byCustomer = new Map(contracts.map(({ customer, id, version }) => [customer, `${id}/${version}`]));
  const filter = {
    tenant,
    state: { $in: openStates },
    customer: { $in: [...byCustomer.keys()] },
    'record.uncovered': true,
  };
  const tickets = await rows.tickets
    .find(filter, { session, projection: { customer: 1, 'record.no': 1 } })
    .toArray();
  for (const { customer, record } of tickets)
    await scheduleJob(
      rows,
      session,
      'ticket-cover',
      { tenant, id: `${record.no}/${byCustomer.get(customer)}` },
      0,
    );
};

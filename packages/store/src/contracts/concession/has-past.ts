import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { isHeldRow } from '../../customers/register/held.ts';
import { registerKey } from '../../customers/register/references.ts';
import { contractKey } from '../contract/write.ts';
import { notOpeningUse } from '../entitlement/holding-row.ts';

const idOnly = { projection: { _id: 1 } };

const monitorOf = async (
  rows: StoreContext['rows'],
  tenant: string,
  customer: string,
): Promise<object | null> => {
  const sites = await rows.registers.distinct('id', { tenant, 'register': 'sites', customer });
  return rows.monitors.findOne({ tenant, site: { $in: sites } }, idOnly);
};

/** The tickets that came with a customer that is still moving in. Without a breach, they give it nothing to lose. */
const importedWhileHeld = async (
  rows: StoreContext['rows'],
  own: { tenant: string },
  customer: string,
): Promise<string[]> => {
  const found = await rows.registers.findOne({ _id: registerKey(own.tenant, 'customers', customer) });
  if (!isHeldRow(found?.row)) return [];
  const filter = { ...own, 'record.imported': { $exists: true }, 'record.clocks.state': { $ne: 'breached' } };
  return (
    await Promise.all([rows.tickets, rows.archive].map((one) => one.distinct('record.no', filter)))
  ).flat();
};

/** Whether anything has been reported, delivered, measured or submitted for signature under the contract. */
export const hasPast =
  ({ rows }: StoreContext) =>
  async ({ tenant }: Scope, { id, customer, availability }: Contract): Promise<boolean> => {
    const first = await rows.contracts.findOne({ _id: contractKey(tenant, id, 1) });
    const own = { tenant, 'record.contract.id': id };
    const imported = await importedWhileHeld(rows, own, customer);
    const tickets = { ...own, 'record.no': { $nin: imported } };
    const found =
      (await rows.holdings.findOne(
        { tenant, contract: id, $and: [notOpeningUse, { ticket: { $nin: imported } }] },
        idOnly,
      )) ??
      (await rows.breaches.findOne({ tenant, contract: id }, idOnly)) ??
      (await rows.tickets.findOne(tickets, idOnly)) ??
      // Every report that is finalised has an approval.
      (await rows.approvals.findOne(
        {
          tenant,
          customer,
          'record.openedAt': { $gte: first?.createdAt ?? 0 },
          // Otherwise one correction of a new contract would make the next need a signature.
          $nor: [{ 'record.subject.type': 'amendment', 'record.state': 'pending' }],
        },
        idOnly,
      )) ??
      (availability && (await monitorOf(rows, tenant, customer))) ??
      (await rows.archive.findOne(tickets, idOnly));
    return found !== null;
  };

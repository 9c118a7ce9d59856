/** Adds a customer with its first site, owner and contract, in one transaction. */

import { freeId } from '@perennial/domain/customers/register/free-id';
import type { newCustomerBody } from '@perennial/domain/customers/register/new-customer';
import { customerRow, personRow, siteRow } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { startOf } from '@perennial/store/contracts/contract/effective';
import type { z } from 'zod';
import { calendarVersions, pinnedContract } from '../../../contracts/sla/actions/pinning.ts';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import { rowsIn } from '../../../platform/record/register-rows.ts';
import type { Store } from '../../../store.ts';
import { noChanges } from '../../register/workbook/changes.ts';
import { shortContractFile } from './add-contract.ts';

export const addCustomer = async (
  store: Store,
  scope: Scope,
  body: z.output<typeof newCustomerBody>,
  reason: string | undefined,
) => {
  const { name, siteName, timeZone, locale, ownerName, ownerEmail, from } = body;
  const [customers, sites] = await Promise.all([
    rowsIn(store, scope, 'customers'),
    rowsIn(store, scope, 'sites'),
  ]);
  if (!body.id && customers.some((one) => nameKey(one.name) === nameKey(name)))
    throw invalidField('/name', 'duplicate', msg('newCustomer.nameTaken', { name }));
  const { id: customer = freeId(name, 'customer', customers) } = body;
  const { site = freeId(`${customer} ${freeId(siteName ?? '', 'site', [])}`, 'site', sites) } = body;
  for (const [path, id, rows] of [
    ['/id', customer, customers],
    ['/site', site, sites],
  ] as const)
    if (rows.some((one) => one.id === id))
      throw invalidField(path, 'duplicate', msg('newCustomer.idTaken', { id }));
  if (!from && (body.plan ?? body.fee ?? body.to))
    throw invalidField('/from', 'required', msg('newCustomer.noStart'));

  const changes = noChanges();
  changes.customers.push({ row: customerRow.parse({ id: customer, name, locale }), old: undefined });
  changes.sites.push({
    row: siteRow.parse({ id: site, name: siteName ?? name, customer, timeZone }),
    old: undefined,
  });
  if (ownerName ?? ownerEmail) {
    const id = freeId(`${customer} owner`, 'person', await rowsIn(store, scope, 'people'));
    const owner = {
      name: ownerName ?? ownerEmail?.split('@')[0],
      contacts: ownerEmail ? { email: ownerEmail.toLowerCase() } : {},
    };
    const row = personRow.parse({ ...owner, id, customer, locale, timeZone, roles: ['customer-owner'] });
    changes.people.push({ row, old: undefined });
  }
  if (from) {
    const { file, origin } = await shortContractFile(store, scope, { ...body, customer, from }, name);
    const { draft, contract } = pinnedContract(file, await calendarVersions(store, scope));
    changes.contracts.push({
      contract: { ...contract, version: 1 },
      draft,
      effectiveFrom: startOf(contract),
    });
    changes.origins.push({ id: customer, contracts: [origin] });
  }
  await store.writeCustomers(scope, changes, reason);
  return { customer, site, contract: changes.contracts[0]?.contract };
};

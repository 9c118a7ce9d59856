/** Which register a field points into; a row may only name rows that exist (or come in the same call). */

import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';

type Reference = { field: string; register: RegisterName };

const references: Record<RegisterName, Reference[]> = {
  customers: [],
  sites: [{ field: 'customer', register: 'customers' }],
  modules: [{ field: 'ownerGroup', register: 'groups' }],
  interfaces: [{ field: 'site', register: 'sites' }],
  changes: [{ field: 'site', register: 'sites' }],
  groups: [],
  people: [],
  rotas: [],
  synonyms: [],
  'alert-severities': [],
  webhooks: [{ field: 'customer', register: 'customers' }],
  freezes: [
    { field: 'customer', register: 'customers' },
    { field: 'site', register: 'sites' },
  ],
  'version-plans': [
    { field: 'customer', register: 'customers' },
    { field: 'site', register: 'sites' },
  ],
};

export const registerKey = (tenant: string, register: RegisterName, id: string): string =>
  `${tenant}/${register}/${id}`;

/** Calendars are no register: they have versions. */
const calendarFaults = async (
  rows: Collections,
  tenant: string,
  given: readonly unknown[],
): Promise<FieldFault[]> => {
  const named = given.map((row) => memberOf(memberOf(row, 'when'), 'calendar'));
  const known = new Map<unknown, boolean>();
  for (const id of new Set(named))
    if (typeof id === 'string') known.set(id, (await rows.calendars.findOne({ tenant, id })) !== null);
  return named.flatMap((id, i) =>
    known.get(id) === false
      ? [
          {
            path: `/rows/${i}/when/calendar`,
            code: 'unknown',
            ...msg('calendar.notFound', { id: String(id) }),
          },
        ]
      : [],
  );
};

/** One fault per row that names something nobody has entered, `/rows/0/customer`. */
export const referenceFaults = async (
  rows: Collections,
  tenant: string,
  register: RegisterName,
  given: readonly unknown[],
  session?: Session,
): Promise<FieldFault[]> => {
  const errors = register === 'freezes' ? await calendarFaults(rows, tenant, given) : [];
  for (const { field, register: target } of references[register]) {
    const named = given.map((row) => memberOf(row, field));
    const ids = [...new Set(named.filter((v) => typeof v === 'string'))];
    if (ids.length === 0) continue;
    const found = await rows.registers
      .find({ _id: { $in: ids.map((id) => registerKey(tenant, target, id)) } }, session && { session })
      .toArray();
    const known = new Set(found.map((r) => r.id));
    named.forEach((id, i) => {
      if (typeof id === 'string' && !known.has(id))
        errors.push({
          path: `/rows/${i}/${field}`,
          code: 'unknown',
          ...msg('register.unknownReference', { id, register: target }),
        });
    });
  }
  return errors;
};

/** @throws DomainError `request.invalid` with each of the faults */
export const checkReferences = async (...of: Parameters<typeof referenceFaults>): Promise<void> => {
  const errors = await referenceFaults(...of);
  if (errors.length > 0)
    throw new DomainError('request.invalid', msg('register.unknownReferences'), { errors });
};

/** A contract's file against the rules, the registers and the calendars: all of its faults at once. */

import { checkContract } from '@perennial/domain/contracts/contract/check';
import { diffContracts } from '@perennial/domain/contracts/contract/diff';
import { isEntered, withEntered } from '@perennial/domain/contracts/contract/entered';
import { pinCalendars, type VersionOf } from '@perennial/domain/contracts/contract/pin';
import type { ContractDraft, ContractOf } from '@perennial/domain/contracts/contract/rules';
import { contractFile } from '@perennial/domain/contracts/contract/schema';
import { obligationsFile, peopleIn } from '@perennial/domain/contracts/obligation/clause';
import type { Hours } from '@perennial/domain/contracts/sla/policy/rules';
import type { FieldFault } from '@perennial/domain/errors';
import { itemsOf, memberOf, membersOf } from '@perennial/domain/input/salvage';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import type { Scope } from '@perennial/domain/scope/rules';
import type { FileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import type { Store } from '../../../store.ts';
import { calendarVersions } from '../../sla/actions/pinning.ts';

export type CheckedContract = { draft: ContractDraft; contract: ContractOf<Hours> };

/** Nobody else's customer, and not another one than before: its versions would be read by both. */
const customerFaults = async (
  { registers, contracts }: Pick<Store, 'registers' | 'contracts'>,
  scope: Scope,
  value: unknown,
): Promise<FieldFault[]> => {
  const [id, customer] = [memberOf(value, 'id'), memberOf(value, 'customer')];
  const old = typeof id === 'string' ? await contracts.get(scope, id) : undefined;
  if (old && old.customer !== customer) {
    const message = msg('contract.otherCustomer', { id: String(id), customer: String(old.customer) });
    return [{ path: '/customer', code: 'fixed', ...message }];
  }
  if (typeof customer !== 'string' || (await registers.get(scope, 'customers', customer))) return [];
  const message = msg('customer.addFirst', { customer });
  return [{ path: '/customer', code: 'unknown', ...message }];
};

/** A site that the contract already names may since have been removed or sold, which must not block an amendment. */
const siteFaults = async (
  { registers, contracts }: Pick<Store, 'registers' | 'contracts'>,
  scope: Scope,
  value: unknown,
): Promise<FieldFault[]> => {
  const sites = contractFile.shape.sites.safeParse(memberOf(value, 'sites')).data;
  const [id, customer] = [memberOf(value, 'id'), memberOf(value, 'customer')];
  if (!sites || typeof id !== 'string' || typeof customer !== 'string') return [];
  const [old, known] = await Promise.all([
    contracts.get(scope, id),
    registers.getMany(scope, 'sites', sites),
  ]);
  return sites.flatMap((site, i) =>
    known.get(site)?.customer === customer || old?.sites?.includes(site)
      ? []
      : { path: `/sites/${i}`, code: 'unknown', ...msg('contract.unknownSite', { site, customer }) },
  );
};

/** Nobody would get the reminders of an owner who is not on the staff. */
const ownerFaults = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  value: unknown,
): Promise<FieldFault[]> => {
  const named = peopleIn(obligationsFile.safeParse(memberOf(value, 'obligations')).data ?? {});
  const faults = named.map(async ([path, person]) => {
    const found = await registers.get(scope, 'people', person);
    const isStaff = found && found.customer === undefined && found.deactivatedAt === undefined;
    return isStaff ? [] : [{ path, code: 'unknown', ...msg('obligation.notStaff', { person }) }];
  });
  return (await Promise.all(faults)).flat();
};

/** Calendars nobody knows, in a file that cannot be pinned because of its other faults. */
const calendarFaults = (value: unknown, versionOf: VersionOf, path = ''): FieldFault[] => {
  const id = memberOf(value, 'calendar');
  const version = memberOf(value, 'version');
  if (typeof id === 'string') {
    const named = typeof version === 'number' ? version : undefined;
    const message = msg('contract.unknownCalendar', { calendar: id });
    return versionOf(id, named) === undefined ? [{ path, code: 'unknown', ...message }] : [];
  }
  const members = Array.isArray(value)
    ? itemsOf(value).map((v, i) => [`${i}`, v] as const)
    : membersOf(value);
  return members.flatMap(([key, inner]) => calendarFaults(inner, versionOf, `${path}/${key}`));
};

/** Not the warnings and escalation steps, which are the vendor's own affair. */
const targetPath = /^\/phases|^\/levels\/P\d(\/clocks\/[^/]+(\/(target|hours))?)?$/;

/** Replacing the vendor's own targets in a contract enters its SLA. */
const withEditedSla = async (
  { contracts }: Pick<Store, 'contracts'>,
  scope: Scope,
  draft: ContractDraft,
): Promise<ContractDraft> => {
  if (isEntered(draft, 'sla')) return draft;
  for (const { version } of (await contracts.versions(scope, draft.id)).toReversed()) {
    const old = await contracts.draft(scope, draft.id, version);
    if (!old || isEntered(old, 'sla')) continue;
    return diffContracts(old, draft).some(({ path }) => targetPath.test(path))
      ? withEntered(draft, 'sla')
      : draft;
  }
  return draft;
};

/** @throws DomainError `request.invalid` with the line of every fault. */
export const checkContractFile = async (
  store: Pick<Store, 'registers' | 'calendars' | 'contracts'>,
  scope: Scope,
  { value, lineOf }: FileBody,
): Promise<CheckedContract> => {
  const checked = checkContract(value);
  const [versionOf, ...unknown] = await Promise.all([
    calendarVersions(store, scope),
    customerFaults(store, scope, value),
    ownerFaults(store, scope, value),
    siteFaults(store, scope, value),
  ]);
  const strangers = unknown.flat();
  if ('errors' in checked) {
    const errors = [...checked.errors, ...strangers, ...calendarFaults(value, versionOf)];
    throw invalid(withLines(errors, lineOf));
  }
  const draft = await withEditedSla(store, scope, checked.contract);
  const pinned = pinCalendars(draft, versionOf);
  const errors = [...('errors' in pinned ? pinned.errors : []), ...strangers];
  if (errors.length > 0 || 'errors' in pinned) throw invalid(withLines(errors, lineOf));
  return { draft, contract: pinned.contract };
};

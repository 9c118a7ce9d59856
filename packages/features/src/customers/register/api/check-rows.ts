/** Rows that are to be written to a register. */

import { roleCode } from '@perennial/domain/customers/register/roles';
import type { Person, RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import type { FieldFault } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import type { Scope } from '@perennial/domain/scope/rules';
import { customerRoles } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';
import { type Callable, callableFaults } from './callable.ts';
import { parseTable } from './parse-table.ts';

/** The path of row `i` in what the caller sent. */
export type At = (i: number) => string;

export const maxFaults = 200;

const duplicates = (rows: readonly unknown[], at: At): FieldFault[] => {
  const first = new Map<unknown, number>();
  return rows.flatMap((row, i): FieldFault[] => {
    const id = memberOf(row, 'id');
    const before = first.get(id);
    if (typeof id !== 'string' || before === undefined) {
      first.set(id, i);
      return [];
    }
    return [
      {
        path: `${at(i)}/id`,
        code: 'duplicate',
        ...msg('register.duplicate', { id, place: at(before) }),
      },
    ];
  });
};

const domainOf = (row: unknown): string | undefined =>
  String(memberOf(memberOf(row, 'contacts'), 'email') ?? '')
    .toLowerCase()
    .split('@')[1];

/** A person without a customer is staff and reads internal notes, so a forgotten cell must not make one. */
const customersAsStaff = (rows: readonly unknown[], known: readonly Person[], at: At): FieldFault[] => {
  const staff = known.filter(({ customer }) => customer === undefined);
  const domains = new Set(
    [...rows, ...known].flatMap((row) => (memberOf(row, 'customer') && domainOf(row)) || []),
  );
  // Both sides may use one public mail provider.
  for (const one of staff) domains.delete(domainOf(one) ?? '');
  return rows.flatMap((row, i) => {
    const roles = [memberOf(row, 'roles') ?? []].flat().map((role) => roleCode(String(role)));
    const isDoubtful =
      roles.length === 0
        ? domains.has(domainOf(row) ?? '')
        : roles.some((role) => customerRoles.some((one) => one === role));
    return isDoubtful && !memberOf(row, 'customer')
      ? { path: `${at(i)}/customer`, code: 'required', ...msg('register.customerOrStaff') }
      : [];
  });
};

/** Replaces the store's `/rows/N` by the caller's path, which may be a line of a file. */
const placed = (errors: readonly FieldFault[], at: At): FieldFault[] =>
  errors.map((fault) => ({
    ...fault,
    path: fault.path.replace(/^\/rows\/(\d+)/, (_, i: string) => at(Number(i))),
  }));

type Checked = {
  rows: readonly unknown[];
  at: At;
  open: Callable;
  faults: FieldFault[];
  locate?: ((fault: FieldFault) => FieldFault) | undefined;
};

/**
 * Validates the rows and applies their defaults. `faults` are those that the caller has found already.
 * @throws DomainError `request.invalid` with the faults of all rows, one per field.
 */
export const checkRows = async <N extends RegisterName>(
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  name: N,
  { rows, at, open, faults, locate = (fault) => fault }: Checked,
): Promise<RegisterRow<N>[]> => {
  const { good, errors } = parseTable(name, rows, at);
  const all = [
    ...faults,
    ...errors,
    ...duplicates(rows, at),
    ...(name === 'people' ? customersAsStaff(rows, await findRecipients({ registers }, scope, {}), at) : []),
    ...callableFaults(name, scope.tenant, rows, at, open),
    ...placed(await registers.faults(scope, name, rows), at),
  ];
  const byPath = new Map<string, FieldFault>();
  for (const fault of all) if (!byPath.has(fault.path)) byPath.set(fault.path, fault);
  if (all.length > 0) throw invalid([...byPath.values()].slice(0, maxFaults).map(locate));
  return good;
};

/** Rows that are to be written to a register. */
import type { FieldFault } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import type { RegisterName, RegisterRow } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { invalid } from '@perennial/service-kit/problem';
import type { Store } from '@perennial/store/ports';
import { type Callable, callableFaults } from './callable.ts';
import { parseTable } from './parse-table.ts';

/** Where row `i` stands in what the caller sent. */
export type At = (i: number) => string;

const mostFaults = 200;

const duplicates = (rows: readonly unknown[], at: At): FieldFault[] => {
  const first = new Map<unknown, number>();
  return rows.flatMap((row, i): FieldFault[] => {
    const id = memberOf(row, 'id');
    const before = first.get(id);
    if (typeof id !== 'string' || before === undefined) {
      first.set(id, i);
      return [];
    }
    return [{ path: `${at(i)}/id`, code: 'duplicate', message: `${id} stands at ${at(before)} already` }];
  });
};

/** The store names a row by its place in the call; the caller's place may be a line of a file. */
export const placed = (errors: readonly FieldFault[], at: At): FieldFault[] =>
  errors.map((fault) => ({
    ...fault,
    path: fault.path.replace(/^\/rows\/(\d+)/, (_, i: string) => at(Number(i))),
  }));

/**
 * The rows as the register has them.
 * @throws DomainError `request.invalid` with all that is wrong with any of them, by themselves and beside others
 */
export const checkRows = async <N extends RegisterName>(
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  name: N,
  { rows, at, open }: { rows: readonly unknown[]; at: At; open: Callable },
): Promise<RegisterRow<N>[]> => {
  const { good, errors } = parseTable(name, rows, at);
  const told = new Set(errors.map(({ path }) => path));
  const more = [
    ...duplicates(rows, at),
    ...callableFaults(name, scope.tenant, rows, at, open),
    ...placed(await registers.faults(scope, name, rows), at),
  ];
  const all = [...errors, ...more.filter(({ path }) => !told.has(path))];
  if (all.length > 0) throw invalid(all.slice(0, mostFaults));
  return good;
};

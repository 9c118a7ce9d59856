/** Writes checked rows into a register, or says what writing them would do. All of them or none. */
import { DomainError } from '@perennial/domain/errors';
import type { RegisterName, RegisterRow } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import type { Store } from '@perennial/store/ports';
import { olderThan } from '@perennial/store/registers/installed';
import { type At, placed } from './check-rows.ts';

type Registers = Pick<Store, 'registers'>;

export const putRows = async <N extends RegisterName>(
  store: Registers,
  scope: Scope,
  name: N,
  rows: RegisterRow<N>[],
  { at, reason }: { at: At; reason: string | undefined },
) => {
  try {
    return await store.registers.put(scope, name, rows, reason);
  } catch (e) {
    if (!(e instanceof DomainError) || e.details.errors === undefined) throw e;
    throw invalid(placed(e.details.errors, at));
  }
};

/** What `putRows` would answer; changes nothing. */
export const previewRows = async <N extends RegisterName>(
  store: Registers,
  scope: Scope,
  name: N,
  rows: RegisterRow<N>[],
) => {
  const counts = { created: 0, updated: 0, unchanged: 0 };
  const older: string[] = [];
  for (const row of rows) {
    const old = await store.registers.get(scope, name, row.id);
    older.push(...olderThan(name, row, old));
    counts[old === undefined ? 'created' : bodyHash(old) === bodyHash(row) ? 'unchanged' : 'updated'] += 1;
  }
  return { ...counts, ...(older.length === 0 ? {} : { older }) };
};

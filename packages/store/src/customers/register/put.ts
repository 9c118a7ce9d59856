import { builtInRow } from '@perennial/domain/customers/register/built-in';
import {
  personRow,
  type RegisterName,
  type RegisterRow,
  registers,
  rotaRow,
} from '@perennial/domain/customers/register/schema';
import { editedRota, type ShiftChange, shiftChanges } from '@perennial/domain/desk/rota/edit';
import { DomainError } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { canonicalize } from '../../core/canonicalize.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { refuseErased } from '../../platform/erasure/refuse-erased.ts';
import { noteAddressChanges } from '../../platform/identity/account-changes.ts';
import { cancelMisaddressedInvitations } from '../../platform/identity/cancel-invitations.ts';
import { noteOwnerChanges } from '../../platform/identity/owner-changes.ts';
import type { Wrapper } from '../../platform/secret/wrap.ts';
import { placeSecret } from '../../platform/webhook/place.ts';
import { secretSealer, withoutSecret } from '../../platform/webhook/sealed.ts';
import { noteSiteChanges } from '../../prevention/availability/site-history.ts';
import { fieldChanges } from './changes-of.ts';
import { keepHeld } from './held.ts';
import { keepInstalled, olderThan } from './installed.ts';
import type { FieldChange, ImportOptions, PutResult } from './port.ts';
import { checkReferences, registerKey } from './references.ts';
import { keepSubscriptions } from './subscriptions.ts';
import { type RowWrite, writeRows } from './write-row.ts';

/** Rows per round trip. */
const batchRows = 1_000;

/** MongoDB aborts a transaction that outgrows its cache: with 1 GB, at about 40,000 rows and their audit events. */
const transactionRows = 5_000;

/** A large commit may take longer than the usual budget to be confirmed. */
const largeBudgetMs = 30_000;

const slicesOf = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));

type Outcome = Required<PutResult> & { changes: FieldChange[] };

const resultOf = (outcomes: Outcome[]): PutResult & { changes?: FieldChange[] } => {
  const sum = (count: 'created' | 'updated' | 'unchanged') => outcomes.reduce((n, one) => n + one[count], 0);
  const secrets = outcomes.flatMap((one) => Object.entries(one.secrets));
  const shifts = outcomes.flatMap((one) => one.shifts);
  const older = outcomes.flatMap((one) => one.older);
  const changes = outcomes.flatMap((one) => one.changes);
  return {
    created: sum('created'),
    updated: sum('updated'),
    unchanged: sum('unchanged'),
    ...(secrets.length === 0 ? {} : { secrets: Object.fromEntries(secrets) }),
    ...(shifts.length === 0 ? {} : { shifts }),
    ...(older.length === 0 ? {} : { older }),
    ...(changes.length === 0 ? {} : { changes }),
  };
};

const interrupted = (cause: unknown, stored: number): DomainError =>
  new DomainError(
    cause instanceof DomainError ? cause.code : 'store.unavailable',
    msg('register.importInterrupted', {
      stored,
      cause: cause instanceof DomainError ? cause.text : msg('service.storeUnavailable'),
    }),
    {},
    { cause },
  );

/** A rota's read-only fields. Their effect is reported as `shifts`. */
const derivedFields = ['keptShifts', 'offset'];

const hiddenSecret = '(hidden)';

/** Only an administrator deactivates or reactivates a person, so a row that is put keeps the stored state. */
const keepDeactivated = (register: RegisterName, row: unknown, old: unknown): unknown => {
  const deactivatedAt = memberOf(old, 'deactivatedAt');
  if (register !== 'people' || deactivatedAt === memberOf(row, 'deactivatedAt')) return row;
  const { deactivatedAt: _, ...person } = personRow.parse(row);
  return deactivatedAt === undefined ? person : { ...person, deactivatedAt };
};

export const importRows =
  ({ rows, transact, now }: StoreContext, wrapper: Wrapper | undefined) =>
  async <N extends RegisterName>(
    scope: Scope,
    register: N,
    given: RegisterRow<N>[],
    { reason, dryRun = false, basedOn }: ImportOptions,
  ) => {
    const { tenant } = scope;
    // In the caller's transaction, if it has one, which may have just added the rows that these name.
    await transact((session) => checkReferences(rows, tenant, register, given, session));
    const secretOf = placeSecret(secretSealer(wrapper), now);
    const customerOfSite = new Map<string, string>();
    if (given.some((row) => 'site' in row && !('customer' in row)))
      for await (const site of rows.registers.find({ tenant, register: 'sites' }))
        if (site.customer) customerOfSite.set(site.id, site.customer);

    const checkUnchanged = (id: string, stored: unknown): void => {
      if (basedOn === undefined) return;
      const current = stored === undefined ? null : registers[register].parse(stored);
      if (canonicalize(current) !== canonicalize(basedOn.get(id) ?? null))
        throw new DomainError('register.conflict', msg('register.changedDuringImport', { register, id }));
    };

    /** Undefined if the row stays as it is. */
    const planWrite = (one: RegisterRow<N>, found: Rows['registers'] | undefined) => {
      const { id } = one;
      checkUnchanged(id, found?.row ?? builtInRow(register, id));
      const row =
        register === 'rotas' && found
          ? editedRota(rotaRow.parse(found.row), rotaRow.parse(one), now())
          : [keepInstalled, keepDeactivated, keepHeld, keepSubscriptions].reduce<unknown>(
              (kept, keep) => keep(register, kept, found?.row),
              withoutSecret(one),
            );
      const sealing =
        register === 'webhooks'
          ? secretOf({ tenant, id }, found, 'secret' in one ? one.secret : undefined)
          : undefined;
      if (found && canonicalize(found.row) === canonicalize(row) && sealing?.change === undefined)
        return undefined;
      if (found && !dryRun) requireReason(reason, msg('reason.recordExists', { register, id }));
      const site = 'site' in one ? one.site : undefined;
      const named = 'customer' in one ? one.customer : undefined;
      const customer =
        register === 'customers'
          ? id
          : (named ?? (site === undefined ? undefined : customerOfSite.get(site)));
      const next = {
        _id: registerKey(tenant, register, id),
        tenant,
        register,
        id,
        ...(customer ? { customer } : {}),
        ...(site ? { site } : {}),
        row,
        rev: (found?.rev ?? 0) + 1,
        ...(sealing ? { sealed: sealing.sealed } : {}),
      };
      const write: RowWrite = {
        next,
        old: found,
        by: scope,
        at: now(),
        reason,
        more: sealing?.change ? [sealing.change] : [],
      };
      return { write, sealing };
    };

    const run = async (session: Session, part: RegisterRow<N>[], store: boolean): Promise<Outcome> => {
      const counts = { created: 0, updated: 0, unchanged: 0 };
      const secrets: Record<string, string> = {};
      const shifts: ShiftChange[] = [];
      const older: string[] = [];
      const changes: FieldChange[] = [];
      for (const batch of slicesOf(part, batchRows)) {
        const ids = batch.map(({ id }) => id);
        if (register === 'people') await refuseErased(rows, session, tenant, ids);
        const keys = ids.map((id) => registerKey(tenant, register, id));
        const found = await rows.registers.find({ _id: { $in: keys } }, { session }).toArray();
        const stored = new Map<string, Rows['registers']>(found.map((one) => [one.id, one]));
        const writes: RowWrite[] = [];
        for (const one of batch) {
          const { id } = one;
          const { write, sealing } = planWrite(one, stored.get(id)) ?? {};
          counts[write === undefined ? 'unchanged' : write.old ? 'updated' : 'created'] += 1;
          if (write === undefined) continue;
          writes.push(write);
          stored.set(id, write.next);
          if (sealing?.made !== undefined && !dryRun) secrets[id] = sealing.made;
          if (write.old === undefined) continue;
          if (register === 'rotas')
            shifts.push(...shiftChanges(rotaRow.parse(write.old.row), rotaRow.parse(write.next.row), now()));
          older.push(...olderThan(register, write.next.row, write.old.row));
          for (const change of fieldChanges(write.old.row, write.next.row))
            if (!derivedFields.includes(change.field)) changes.push({ id, ...change });
          if (sealing?.change) changes.push({ id, field: 'secret', old: hiddenSecret, new: hiddenSecret });
        }
        if (store) {
          await noteAddressChanges(rows, session, writes);
          await noteOwnerChanges(rows, session, writes);
          await cancelMisaddressedInvitations(rows, session, writes);
          await noteSiteChanges(rows, session, writes);
          await writeRows(rows, session, writes);
        }
      }
      return { ...counts, secrets, older, shifts, changes };
    };

    const parts = slicesOf(given, transactionRows);
    const outcomes: Outcome[] = [];
    // Whatever would refuse a later part must be found before the first one is written.
    if (dryRun || parts.length > 1)
      for (const part of parts) outcomes.push(await transact((session) => run(session, part, false)));
    if (dryRun) return resultOf(outcomes);
    for (const [i, part] of parts.entries())
      try {
        outcomes[i] = await transact(
          (session) => run(session, part, true),
          part.length > batchRows ? largeBudgetMs : undefined,
        );
      } catch (error) {
        throw i === 0 ? error : interrupted(error, i * transactionRows);
      }
    return resultOf(outcomes);
  };

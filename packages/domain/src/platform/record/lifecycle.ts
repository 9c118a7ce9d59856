/** How a standard record changes, and when it is overdue. */

import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { DomainError } from '../../errors.ts';
import { dateAt } from '../../time/dates.ts';
import type { Change, JsonValue } from '../audit/rules.ts';
import { canonicalize } from '../signature/canonicalize.ts';
import { fieldValue, type StandardRecord, type StandardType } from './define.ts';
import type { RecordUpdate } from './schema.ts';

/** A new version of a record, and its audit event. The event's action is `{type}.{action}`. */
export type Edit<R> = { record: R; action: string; reason?: string; changes?: Change[] };

/** Returns undefined if nothing would change. @throws DomainError `record.illegalTransition` */
export const applyUpdate = <R extends StandardRecord>(
  type: StandardType<R>,
  old: R,
  { reason, ...fields }: RecordUpdate,
  now: number,
): Edit<R> | undefined => {
  const { state = old.state } = fields;
  const allowed = [...(type.transitions[old.state] ?? [])];
  if (state !== old.state && !allowed.includes(state))
    throw new DomainError(
      'record.illegalTransition',
      msg('record.illegalTransition', { id: old.no, from: old.state, to: state }),
      { allowed },
    );
  const changes = Object.entries(fields)
    .map(([name, value]) => ({
      path: `/${name}`,
      old: (fieldValue(old, name) ?? null) as JsonValue,
      new: value as JsonValue,
    }))
    .filter((change) => canonicalize(change.old) !== canonicalize(change.new));
  if (changes.length === 0) return undefined;
  const { closedAt: _, outcome: __, remindedAt: ___, ...kept } = old;
  const values = Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, value ?? undefined]),
  );
  const record = { ...kept, ...values } as R;
  return {
    record: type.isOpen(record) ? record : { ...record, closedAt: now, outcome: reason },
    action: 'changed',
    reason,
    changes,
  };
};

export const isOverdue = (type: StandardType, record: StandardRecord, now: number): boolean =>
  type.reminder !== undefined &&
  type.isOpen(record) &&
  String(fieldValue(record, type.reminder.due) ?? '9999') < dateAt(defaultTimeZone, now);

const remindEveryMs = 7 * 86_400_000;

export const needsReminder = (type: StandardType, record: StandardRecord, now: number): boolean =>
  isOverdue(type, record, now) && (record.remindedAt ?? 0) + remindEveryMs <= now;

export const isOwnedBy = ({ reminder }: StandardType, record: object, person: string): boolean =>
  reminder !== undefined && fieldValue(record, reminder.owner) === person;

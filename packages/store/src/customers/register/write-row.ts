import type { Change } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import { hashOf } from '../../core/hash.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { changesOf } from './changes-of.ts';

type Row = Rows['registers'];

export type RowWrite = {
  /** With the `rev` it has afterwards. */
  next: Row;
  old: Row | undefined;
  by: Pick<Scope, 'actor' | 'requestId'>;
  at: number;
  reason: string | undefined;
  /** What changes besides the row itself. */
  more?: Change[];
};

const entryOf = ({ next, old, by, at, reason, more = [] }: RowWrite): Entry => {
  const { tenant, register, id, customer, row, rev } = next;
  return {
    tenant,
    ...(customer ? { customer } : {}),
    stream: `${register}/${id}`,
    at: new Date(at).toISOString(),
    actor: { id: by.actor.id, kind: by.actor.kind },
    action: old ? 'register.updated' : 'register.created',
    ...(reason === undefined ? {} : { reason }),
    record: { type: register, id, rev, hash: hashOf(row) },
    changes: [...changesOf(old?.row, row), ...more],
    cause: { requestId: by.requestId },
  };
};

/** Writes rows with their audit events, in a fixed number of round trips. */
export const writeRows = async (
  rows: Collections,
  session: Session,
  writes: readonly RowWrite[],
): Promise<void> => {
  if (writes.length === 0) return;
  await rows.registers.bulkWrite(
    writes.map(({ next, old }) =>
      old
        ? { replaceOne: { filter: { _id: next._id }, replacement: next } }
        : { insertOne: { document: next } },
    ),
    { session },
  );
  await appendAudit(rows, session, writes.map(entryOf));
};

export const writeRow = (rows: Collections, session: Session, write: RowWrite): Promise<void> =>
  writeRows(rows, session, [write]);

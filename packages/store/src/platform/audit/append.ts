import type { AuditEvent, PersonalValue } from '@perennial/domain/platform/audit/rules';
import { noReason } from '@perennial/domain/platform/reason/optional';
import type { Collections } from '../../core/collections.ts';
import { hashOf } from '../../core/hash.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { noteTenant } from '../reference/version.ts';
import { checkVersions } from './check-versions.ts';
import type { Entry } from './entry.ts';
import { type Heads, headId, readHeads } from './heads.ts';
import { markerOf } from './marker.ts';
import { commitTo, sealChange } from './personal.ts';

export const genesis = '0'.repeat(64);

/** Entries whose stream head must be read. New streams have none, and the store rejects a duplicate first event. */
const continued = (entries: Entry[]): Entry[] => {
  const begun = new Set(entries.filter((e) => e.seq === 1).map(headId));
  return entries.filter((e) => !begun.has(headId(e)));
};

/**
 * Appends entries in the caller's transaction; each stream's entries must be in order. A single insert writes them
 * with their sealing queue markers and personal values.
 */
export const appendAudit = async (
  rows: Collections,
  session: Session,
  entries: Entry[],
  known?: Heads,
): Promise<void> => {
  if (entries.length === 0) return;
  const heads = known ?? (await readHeads(rows, session, continued(entries)));
  const waiting = Date.now();
  const written = entries.map((entry): Rows['audit'] => {
    const { reason, ...fields } = entry;
    const { tenant, stream, customer } = fields;
    noteTenant(session, tenant);
    const head = heads.get(headId(entry)) ?? { seq: 0, hash: genesis };
    const seq = entry.seq ?? head.seq + 1;
    const personal: PersonalValue[] = [];
    const changes = entry.changes.map((change) => sealChange(change, personal));
    const event: AuditEvent = {
      v: 1,
      ...fields,
      seq,
      prev: head.hash,
      ...(reason === undefined || reason === noReason ? {} : { reason: commitTo(reason, personal) }),
      changes,
    };
    const hash = hashOf(event);
    heads.set(headId(entry), { seq, hash });
    return {
      _id: `${tenant}/${stream}/${seq}`,
      tenant,
      ...(customer ? { customer } : {}),
      stream,
      seq,
      hash,
      event,
      ...(personal.length > 0 ? { personal } : {}),
      unsealed: markerOf(tenant, waiting),
    };
  });
  await checkVersions(rows, session, written);
  await rows.audit.insertMany(written, { session });
};

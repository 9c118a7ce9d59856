/**
 * Acknowledges a restore from an older backup. The log's next event records the lost leaf range, proven by an
 * externally saved checkpoint.
 */

import { DomainError } from '@perennial/domain/errors';
import type { Checkpoint } from '@perennial/domain/platform/audit/checkpoint';
import {
  type Restore,
  readRestore,
  restoreChange,
  restoredAction,
  restoreStream,
} from '@perennial/domain/platform/audit/restore';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { Session } from '../../core/transaction.ts';
import { recordSecurityEvent } from '../security-event/record.ts';
import { appendAudit } from './append.ts';
import { headId, readHeads } from './heads.ts';
import { ofTenant } from './marker.ts';
import { placeOf } from './place.ts';
import { checkpointStatusOf, restoresIn } from './restores.ts';
import { appendLeaves } from './seal.ts';
import type { SealKey } from './seal-port.ts';
import type { LogRow } from './seal-row.ts';

/**
 * Where the current and lost logs diverge. If the log has already outgrown the lost one, that is unknown and 0 is
 * returned.
 */
const divergedAt = (log: LogRow | null, lost: Checkpoint, restores: readonly Restore[]): number => {
  const epoch = lost.restored ?? 0;
  const next = restores.find(({ number }) => number > epoch);
  const kept = next?.from ?? log?.size ?? 0;
  return kept < lost.size ? kept : 0;
};

const newestKept = async (rows: Collections, session: Session, tenant: string): Promise<string | null> => {
  const [last] = await rows.audit
    .find({ place: ofTenant(tenant) }, { session })
    .sort({ place: -1 })
    .limit(1)
    .toArray();
  return last?.event.at ?? null;
};

/** @throws DomainError `audit.nothingLost` if the log contains the checkpoint or already records its loss. */
export const acknowledgeRestore = (
  { rows, transact, now }: StoreContext,
  scope: Scope,
  key: SealKey,
  { note, lost, reason }: { note: string; lost: Checkpoint; reason: string },
): Promise<Restore> =>
  transact(async (session) => {
    const { tenant, actor, requestId } = scope;
    const standing = await checkpointStatusOf(rows, tenant, key, lost, { session });
    if (standing !== 'lost')
      throw new DomainError(
        'audit.nothingLost',
        standing === 'held'
          ? msg('audit.nothingLost', { size: lost.size })
          : msg('audit.lossRecorded', { leaf: standing.leaf }),
      );
    const log = await rows.logs.findOne({ _id: tenant }, { session });
    const restores = await restoresIn(rows, tenant, key.verifier, { session });
    const number = Math.max(log?.restored ?? 0, lost.restored ?? 0) + 1;
    const from = divergedAt(log, lost, restores);
    const at = now();
    const change = restoreChange(note, key.verifier, {
      number,
      from,
      after: await newestKept(rows, session, tenant),
      until: new Date(at).toISOString(),
    });
    const stream = restoreStream(tenant);
    await appendAudit(rows, session, [
      {
        tenant,
        stream,
        at: new Date(at).toISOString(),
        actor: { id: actor.id, kind: actor.kind },
        action: restoredAction,
        reason,
        record: { type: 'audit-log', id: tenant, rev: number, hash: hashOf(change) },
        changes: [change],
        cause: { requestId },
      },
    ]);
    const head = (await readHeads(rows, session, [{ tenant, stream }])).get(headId({ tenant, stream }));
    const row = await rows.audit.findOne({ _id: `${tenant}/${stream}/${head?.seq}` }, { session });
    const leaf = log?.size ?? 0;
    const restore = row ? readRestore(row.event, leaf, key.verifier, restores) : undefined;
    if (!row || !restore)
      throw new Error(`the event of the restore of ${tenant} does not say what it should`);
    const { holder = 'restore', until = 0, epoch = 0 } = log ?? {};
    const state = { holder, until, epoch, restored: number, unsigned: true };
    await appendLeaves(rows, session, key, { tenant, log, found: [row] }, state);
    await recordSecurityEvent(
      rows,
      session,
      scope,
      {
        kind: 'integrity-failure',
        detail: { what: 'restored', from, to: lost.size, place: placeOf(tenant, leaf) },
      },
      at,
    );
    return restore;
  });

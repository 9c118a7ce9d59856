import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import { requestKey } from './open.ts';

export const claimKey =
  ({ rows, now }: StoreContext) =>
  async (scope: Scope, key: string, bodyHash: string, no: string): Promise<boolean> => {
    const _id = requestKey(scope, key);
    const first = await rows.requests.findOneAndUpdate(
      { _id },
      { $setOnInsert: { bodyHash, no, createdAt: now(), expiresAt: requestKeyExpiry(now()) } },
      // The command's own writes follow, and sync this one with them.
      { upsert: true, writeConcern: { w: 1, journal: false } },
    );
    if (first && first.bodyHash !== bodyHash)
      throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
    return !first;
  };

export const releaseKey =
  ({ rows }: StoreContext) =>
  async (scope: Scope, key: string, bodyHash: string): Promise<void> => {
    // A corrected request may have claimed the key between the refusals of two identical ones.
    await rows.requests.deleteOne({ _id: requestKey(scope, key), bodyHash });
  };

import type { Scope } from '@perennial/domain/scope/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import { requestKey } from './open.ts';

/** The key of a claim, for `releaseKey`. Its hash is the target's number. */
export const mergeKey = (no: string, into: string): string => `merging/${no}/${into}`;

export const claimMerge =
  ({ rows, transact, now }: StoreContext) =>
  (scope: Scope, no: string, into: string): Promise<boolean> =>
    transact(async (session) => {
      // Concurrent claims conflict on this row, so that each sees the others.
      await rows.counters.updateOne(
        { _id: `${scope.tenant}/merges` },
        { $inc: { value: 1 } },
        { session, upsert: true },
      );
      const reached = new Set([into]);
      for (const from of reached) {
        const _id = new RegExp(`^${escapeRegExp(requestKey(scope, mergeKey(from, '')))}`);
        for await (const { bodyHash } of rows.requests.find({ _id }, { session })) reached.add(bodyHash);
      }
      if (reached.has(no)) return false;
      await rows.requests.updateOne(
        { _id: requestKey(scope, mergeKey(no, into)) },
        { $set: { bodyHash: into, no, createdAt: now(), expiresAt: requestKeyExpiry(now()) } },
        { session, upsert: true },
      );
      return true;
    });

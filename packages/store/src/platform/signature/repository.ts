import type { Challenge, Signature } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { appendAudit } from '../audit/append.ts';
import { makeSignature } from './make.ts';
import type { Evidence } from './port.ts';
import { type ChallengeRow, signingEntry } from './row.ts';

/** How long a challenge nobody answered is kept, so that a late answer is told what was wrong; ms. */
const keptMs = 86_400_000;

const challengeOf = ({ challenge, usedBy }: ChallengeRow) => ({
  ...challenge,
  ...(usedBy === undefined ? {} : { usedBy }),
});

export const signatureRepository = (store: StoreContext) => {
  const { rows, transact, now } = store;
  return {
    make: makeSignature(store),
    /** Writes a challenge down, with its audit event. */
    async issue(scope: Scope, challenge: Challenge): Promise<void> {
      const { tenant, actor } = scope;
      const { hash, manifest, expiresAt } = challenge;
      const row = {
        _id: tenantKey(tenant, hash),
        tenant,
        person: actor.id,
        challenge,
        expiresAt: new Date(expiresAt + keptMs),
      };
      await transact(async (session) => {
        await rows.challenges.insertOne(row, { session });
        await appendAudit(rows, session, [
          signingEntry(scope, manifest.approval, challenge.issuedAt, {
            action: 'signature.challenged',
            hash,
            changes: [],
          }),
        ]);
      });
    },
    /** Only for whom it was issued. */
    async challenge(
      { tenant, actor }: Scope,
      hash: string,
    ): Promise<(Challenge & { usedBy?: string }) | undefined> {
      const row = await rows.challenges.findOne({ _id: tenantKey(tenant, hash) });
      return row && row.person === actor.id ? challengeOf(row) : undefined;
    },
    /** The newest unused challenge for which this person was mailed a code, unless it has expired. */
    async awaitingCode({ tenant, actor }: Scope, approval: string): Promise<Challenge | undefined> {
      const filter = {
        tenant,
        person: actor.id,
        expiresAt: { $gt: new Date(now() + keptMs) },
        'challenge.manifest.approval': approval,
        'challenge.manifest.authentication': 'mailed-code',
      };
      return (await rows.challenges.findOne(filter, { sort: { expiresAt: -1 } }))?.challenge;
    },
    /** An attempt that made no signature. */
    async refuse(
      scope: Scope,
      approval: string,
      { reason, challenge = '' }: { reason: string; challenge?: string },
    ): Promise<void> {
      const what = { action: 'signature.refused', reason, hash: challenge, changes: [] };
      await transact((session) => appendAudit(rows, session, [signingEntry(scope, approval, now(), what)]));
    },
    /** The approval's signatures that were made at or after the instant, oldest first. */
    async madeSince(tenant: string, approval: string, since: number): Promise<Signature[]> {
      const found = await rows.signatures
        .find({ tenant, approval, 'signature.signedAt': { $gte: since } })
        .sort({ 'signature.signedAt': 1 })
        .toArray();
      return found.map(({ signature }) => signature);
    },
    async evidence(tenant: string, id: string): Promise<Evidence | undefined> {
      const row = await rows.signatures.findOne({ _id: tenantKey(tenant, id) });
      if (!row) return undefined;
      const { signature } = row;
      const [made, challenge] = await Promise.all([
        rows.audit.findOne({ _id: `${tenant}/signature/${id}/1` }),
        rows.challenges.findOne({ _id: tenantKey(tenant, signature.hash) }),
      ]);
      return {
        signature,
        hash: hashOf(signature),
        ...(made ? { recordedHash: made.event.record.hash } : {}),
        ...(challenge ? { challenge: challengeOf(challenge) } : {}),
      };
    },
  };
};

export type SignatureRepository = ReturnType<typeof signatureRepository>;

import { type Refusal, refusals } from '@perennial/domain/platform/approval/rules';
import type { Targeted } from '@perennial/domain/platform/flow/identity/rules';
import type { Signature } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { appendAudit } from '../audit/append.ts';
import { startJob, startJobs } from '../start/row.ts';
import { type ChallengeRow, signingEntry } from './row.ts';

/** A clock that was set back makes no old challenge young again. */
const refusalOf = (
  row: ChallengeRow | null,
  { signedAt }: Signature,
  person: string,
): Refusal | undefined => {
  if (!row || row.person !== person) return 'signature.unknown';
  if (row.usedBy !== undefined) return 'signature.replayed';
  const { issuedAt, expiresAt } = row.challenge;
  return signedAt < issuedAt || signedAt >= expiresAt ? 'signature.expired' : undefined;
};

/**
 * Uses the challenge up, writes the signature and leaves a wake-up for the workflow, all in one transaction;
 * what is refused is an audit event instead.
 */
export const makeSignature =
  ({ rows, transact, now }: StoreContext) =>
  (
    scope: Scope,
    signature: Signature,
    { workflowId, dueAt, target }: Targeted & { workflowId: string; dueAt: number },
  ): Promise<{ made: true; wakeUpId: string } | { refused: Refusal }> =>
    transact(async (session) => {
      const { tenant, actor, requestId, customer } = scope;
      const { id, hash, manifest, signedAt } = signature;
      const _id = tenantKey(tenant, hash);
      const challenge = await rows.challenges.findOne({ _id }, { session });
      const refused = refusalOf(challenge, signature, actor.id);
      if (refused) {
        const why = { action: 'signature.refused', reason: refusals[refused].message, hash, changes: [] };
        await appendAudit(rows, session, [signingEntry(scope, manifest.approval, now(), why)]);
        return { refused };
      }
      await rows.challenges.updateOne(
        { _id },
        { $set: { usedBy: id }, $unset: { expiresAt: '' } },
        { session },
      );
      await rows.signatures.insertOne(
        { _id: tenantKey(tenant, id), tenant, approval: manifest.approval, person: actor.id, signature },
        { session },
      );
      await appendAudit(rows, session, [
        {
          tenant,
          ...(customer === undefined ? {} : { customer }),
          stream: `signature/${id}`,
          at: new Date(signedAt).toISOString(),
          actor: { id: actor.id, kind: actor.kind },
          action: 'signature.made',
          ...(manifest.reason === undefined ? {} : { reason: manifest.reason }),
          record: { type: 'signature', id, rev: 1, hash: hashOf(signature) },
          changes: [
            {
              path: '/manifest',
              old: null,
              new: {
                approval: manifest.approval,
                hash,
                verdict: manifest.verdict,
                meaning: manifest.meaning,
                authentication: manifest.authentication,
              },
            },
          ],
          cause: { requestId },
        },
      ]);
      const wakeUpId = `${workflowId}#${id}`;
      const input = {
        kind: 'signal',
        workflowId,
        signal: 'signed',
        args: [{ signature: id, requestId, target }],
      };
      await startJobs(rows).insertOne(startJob({ id: wakeUpId, tenant, input, dueAt }), { session });
      return { made: true, wakeUpId };
    });

import { refusalOfSignature } from '@perennial/domain/platform/approval/quorum/rules';
import { refusals } from '@perennial/domain/platform/approval/rules';
import { challengeBody } from '@perennial/domain/platform/approval/schema';
import { manifestHash } from '@perennial/domain/platform/signature/hash';
import { challengeTtlMs } from '@perennial/domain/platform/signature/rules';
import { rolesOf } from '@perennial/domain/scope/rules';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { nameOf } from '../../people/actions/name-of.ts';
import { readBasis } from './basis/read.ts';
import { findApproval, requireCurrent, requirePerson, ruleError, tag } from './find.ts';
import { asSigned, manifestOf } from './manifest.ts';
import { passkeyFor } from './passkey.ts';
import { challengeSchema } from './responses.ts';

/** What cannot be signed is refused before anybody is asked for a password. */
export const challengeRoute: Routes = (app, { store, now, identity }) => {
  route(app, {
    method: 'post',
    path: '/v1/approvals/:no/challenge',
    permission: 'approval.sign',
    summary: 'Get a signing challenge',
    description: 'Returns the manifest and statement to sign. The challenge is valid once, for 120 s.',
    tag,
    body: challengeBody,
    statuses: {
      200: 'The challenge. With `passkey`, the bytes of `hash` are the WebAuthn challenge',
      409: 'The approval would refuse this signature',
    },
    response: challengeSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      requirePerson(scope);
      const record = await findApproval(store, scope, c.req.param('no'));
      const body = await readBody();
      await requireCurrent(store, scope, record, body.verdict);
      const at = now();
      const passkey = await passkeyFor(store, scope, body);
      const manifest = manifestOf(record, scope, body, {
        name: await nameOf(store, scope, scope.actor.id),
        now: at,
        credential: passkey?.id,
      });
      const { onBehalfOf, signer } = manifest;
      const refusal =
        onBehalfOf === undefined && !rolesOf(scope.actor).includes(signer.role)
          ? 'role.notHeld'
          : refusalOfSignature(record, asSigned(manifest, at));
      if (refusal) {
        await store.signatures.refuse(scope, record.no, { reason: refusals[refusal].message });
        throw ruleError(refusal);
      }
      const hash = manifestHash(manifest);
      const expiresAt = at + challengeTtlMs;
      await store.signatures.issue(scope, { hash, manifest, issuedAt: at, expiresAt });
      return respond({
        manifest,
        statement: record.statement,
        basis: await readBasis(store, scope, record),
        hash,
        challenge: hash,
        expiresAt,
        ...(passkey
          ? {
              passkey: {
                challenge: Buffer.from(hash, 'hex').toString('base64url'),
                ...(identity ? { rpId: identity.party.id } : {}),
                allowCredentials: [{ type: 'public-key', id: passkey.id, transports: passkey.transports }],
                userVerification: 'required',
              },
            }
          : {}),
      });
    },
  });
};

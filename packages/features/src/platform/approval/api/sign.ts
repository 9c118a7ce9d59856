/** Signing: the person is proven anew, the challenge is used up, and the workflow is told the signature's id. */

import { type SignatureUpdate, signatureUpdates } from '@perennial/definitions/platform/approval/contract';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { type ApprovalRecord, refusals } from '@perennial/domain/platform/approval/rules';
import { signBody } from '@perennial/domain/platform/approval/schema';
import type { Challenge, Signature } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { z } from 'zod';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { approvalDeps, findApproval, requireCurrent, requirePerson, ruleError, tag } from './find.ts';
import { signedApprovalSchema } from './responses.ts';
import { submitSignature } from './submit.ts';
import { approvalView } from './view.ts';

type Body = z.output<typeof signBody>;

const differs = (path: string): DomainError => {
  const message = msg('approval.challengeMismatch');
  return invalidField(path, 'differs', message);
};

/** A challenge is answered once, in time, for the same approval, purpose and words. */
const openChallenge = async (
  store: Store,
  scope: Scope,
  { no }: ApprovalRecord,
  name: SignatureUpdate,
  body: Body,
  now: number,
): Promise<Challenge> => {
  const found = await store.signatures.challenge(scope, body.challenge);
  const refusal = !found
    ? 'signature.unknown'
    : found.manifest.approval !== no
      ? 'signature.copied'
      : found.usedBy !== undefined
        ? 'signature.replayed'
        : now < found.issuedAt || now >= found.expiresAt
          ? 'signature.expired'
          : found.manifest.purpose !== signatureUpdates[name]
            ? 'signature.purpose'
            : undefined;
  if (!found || refusal) {
    const why = refusal ?? 'signature.unknown';
    await store.signatures.refuse(scope, no, { reason: refusals[why].message, challenge: body.challenge });
    throw ruleError(why);
  }
  const { verdict, meaning, reason, authentication } = found.manifest;
  if (body.verdict !== verdict) throw differs('/verdict');
  if (body.meaning !== meaning) throw differs('/meaning');
  if (body.reason !== reason) throw differs('/reason');
  if ((body.assertion === undefined) !== (authentication === 'password+totp')) throw differs('/password');
  return found;
};

const proofOf = ({ password, totp, assertion }: Body) =>
  password !== undefined && totp !== undefined ? { password, totp } : { assertion };

/** It has to be proven in the way the manifest says. */
const prove = async (
  deps: IntakeDeps,
  scope: Scope,
  { manifest, hash }: Challenge,
  body: Body,
): Promise<Pick<Signature, 'account' | 'assertion'>> => {
  const { store, now } = deps;
  const proven = await approvalDeps(deps).verifyStepUp({
    tenant: scope.tenant,
    person: scope.actor.id,
    proof: proofOf(body),
    challengeHash: hash,
    ...(manifest.credential === undefined ? {} : { credential: manifest.credential }),
    now: now(),
  });
  if (proven.ok && proven.method === manifest.authentication)
    return {
      account: proven.account,
      ...(proven.method === 'passkey' ? { assertion: proven.evidence } : {}),
    };
  const reason = proven.ok ? 'other-authentication' : proven.reason;
  await store.signatures.refuse(scope, manifest.approval, { reason, challenge: hash });
  const message = msg('approval.signerNotVerified');
  throw new DomainError('signature.stepUp', message, {
    errors: [{ path: body.assertion ? '/assertion' : '/password', code: reason, ...message }],
  });
};

const signRoute =
  (name: SignatureUpdate, summary: string): Routes =>
  (app, deps) => {
    const { store, now, urls } = deps;
    route(app, {
      method: 'post',
      path: `/v1/approvals/:no/${name}`,
      permission: 'approval.sign',
      summary,
      tag,
      body: signBody,
      statuses: {
        200: 'The approval',
        202: 'Signed. The workflow applies the signature when it is available again',
        403: 'Re-authentication failed',
        409: 'Refused; `errors` names the rule',
      },
      response: signedApprovalSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        requirePerson(scope);
        const record = await findApproval(store, scope, c.req.param('no'));
        const body = await readBody();
        const challenge = await openChallenge(store, scope, record, name, body, now());
        await requireCurrent(store, scope, record, body.verdict);
        const proof = await prove(deps, scope, challenge, body);
        const { id, isApplied } = await submitSignature(deps, scope, record, { name, challenge, proof });
        const after = await findApproval(store, scope, record.no);
        return respond({ ...approvalView(after, scope, urls, now()), signature: id }, isApplied ? 200 : 202);
      },
    });
  };

export const signRoutes: Routes = (app, deps) => {
  signRoute('sign', 'Sign or reject, with a password and one-time code or with a passkey')(app, deps);
  signRoute('break-glass', 'Approve alone in an emergency. Needs a reason, and a review within 24 h')(
    app,
    deps,
  );
  signRoute('review', 'Review an emergency approval')(app, deps);
};

/** What this person would sign now. */

import { randomBytes } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { delegationsTo } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord, Signed } from '@perennial/domain/platform/approval/rules';
import type { challengeBody } from '@perennial/domain/platform/approval/schema';
import type { Manifest, Meaning, Person } from '@perennial/domain/platform/signature/rules';
import { type Role, rolesOf, type Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { chinaTime } from '@perennial/service-kit/to-response';
import type { z } from 'zod';

type Body = Omit<z.output<typeof challengeBody>, 'authentication'> & Pick<Manifest, 'authentication'>;

const wantedRoles = ({ missing, policy }: ApprovalRecord, { purpose, verdict }: Body): readonly Role[] => {
  if (purpose === 'break-glass') return policy.breakGlass?.roles ?? [];
  if (purpose === 'review') return policy.breakGlass?.reviewers ?? [];
  // A veto needs no empty seat.
  return [...missing, ...(verdict === 'reject' ? policy.seats : [])].map((seat) => seat.role);
};

const roleFor = (record: ApprovalRecord, { actor }: Scope, body: Body): Role => {
  if (body.role) return body.role;
  const wanted = wantedRoles(record, body);
  const delegated = record.delegations.filter((d) => d.to.id === actor.id && d.from.id === body.onBehalfOf);
  const held = body.onBehalfOf === undefined ? rolesOf(actor) : delegated.map((d) => d.role);
  const role = wanted.find((one) => held.includes(one)) ?? held[0];
  if (!role) throw new DomainError('auth.forbidden', msg('approval.noRole'));
  return role;
};

/** Somebody who holds no wanted role, and has a delegation from one person, can only mean to sign for that person. */
const withPrincipal = (record: ApprovalRecord, { actor }: Scope, body: Body, now: number): Body => {
  const wanted = wantedRoles(record, body);
  const isStated = (body.role ?? body.onBehalfOf) !== undefined;
  if (isStated || body.purpose !== 'approve' || rolesOf(actor).some((role) => wanted.includes(role)))
    return body;
  const [principal, ...others] = new Set(
    delegationsTo(record, actor.id, now)
      .filter(({ role }) => wanted.includes(role))
      .map(({ from }) => from.id),
  );
  return others.length === 0 ? { ...body, onBehalfOf: principal } : body;
};

const meaningOf = ({ policy }: ApprovalRecord, { purpose, verdict }: Body): Meaning => {
  if (purpose === 'review') return 'reviewed';
  return verdict === 'reject' ? 'rejected' : policy.meaning;
};

const principalOf = ({ delegations }: ApprovalRecord, { onBehalfOf }: Body): Person | undefined =>
  onBehalfOf === undefined
    ? undefined
    : (delegations.find((d) => d.from.id === onBehalfOf)?.from ?? { id: onBehalfOf, name: onBehalfOf });

/** @throws DomainError `flow.notStarted` until the workflow has written for the first time. */
export const manifestOf = (
  record: ApprovalRecord,
  scope: Scope,
  given: Body,
  { name, now, credential }: { name: string; now: number; credential?: string | undefined },
): Manifest => {
  const { workflow, policy, statement, summary, no, tenant } = record;
  if (workflow.runId === undefined)
    throw new DomainError('flow.notStarted', msg('approval.starting'), {
      retryAfterS: 2,
    });
  const body = withPrincipal(record, scope, given, now);
  const onBehalfOf = principalOf(record, body);
  const { actor, customer } = scope;
  return {
    v: 1,
    tenant,
    approval: no,
    purpose: body.purpose,
    signer: {
      id: actor.id,
      name,
      role: roleFor(record, scope, body),
      ...(customer === undefined ? {} : { customer }),
    },
    ...(onBehalfOf ? { onBehalfOf } : {}),
    meaning: meaningOf(record, body),
    verdict: body.verdict,
    ...(body.reason === undefined ? {} : { reason: body.reason }),
    statement,
    ...(summary && { summary }),
    record: record.record,
    policy: { id: policy.id, version: policy.version },
    authentication: body.authentication,
    ...(credential === undefined ? {} : { credential }),
    at: chinaTime(now),
    workflow: { id: workflow.id, runId: workflow.runId },
    nonce: randomBytes(16).toString('hex'),
  };
};

/** As the approval would take it, to say beforehand what it would refuse. */
export const asSigned = ({ signer, onBehalfOf, reason, ...m }: Manifest, at: number): Signed => ({
  id: '',
  by: { id: signer.id, name: signer.name },
  ...(onBehalfOf ? { onBehalfOf } : {}),
  role: signer.role,
  purpose: m.purpose,
  meaning: m.meaning,
  verdict: m.verdict,
  ...(reason === undefined ? {} : { reason }),
  authentication: m.authentication,
  at,
});

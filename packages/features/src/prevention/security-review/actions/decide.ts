/** The customer's decisions about a review's accounts, their signature, and the work that follows from it. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { msg } from '@perennial/messages/message';
import { registeredName } from '@perennial/store/customers/register/name';
import type { Wanted } from '@perennial/store/platform/approval/find';
import type { UseCaseDeps } from '../../../deps.ts';
import { openFinding } from '../../../desk/ticket/actions/finding.ts';
import { draftOf } from '../../protection/actions/signature.ts';
import { findingTexts, systemScope } from '../../protection/actions/ticket.ts';
import type { Account, SecurityReview } from '../records.ts';
import { accountsSummary } from '../summary.ts';

type Decision = { account: string; decision: NonNullable<Account['decision']> };

/** Once every account has a decision, they are frozen for the signature. */
export const withDecisions = (old: SecurityReview, decisions: readonly Decision[]): Edit<SecurityReview> => {
  const { no } = old;
  if (old.state !== 'awaitingDecisions')
    throw new DomainError('record.illegalTransition', msg('review.notDeciding', { no }));
  const known = new Set(old.accounts.map(({ name }) => name));
  for (const [i, { account }] of decisions.entries())
    if (!known.has(account))
      throw invalidField(`/decisions/${i}/account`, 'unknown', msg('review.unknownAccount', { no, account }));
  const decided = new Map(decisions.map(({ account, decision }) => [account, decision]));
  const accounts = old.accounts.map((one) => ({ ...one, decision: decided.get(one.name) ?? one.decision }));
  const isComplete = accounts.every(({ decision }) => decision !== undefined);
  return {
    record: {
      ...old,
      accounts,
      ...(isComplete && { state: 'awaitingSignature', round: old.round + 1, approval: undefined }),
    },
    action: 'decided',
  };
};

export const decisionsHash = ({ no, site, round, accounts }: SecurityReview): string =>
  textHash(canonicalText({ no, site, round, accounts }));

/** Asks for the owner's signature. When it is there, opens a ticket for the revocations. Safe to repeat. */
export const trackSignature = async (deps: UseCaseDeps, review: SecurityReview): Promise<void> => {
  if (review.state !== 'awaitingSignature') return;
  const { tenant, customer, no, round, accounts } = review;
  const scope = systemScope(tenant);
  const site = await registeredName(deps.store, scope, 'sites', review.site);
  const revoked = accounts.filter(({ decision }) => decision === 'revoke').map(({ name }) => name);
  const wanted: Wanted = {
    tenant,
    customer,
    subject: { type: 'review', id: no },
    gate: 'accounts',
    policy: policies.customer,
    record: { type: 'security-review', id: no, version: round, hash: decisionsHash(review) },
  };
  const counts = { confirmed: accounts.length - revoked.length, revoked: revoked.length };
  const outcome = await requestSignature(
    deps,
    scope,
    draftOf(
      { ...wanted, summary: accountsSummary(review, site) },
      `${site} · ${no}`,
      (t) => t('accounts.sign', { no, site, ...counts }),
      deps.now(),
    ),
    { idempotency: 'hash' },
  );
  if (!('record' in outcome)) return;
  const approval = outcome.record;
  const save = (action: string, changed: Partial<SecurityReview>) =>
    deps.store.securityReviews.update(scope, no, (old) =>
      old.state === review.state && old.round === round
        ? { record: { ...old, approval: approval.no, ...changed }, action }
        : undefined,
    );

  if (approval.state === 'approved') {
    const revocationTicket =
      revoked.length === 0
        ? undefined
        : await openFinding(deps, scope, {
            key: `revocation/${no}`,
            site: review.site,
            run: no,
            level: 'P2',
            texts: findingTexts(
              (t) => t('revoke.title', { site }),
              (t) => t('revoke.text', { no }),
              () => revoked,
            ),
          });
    await save('signed', { state: 'signed', signedAt: approval.approvedAt ?? deps.now(), revocationTicket });
  } else if (approval.state !== 'pending') await save('returned', { state: 'awaitingDecisions' });
  else if (review.approval === undefined) await save('signature-requested', {});
};

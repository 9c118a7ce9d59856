/** Asks the customer to sign the checks that their site needs now. */

import { checkSetSummary } from '@perennial/compose/summary/check-set';
import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { checksIn, contentOf, needsSignature } from '@perennial/domain/prevention/probe/check-set';
import { type CheckSet, type CheckSetContent, probeLimits } from '@perennial/domain/prevention/probe/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { statementOf } from '@perennial/messages/billing/statement';
import { msg } from '@perennial/messages/message';
import { checkSetSubject } from '@perennial/store/prevention/check-set/repository';
import type { UseCaseDeps } from '../../../deps.ts';
import { authorOf } from '../../../platform/people/actions/name-of.ts';
import { checksAt as checkSources } from '../../../registry/checks.ts';
import type { Store } from '../../../store.ts';
import { collectorsAt } from '../../product/queries/of-site.ts';

/** The site's checks that need the customer's signature. */
export const wantedChecks = async (
  store: Store,
  { tenant, requestId }: Scope,
  site: Site,
): Promise<CheckSetContent> => {
  const all = await Promise.all(
    checkSources.map((source) => source(store, { tenant, requestId, actor: systemActor }, site)),
  );
  const checks = all.flat().filter((check) => needsSignature(site, check));
  const collectors = await collectorsAt(store, { tenant }, site);
  return {
    site: site.id,
    url: site.url,
    prometheus: site.prometheus,
    prometheusAuth: site.prometheusAuth,
    checks: checks.toSorted((a, b) => (a.id < b.id ? -1 : 1)),
    ...(collectors.length > 0 && { collectors }),
  };
};

/** A repeat returns the same version, and asks again only if its approval was rejected or has expired. */
export const proposeCheckSet = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  site: Site,
  content: CheckSetContent,
): Promise<CheckSet> => {
  const n = checksIn(content).length;
  if (n > probeLimits.checksPerSite)
    throw invalidField('', 'tooMany', msg('checkSet.tooMany', { max: probeLimits.checksPerSite }));
  const set = await store.checkSets.propose(scope, site, canonicalText(content));
  const { tenant, customer, no, version, hash } = set;
  const state = (await store.checkSets.get(scope, no))?.approval?.state;
  if (state !== undefined && state !== 'rejected' && state !== 'expired') return set;
  const signed = await store.checkSets.signed(tenant, site.id);
  await requestSignature({ store }, scope, {
    tenant,
    customer,
    subject: { type: checkSetSubject, id: no },
    gate: 'checks',
    title: `${site.name} · ${no}`,
    statement: statementOf((t) => t('checkSet', { no, version, n, site: site.name })),
    summary: checkSetSummary({ no, site: site.name }, contentOf(set), signed && contentOf(signed)),
    record: { type: 'check-set', id: no, version, hash },
    policy: policies.customer,
    author: await authorOf(store, scope),
    openedAt: now(),
  });
  return set;
};

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Scope } from '@perennial/domain/scope/rules';
import { localize } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import { openFinding } from '../../../desk/ticket/actions/finding.ts';
import { engineOfSite } from '../../product/actions/dialect.ts';
import { findingTexts, systemScope } from '../../protection/actions/ticket.ts';
import type { SecurityPolicy, SecurityReview } from '../records.ts';

/** Of the one ticket that a site's reviews share. */
export const fingerprintOf = (site: string): string => `security-review/site/${site}`;

/** Replaces a review whose accounts were never all decided. Returns one that is running or awaits its signature. */
export const openReview = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { id: site, customer }: Pick<SecurityPolicy, 'id' | 'customer'>,
): Promise<SecurityReview> => {
  const [newest] = (await store.securityReviews.list(scope, { site, limit: 1 })).items;
  if (newest?.state === 'awaitingSignature') return newest;
  const opened = await store.reviewRuns.open(scope, {
    site,
    customer,
    openedAt: now(),
    state: 'running',
    checks: [],
    accounts: [],
    round: 0,
  });
  // Only now, so that a refusal by the contract discards no decisions.
  for (const { no } of (await store.securityReviews.list(scope, { site, state: 'awaitingDecisions' })).items)
    await store.securityReviews.update(scope, no, (old) =>
      old.state === 'awaitingDecisions' && no !== opened.no
        ? { record: { ...old, state: 'superseded' }, action: 'superseded' }
        : undefined,
    );
  return opened;
};

/** The first review is due a day after the policy is set, which leaves time to sign its checks. */
export const reviewDueAt = (
  { settings, openedAt }: SecurityPolicy,
  last: SecurityReview | undefined,
): number => (last ? last.openedAt + settings.everyDays * dayMs : openedAt + dayMs);

export const openDueReview = async (deps: UseCaseDeps, policy: SecurityPolicy): Promise<void> => {
  const { store, now } = deps;
  const scope = systemScope(policy.tenant);
  const [last] = (await store.securityReviews.list(scope, { site: policy.id, limit: 1 })).items;
  if (last?.state === 'running' || last?.state === 'awaitingSignature' || reviewDueAt(policy, last) > now())
    return;
  const { id, customer } = policy;
  const site = await store.registers.get(scope, 'sites', id);
  if (!site || !(await store.contracts.inForce(scope, customer, now(), id))) return;
  if (await engineOfSite(store, scope, site)) return void (await openReview(deps, scope, policy));
  // The next review continues this ticket with its findings, or ends it.
  await openFinding(deps, scope, {
    key: `security-review/${id}/${reviewDueAt(policy, last)}`,
    fingerprint: fingerprintOf(id),
    site: id,
    run: 'security-policy',
    level: 'P3',
    texts: findingTexts(
      (t) => t('findings.blockedTitle', { site: site.name }),
      (t) => t('findings.blockedText'),
      (locale) => [localize(msg('siteTest.noEngine', { site: site.name }), locale)],
    ),
  });
};

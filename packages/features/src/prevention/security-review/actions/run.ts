import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { english } from '@perennial/messages/message';
import { registeredName } from '@perennial/store/customers/register/name';
import type { UseCaseDeps } from '../../../deps.ts';
import { endFinding, openFinding } from '../../../desk/ticket/actions/finding.ts';
import type { RunCheck } from '../../drill/actions/run.ts';
import { bilingual, findingTexts, systemScope } from '../../protection/actions/ticket.ts';
import { checkNameOf, securityTexts } from '../../protection/messages.ts';
import type { ReviewCheck, SecurityReview } from '../records.ts';
import {
  accountsCheck,
  backupEncryption,
  findingsCheck,
  queriesOf,
  readAccounts,
  readFindings,
  withErpAccounts,
} from '../rules/checks.ts';
import { fingerprintOf } from './open.ts';
import { securitySettingsAt } from './settings.ts';

const examine = async ({ store, now }: UseCaseDeps, runCheck: RunCheck, { tenant, site }: SecurityReview) => {
  const scope = systemScope(tenant);
  const settings = (await securitySettingsAt(store, scope, site)) ?? { everyDays: 1 };
  const evidence = english('siteTest.noEngine', { site });
  const run: RunCheck = settings.engine
    ? runCheck
    : async () => ({ at: now(), tookMs: 0, outcome: 'refused', evidence });
  const queries = queriesOf(settings);
  const checks: ReviewCheck[] = [];
  for (const query of queries)
    checks.push(readFindings(query, await run({ tenant, site, check: findingsCheck(query) })));
  const encryption = backupEncryption(await store.backupPolicies.get(scope, site));
  if (!queries.some(({ id }) => id === encryption.id)) checks.push(encryption);
  const [last] = (await store.securityReviews.list(scope, { site, state: 'signed', limit: 1 })).items;
  const revoked = new Map(
    last?.accounts.filter(({ decision }) => decision === 'revoke').map(({ name }) => [name, last.no]),
  );
  const listed = await run({ tenant, site, check: accountsCheck(settings) });
  const judged = checks.map((one) => withErpAccounts(one, settings, listed));
  const { accounts, check } = readAccounts(listed, judged, revoked);
  return { accounts, checks: [...judged, check] };
};

/** A site has one ticket for the checks that did not pass, until a review passes them all. */
const trackFindings = async (deps: UseCaseDeps, review: SecurityReview): Promise<void> => {
  const { tenant, no, site, checks } = review;
  if (checks.length === 0 || review.findingsTicket !== undefined) return;
  const scope = systemScope(tenant);
  const fingerprint = fingerprintOf(site);
  const open = checks.filter(({ outcome }) => outcome !== 'passed');
  if (open.length === 0)
    return endFinding(
      deps,
      scope,
      fingerprint,
      bilingual((t) => t('findings.none', { no })),
    );
  const siteName = await registeredName(deps.store, scope, 'sites', site);
  const findingsTicket = await openFinding(deps, scope, {
    key: `security-review/${no}`,
    fingerprint,
    site,
    run: no,
    level: 'P3',
    texts: findingTexts(
      (t) => t('findings.title', { no }),
      (t) => t('findings.text', { site: siteName }),
      // Every user of the customer can read a ticket, so it names no account.
      (locale) => {
        const t = securityTexts(locale);
        return open.map(
          (check) => `${checkNameOf(t, check)}: ${check.findings.length || t('outcome.inconclusive')}`,
        );
      },
    ),
  });
  await deps.store.securityReviews.update(scope, no, (old) => ({
    record: { ...old, findingsTicket },
    action: 'ticket-opened',
  }));
};

/** Runs a review's checks, and reports their findings. Safe to repeat. */
export const runReview = async (deps: UseCaseDeps, run: RunCheck, job: Job): Promise<JobProgress> => {
  const { securityReviews, reviewRuns, jobs } = deps.store;
  const scope = systemScope(job.tenant);
  await jobs.setDue('security-review', job, deps.now() + 3_600_000);
  let review = await securityReviews.get(scope, job.id);
  if (review?.state === 'running') {
    const found = await examine(deps, run, review);
    const state = found.accounts.length > 0 ? 'awaitingDecisions' : 'incomplete';
    review = await reviewRuns.end(scope, job.id, (old) =>
      old.state === 'running' ? { record: { ...old, ...found, state }, action: 'checked' } : undefined,
    );
  }
  if (review) await trackFindings(deps, review);
  await jobs.finish('security-review', job);
  return jobDone;
};

/** Runs the probes of a plan's requirements, and stores their results for the revalidation packs. */
import { randomUUID } from 'node:crypto';
import type { HealthResult } from '@perennial/domain/delivery/upgrade/health/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { requirementsCheck, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { checkTimeoutMs } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import {
  type RequirementSpec,
  type RequirementTest,
  requirementRisks,
} from '@perennial/domain/quality/requirement/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { JobDeps } from '@perennial/features/background';
import { inBoth } from '@perennial/features/quality/revalidation/messages';
import { type Place, rehearsalTarget, type TestResult } from '@perennial/features/quality/revalidation/rules';
import { specsFor, testHash, testId } from '@perennial/features/quality/revalidation/rules/tests';
import { errorText } from '@perennial/messages/coded-error';
import { asEvidence, evidenceIn, labelled, msg, multiline } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { Context } from '@temporalio/activity';
import { atSite, type OpenSite } from './at-site.ts';
import { runHealthChecks } from './checks.ts';
import type { SiteDeps } from './deps.ts';
import type { Observation } from './observations.ts';

type Planned = { id: string; spec: RequirementSpec; test: Extract<RequirementTest, { kind: 'probe' }> };
type Probed = Planned & { seen: HealthResult; at: number };

const scopeOf = ({ tenant, upgrade }: SiteUpgrade): Scope => vendorOf({ tenant, requestId: upgrade });

/** Those that write come last, so that they cannot change what others read. High risks come first, in case time runs out. */
const order = ({ spec, test }: Planned): number =>
  (test.writes ? 10 : 0) + requirementRisks.indexOf(spec.risk);

const probesOf = (plan: UpgradePlan, { customer }: SiteUpgrade): Planned[] =>
  specsFor(plan, customer)
    .flatMap((spec) =>
      spec.tests.flatMap((test) => (test.kind === 'probe' ? { id: testId(spec, test), spec, test } : [])),
    )
    .sort((a, b) => order(a) - order(b));

export const hasWritingProbes = (plan: UpgradePlan, record: SiteUpgrade): boolean =>
  probesOf(plan, record).some(({ test }) => test.writes);

/** A probe that has no way to reach the site is left to a person. */
const canRun = ({ probed, production, hasShell }: OpenSite, { test: { probe } }: Planned): boolean => {
  if (probe.kind === 'http') return (probed.url ?? probed.agent) !== undefined;
  if (probe.kind === 'sql')
    return (probed.readOnlyConnection ?? probed.connection ?? probed.agent) !== undefined;
  // An outside system knows only the live site, not its scratch copy.
  return probe.kind === 'command' ? hasShell : !production;
};

const runProbes = async (site: OpenSite, planned: readonly Planned[]): Promise<Probed[]> => {
  const probed: Probed[] = [];
  for (const one of planned)
    for (const seen of await runHealthChecks(site, [one.test], {}))
      probed.push({ ...one, seen, at: Date.now() });
  return probed;
};

const resultOf = ({ id, spec, test, seen, at }: Probed): TestResult => {
  const found = seen.verdict === 'passed' && test.probe.kind === 'http' && test.probe.expectText;
  return {
    test: id,
    testHash: testHash(test),
    ...(spec.customer !== undefined && { isOwn: true }),
    verdict: seen.verdict === 'skipped' ? 'inconclusive' : seen.verdict,
    observed: inBoth((t, locale) => {
      const text = oneLine(findingIn(locale, evidenceIn(seen), 'console'), 500);
      return found ? `${text} · ${t('criterion.text', { text: found })}` : text;
    }),
    at,
  };
};

const saveRun = async (
  { store }: SiteDeps,
  record: SiteUpgrade,
  place: Place,
  probed: readonly Probed[],
): Promise<void> => {
  if (probed.length === 0) return;
  const { customer, upgrade, site, wave, to: version } = record;
  const target = wave === 0 ? rehearsalTarget : site;
  const run = { id: randomUUID(), customer, upgrade, target, version, place, openedAt: Date.now() };
  await store.testRuns.create(scopeOf(record), { ...run, results: probed.map(resultOf) }, 'measured');
};

/** Only a high risk stops the upgrade. Any other failure becomes a deviation in the pack. */
const observationOf = (probed: readonly Probed[], since: number): Observation => {
  const open = probed.filter(({ seen }) => seen.verdict !== 'passed');
  const high = open.filter(({ spec }) => spec.risk === 'high').map(({ seen }) => seen.verdict);
  const lines = open.slice(0, 20).map(({ id, seen }) => labelled(id, evidenceIn(seen)));
  const counted = msg('health.requirements', { passed: probed.length - open.length, total: probed.length });
  return {
    id: requirementsCheck,
    verdict: high.includes('failed') ? 'failed' : (high[0] ?? 'passed'),
    ...(open.length > 0 && high.length === 0 && { warning: true }),
    ...asEvidence(multiline([counted, ...lines])),
    tookMs: Date.now() - since,
  };
};

const rehearse = async (deps: SiteDeps, site: OpenSite, planned: readonly Planned[]): Promise<Probed[]> => {
  const { record, registered, production } = site;
  const mayWrite = production !== undefined || registered.staging === true;
  const probed = await runProbes(
    site,
    planned.filter(({ test }) => mayWrite || !test.writes),
  );
  // Each site runs the others itself.
  const writing = probed.filter(({ test }) => test.writes);
  await saveRun(deps, record, { kind: production ? 'copy' : 'testSystem', name: registered.name }, writing);
  return probed;
};

const runProtocol = async (
  deps: SiteDeps,
  site: OpenSite,
  planned: readonly Planned[],
): Promise<Probed[]> => {
  const { record, registered } = site;
  const { items } = await deps.store.revalidations.list(scopeOf(record), {
    upgrade: record.upgrade,
    site: record.site,
  });
  const protocol = items[0]?.protocols.find(({ planHash }) => planHash === record.planHash);
  const keys = new Set(protocol?.affected.map(({ key }) => key));
  const probed = await runProbes(
    site,
    planned.filter(({ spec, test }) => !test.writes && (spec.risk === 'high' || keys.has(spec.key))),
  );
  await saveRun(deps, record, { kind: 'site', name: registered.name }, probed);
  return probed;
};

export const testRequirements = async (deps: SiteDeps, site: OpenSite): Promise<Observation[]> => {
  const since = Date.now();
  const planned = probesOf(site.plan, site.record).filter((one) => canRun(site, one));
  if (planned.length === 0 || site.record.rehearsed) return [];
  const probed = await (site.record.wave === 0 ? rehearse : runProtocol)(deps, site, planned);
  return probed.length === 0 ? [] : [observationOf(probed, since)];
};

export const testRepeater =
  (deps: SiteDeps): JobDeps['repeatTests'] =>
  async (record, ids) => {
    const { tenant, upgrade, site, planHash, attempt } = record;
    const stored = await deps.store.upgrades.plan(tenant, planHash);
    const all = stored ? probesOf(stored.plan, record) : [];
    const planned = all.filter(({ id, test }) => ids.includes(id) && !test.writes);
    const of = {
      tenant,
      upgrade,
      site,
      planHash,
      attempt,
      key: 'repeat',
      givenAt: Date.now(),
      timeoutMs: checkTimeoutMs,
    };
    const probed = await atSite(deps, of, (opened) => runProbes(opened, planned)).catch((error: unknown) => {
      Context.current().cancellationSignal.throwIfAborted();
      const seen: HealthResult = { id: site, verdict: 'inconclusive', ...asEvidence(errorText(error)) };
      return planned.map((one) => ({ ...one, seen, at: Date.now() }));
    });
    const { name = site } = (await deps.store.registers.get(scopeOf(record), 'sites', site)) ?? {};
    await saveRun(deps, record, { kind: 'site', name }, probed);
  };

import { isSurveyed } from '@perennial/domain/delivery/site-survey/plan';
import { type SiteTestRequest, siteTestMs, type TestItem } from '@perennial/domain/delivery/site-test/rules';
import { isScriptless, planAt } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import { scriptsIn } from '@perennial/domain/delivery/upgrade/plan/scripts';
import { systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { TestForPlan } from '../../../background.ts';
import { wantedChecks } from '../../../prevention/check-set/actions/propose.ts';
import { productOfSite } from '../../../prevention/product/queries/of-site.ts';
import { isUpgradedByHand, withDatabaseUrl } from '../../../prevention/product/rules/site.ts';
import { upgradePartsOf, wholeRecipeOf } from '../../../prevention/product/rules/upgrade.ts';
import { addressTrials, databaseTrials, targetTrials } from './connections.ts';
import { featureTrials } from './features.ts';
import { identityTrials } from './identity.ts';
import { platformTrial } from './platform.ts';
import { surveyTrial } from './survey.ts';
import { trySyntax } from './syntax.ts';
import { failed, runTrials, type TestDeps, type Tested, type Trial } from './trial.ts';
import { upgradeTrials } from './upgrade.ts';

const test = async (
  deps: TestDeps,
  { tenant, site: id }: SiteTestRequest,
  signal: AbortSignal,
  trialsOf: (tested: Tested) => Promise<Trial[]> | Trial[],
): Promise<TestItem[]> => {
  const scope = { tenant, actor: systemActor, requestId: `site-test/${id}` };
  const site = await deps.store.registers.get(scope, 'sites', id);
  if (!site) return [{ id: 'site', ...failed(msg('site.removed', { site: id })) }];
  return runTrials(await trialsOf({ ...deps, scope, site, signal }), signal);
};

const withDatabase = (tested: Tested): Tested => ({ ...tested, site: withDatabaseUrl(tested.site) });

/** Tries everything that is configured for a site. Changes nothing. */
export const testSite = (deps: TestDeps, request: SiteTestRequest): Promise<TestItem[]> =>
  test(deps, request, AbortSignal.timeout(siteTestMs), async (registered) => {
    const { store, scope, site } = registered;
    const file = (await productOfSite(store, scope, site))?.file;
    const tested = file ? withDatabase(registered) : registered;
    const parts = file && upgradePartsOf(file);
    const isByHand = isUpgradedByHand(file);
    const { checks } = await wantedChecks(store, scope, site);
    const facts = site.target?.kind === 'agent' ? undefined : site.target?.facts;
    const scripts = [
      ...scriptsIn(parts),
      ...checks.flatMap(({ id, probe }) =>
        probe.how === 'command' && !id.startsWith('product/') ? { path: id, text: probe.script } : [],
      ),
      ...(facts ? [{ path: '/target/facts', text: facts }] : []),
    ];
    return [
      ...targetTrials(tested, file?.commands !== undefined && !isByHand),
      ...databaseTrials(tested, parts?.data?.engine),
      ...identityTrials(tested),
      ...(file && parts?.data && !isByHand
        ? [surveyTrial(tested, { ...parts, product: file.product }, 'staff')]
        : []),
      ...addressTrials(tested),
      ...(scripts.length > 0 ? [{ id: 'syntax', run: () => trySyntax(scripts) }] : []),
      ...(file && parts ? upgradeTrials(tested, { ...parts, product: file.product }) : []),
      platformTrial(
        tested,
        file && { ...parts, recipe: wholeRecipeOf(file) },
        scripts.flatMap(({ path }) => (path.startsWith('/') ? [] : path)),
      ),
      ...(await featureTrials(tested)),
    ];
  });

/** Tries only what the plan needs at a site. */
export const testForPlan =
  (deps: TestDeps): TestForPlan =>
  (request, signedPlan, signal) =>
    test(deps, request, AbortSignal.any([signal, AbortSignal.timeout(siteTestMs)]), (registered) => {
      const plan = planAt(signedPlan, registered.site);
      const hasShell = !isScriptless(signedPlan);
      const { data, release } = plan;
      const tested = withDatabase(registered);
      return [
        ...targetTrials(tested, hasShell),
        ...(data?.engine && tested.site.target?.kind !== 'agent' ? databaseTrials(tested, data.engine) : []),
        ...identityTrials(tested),
        ...(hasShell && isSurveyed(plan)
          ? [surveyTrial(tested, { ...plan, product: release.product }, 'customer')]
          : []),
        ...upgradeTrials(tested, { ...plan, product: release.product }),
        platformTrial(tested, signedPlan),
      ];
    });

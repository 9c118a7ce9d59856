import type { Site } from '@perennial/domain/customers/register/schema';
import type { Release } from '@perennial/domain/delivery/release/rules';
import { agentSilentMs } from '@perennial/domain/delivery/site-test/rules';
import { isInSet } from '@perennial/domain/prevention/probe/check-set';
import type { Scope } from '@perennial/domain/scope/rules';
import { isConnected, mappingAt } from '../../../prevention/bi/rules/mapping.ts';
import type { MetricMapping } from '../../../prevention/bi/rules.ts';
import { checkSetsOf } from '../../../prevention/check-set/queries/of-site.ts';
import { planAt } from '../../../prevention/drill/queries/plan.ts';
import { engineOfSite } from '../../../prevention/product/actions/dialect.ts';
import type { Product } from '../../../prevention/product/records.ts';
import { isUpgradedByHand, productAt } from '../../../prevention/product/rules/site.ts';
import type { Store } from '../../../store.ts';
import type { Gap, Need, Service } from '../rules.ts';

/** What is read once for all sites. */
type SharedFacts = {
  store: Store;
  scope: Scope;
  now: number;
  products: readonly Product[];
  mappings: readonly MetricMapping[];
  releases: readonly Release[];
  stagingSites: readonly Site[];
  /** The contract in force has no health-check plan. */
  lacksHealthPlan: boolean;
};

const querying: Service[] = ['health-check', 'security-review', 'dashboards'];
const scripted: Service[] = ['drill', 'upgrade'];

/** By the first part of a check's id. An upgrade's commands are signed with its plan. */
const serviceOfCheck: Partial<Record<string, Service>> = {
  monitor: 'monitoring',
  health: 'health-check',
  capacity: 'health-check',
  drill: 'drill',
  security: 'security-review',
  bi: 'dashboards',
};

/** Whether the agent `id` is unknown at the site, revoked, or not polling. */
export const isSilent = async (
  { store, scope, now }: Pick<SharedFacts, 'store' | 'scope' | 'now'>,
  site: Site,
  id: string | undefined,
): Promise<boolean> => {
  if (id === undefined) return false;
  const { agent } = (await store.agents.find(scope.tenant, id)) ?? {};
  return (
    agent?.site !== site.id || agent.revokedAt !== undefined || now - (agent.seenAt ?? 0) > agentSilentMs
  );
};

const upgradeNeeds = ({ products, releases, stagingSites }: SharedFacts, site: Site): Need[] => {
  const { installed = [], maintenance, staging } = site;
  const file = productAt(products, site)?.file;
  const hasProduct = installed.length > 0;
  const canRehearse = stagingSites.some(
    (other) =>
      (other.target !== undefined || isUpgradedByHand(file)) &&
      other.installed?.some(({ product }) => installed.some((one) => one.product === product)),
  );
  const hasRelease = releases.some(({ product }) => installed.some((one) => one.product === product));
  const missing: [Need, boolean][] = [
    ['product', !hasProduct],
    ['commands', hasProduct && !file?.commands],
    ['window', !staging && !maintenance],
    ['staging', !staging && !canRehearse && !file?.scratch],
    ['release', !staging && hasProduct && !hasRelease],
  ];
  return missing.filter(([, isMissing]) => isMissing).map(([need]) => need);
};

/** A gap may have no services. */
export const siteGaps = async (facts: SharedFacts, site: Site): Promise<Gap[]> => {
  const { store, scope, products, mappings } = facts;
  const { id, target, checkAgent } = site;
  const [backup, security, monitors, { state, signed, content }, noChecks, noScripts] = await Promise.all([
    store.backupPolicies.get(scope, id),
    store.securityPolicies.get(scope, id),
    store.monitors.list(scope.tenant, [id]),
    checkSetsOf(store, scope, site),
    isSilent(facts, site, checkAgent),
    isSilent(facts, site, target?.kind === 'agent' ? target.id : undefined),
  ]);
  const unsigned = content.checks
    .filter((check) => !signed || !isInSet(signed.content, check))
    .flatMap((check) => serviceOfCheck[check.id.split('/')[0] ?? ''] ?? []);
  const when = (isMissing: boolean, ...waiting: Service[]): Service[] => (isMissing ? waiting : []);
  const gap = (need: Need, waiting: Service[]): Gap => ({
    need,
    site: id,
    // A staging site serves only to rehearse upgrades.
    services: waiting.filter((service) => !site.staging || service === 'upgrade'),
  });
  const drill = backup && (await planAt(store, scope, site, backup.settings));
  const drillLacks = drill && 'missing' in drill ? drill.missing : undefined;
  const lacksEngine = isConnected(site) && !(await engineOfSite(store, scope, site));
  return [
    gap('connection', [
      ...when(!isConnected(site), ...querying),
      ...when(drillLacks === 'noDatabase', 'drill'),
    ]),
    gap('engine', [...when(lacksEngine, 'security-review'), ...when(drillLacks === 'noEngine', 'drill')]),
    gap('target', [
      ...when(!target || drillLacks === 'noTarget', 'drill'),
      ...when(!target && !isUpgradedByHand(productAt(products, site)?.file), 'upgrade'),
    ]),
    gap('agent', [...when(noChecks, 'monitoring', ...querying), ...when(noScripts, ...scripted)]),
    ...upgradeNeeds(facts, site).map((need) => gap(need, ['upgrade'])),
    gap('monitor', when(!monitors.some(({ settings }) => settings.enabled), 'monitoring')),
    // An agent runs only signed checks, and the built-in ones enter the check set with the plan.
    gap('healthPlan', when(facts.lacksHealthPlan && checkAgent !== undefined, 'health-check')),
    gap('backupPolicy', when(!backup, 'drill')),
    gap('drillSettings', when(drillLacks === 'noSettings', 'drill')),
    gap('securityPolicy', when(!security, 'security-review')),
    gap('mapping', when(!mappingAt(mappings, site), 'dashboards')),
    gap(state === 'pending' ? 'checksPending' : 'checksUnsigned', unsigned),
  ];
};

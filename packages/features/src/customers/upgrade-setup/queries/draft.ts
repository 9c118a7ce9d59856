/** Chooses the sites of a drafted plan. */

import { type Release, releaseId } from '@perennial/domain/delivery/release/rules';
import { undecidedIn } from '@perennial/domain/delivery/site-survey/list';
import { checkUpgrade, chosenSites } from '@perennial/domain/delivery/upgrade/check/check';
import type { KnownSite, UpgradeFacts } from '@perennial/domain/delivery/upgrade/check/facts';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { SiteSelection } from '@perennial/domain/delivery/upgrade/plan/rules';
import { type ValidPlanFields, validPlanFields } from '@perennial/domain/delivery/upgrade/plan/valid-fields';
import type { Rehearsal } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { invalidField } from '@perennial/domain/errors';
import { readYaml } from '@perennial/domain/input/yaml/edit';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg, type Text } from '@perennial/messages/message';
import { clauses, labelled } from '@perennial/messages/plain';
import { type Locale, readerLocale } from '@perennial/messages/translate';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import { everyItem } from '@perennial/store/every-item';
import { productsOf } from '../../../prevention/product/queries/of-site.ts';
import { currentList } from '../../../prevention/product/queries/site-coverage.ts';
import { resolvePlan } from '../../../prevention/product/rules/resolve-plan.ts';
import type { Store } from '../../../store.ts';
import { draftPlan, type LastPlan, lastPlanFor } from '../rules/draft.ts';
import { rehearsalFor, stagingRemedy } from '../rules/rehearsal.ts';

const plansOf = async (store: Store, upgrades: readonly UpgradeRecord[]): Promise<LastPlan[]> => {
  const plans = upgrades.map(async ({ tenant, no, planHash }) => {
    const stored = await store.upgrades.plan(tenant, planHash);
    return stored ? [{ no, plan: stored.plan, written: readYaml(stored.text) }] : [];
  });
  return (await Promise.all(plans)).flat();
};

/** The sites that unfinished upgrades of the release still have to work on, each with that upgrade. */
const sitesUnderWay = async (
  store: Store,
  release: Release,
  upgrades: readonly UpgradeRecord[],
  facts: UpgradeFacts,
): Promise<[string, Text][]> => {
  const open = upgrades.filter(
    (one) => one.outcome === undefined && releaseId(one.release) === releaseId(release),
  );
  const lists = open.map(async ({ tenant, no, planHash }) => {
    const stored = await store.upgrades.plan(tenant, planHash);
    return chosenSites(stored?.plan ?? {}, facts).map(({ id }): [string, Text] => [
      id,
      msg('upgradeSetup.underWay', { no }),
    ]);
  });
  return (await Promise.all(lists)).flat();
};

/** The last plan's rings, customers and exceptions, without the names that no longer exist. */
const filtersOf = ({ customers, rings, except }: SiteSelection, { sites }: UpgradeFacts): SiteSelection => {
  const existing = (names: string[] | undefined, field: 'customer' | 'ring' | 'id'): string[] | undefined => {
    const kept = names?.filter((name) => sites.some((site) => site[field] === name));
    return kept?.length ? kept : undefined;
  };
  return {
    customers: existing(customers, 'customer'),
    rings: existing(rings, 'ring'),
    except: existing(except, 'id'),
  };
};

/** Asked before the plan exists, because covering a database changes the plan. */
const openDecisions = async (
  store: Store,
  scope: Scope,
  id: string,
  plan: ValidPlanFields,
): Promise<Text | undefined> => {
  const site =
    plan.data &&
    plan.recipe &&
    !isScriptless({ recipe: plan.recipe }) &&
    (await store.registers.get(scope, 'sites', id));
  const listed = site && (await currentList(store, scope, site, plan));
  const names = listed ? undecidedIn(listed.list).map(({ name }) => name) : [];
  return names.length > 0 ? msg('upgradeSetup.undecided', { names: names.slice(0, 10) }) : undefined;
};

/** The language of the sites' customers, or undefined if they differ. */
const sharedLocale = async (
  store: Store,
  scope: Scope,
  sites: readonly KnownSite[],
): Promise<Locale | undefined> => {
  const ids = new Set(sites.map(({ customer }) => customer));
  const customers = await store.registers.getMany(scope, 'customers', [...ids]);
  const locales = new Set(customers.values().map(readerLocale));
  return locales.size === 1 ? [...locales][0] : undefined;
};

type Request = { release: Release; sites: string[] | undefined; locale: Locale; now: number };
type Drafted = { text: string; basedOn: string | undefined; leftOut: Map<string, Text> };

/** Covers the requested sites, or else every production site that lacks the release. Those that cannot take it are left out. */
export const draftUpgrade = async (store: Store, scope: Scope, request: Request): Promise<Drafted> => {
  const { release, locale, now } = request;
  const [facts, products, allUpgrades] = await Promise.all([
    upgradeFacts(store, scope, { release }, { now }),
    productsOf(store, scope),
    everyItem<UpgradeRecord>((page) => store.upgrades.list(scope, page)),
  ]);
  const unknown = request.sites?.find((id) => !facts.sites.some((site) => site.id === id));
  if (unknown !== undefined) throw invalidField('/sites', 'unknown', msg('site.notFound', { site: unknown }));
  const files = products.filter(({ id }) => id === release.product).map(({ file }) => file);
  const upgrades = allUpgrades.filter((one) => one.release.product === release.product);
  const plans = await plansOf(store, upgrades);

  const wanted = chosenSites({ release, select: { sites: request.sites } }, facts);
  if (wanted.length === 0)
    throw invalidField('', 'nobody', msg('upgradeSetup.allUpgraded', { id: releaseId(release) }));
  const last = lastPlanFor(
    wanted,
    plans,
    facts,
    files.some(({ commands }) => commands),
  );
  const filters = request.sites || !last ? {} : filtersOf(last.plan.select, facts);
  const filtered = new Set(
    chosenSites({ release, select: { ...filters, sites: request.sites } }, facts).map(({ id }) => id),
  );
  const underWay = new Map(await sitesUnderWay(store, release, upgrades, facts));
  const canCopy = files.some(({ scratch }) => scratch);
  const rehearsalOf = (sites: readonly KnownSite[]): Rehearsal =>
    rehearsalFor(release, sites, facts, last?.plan.rehearsal, canCopy);
  const draftFor = (sites: readonly KnownSite[], noticeLocale: Locale = locale): string =>
    draftPlan({ release, sites, filters, rehearsal: rehearsalOf(sites), last, locale, noticeLocale });

  // The plan check decides which sites can take the release.
  const plan = validPlanFields(resolvePlan(readYaml(draftFor(wanted)), files));
  const findings = checkUpgrade(plan, facts);
  const leftOut = new Map<string, Text>();
  for (const [i, { id }] of wanted.entries()) {
    const why = filtered.has(id)
      ? (underWay.get(id) ??
        findings.find(({ level, path }) => level === 'error' && path === `/select/sites/${i}`) ??
        (await openDecisions(store, scope, id, plan)))
      : msg('upgradeSetup.excludedBefore', { no: last?.no ?? '' });
    if (why) leftOut.set(id, why);
  }
  const sites = wanted.filter(({ id }) => !leftOut.has(id));
  if (sites.length === 0) {
    const reasons = clauses([...leftOut].slice(0, 5).map(([id, why]) => labelled(id, why)));
    throw invalidField('', 'nobody', msg('upgradeSetup.noSites', { reasons }));
  }
  const { site: rehearsed } = rehearsalOf(sites);
  const staging = facts.sites.find((site) => site.staging && site.id === rehearsed);
  const rehearsedThere = upgrades.filter(
    ({ terms }) => terms.rehearsal === rehearsed && !terms.rehearsalGate,
  );
  const remedy = staging && stagingRemedy(release, staging, rehearsedThere);
  if (remedy) throw invalidField('', 'rehearsal', remedy);
  return { text: draftFor(sites, await sharedLocale(store, scope, sites)), basedOn: last?.no, leftOut };
};

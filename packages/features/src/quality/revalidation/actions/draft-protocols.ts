/** Drafts each site's protocol, after the rehearsal and before the plan is signed. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { isSameVersion } from '@perennial/domain/delivery/release/versions';
import { droppedUnread } from '@perennial/domain/delivery/upgrade/data/deletions';
import { changesBetween, databasesIn } from '@perennial/domain/delivery/upgrade/data/reading';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { registeredName } from '@perennial/store/customers/register/name';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { intendedUse } from '../../requirement/queries/intended-use.ts';
import { vendorResults } from '../../requirement/queries/vendor-results.ts';
import { affectedBy, changedModules, releasesBetween, withoutPrivateTables } from '../rules/impact.ts';
import { specsFor } from '../rules/tests.ts';
import type { Place, Protocol } from '../rules.ts';

type Planned = { no: string; plan: UpgradePlan; planHash: string; owner: string; now: number };

type Rehearsed = Pick<SiteUpgrade, 'customer' | 'from'> & {
  place: Place;
  tables?: string[];
  isComplete?: boolean;
};

const rehearsalOf = async (
  store: Store,
  scope: Scope,
  { no, plan }: Planned,
): Promise<Rehearsed | undefined> => {
  const { rehearsal } = plan;
  const run = !rehearsal.waived && (await store.siteUpgrades.get(scope, no, rehearsalId(rehearsal)));
  if (!run) return undefined;
  const { name = rehearsal.site } = (await store.registers.get(scope, 'sites', rehearsal.site)) ?? {};
  const place: Place = { kind: rehearsal.scratch ? 'copy' : 'testSystem', name };
  const known = { customer: run.customer, from: run.from, place };
  const before = await store.siteUpgrades.readings.get(run, 'before');
  const after = await store.siteUpgrades.readings.get(run, 'after');
  if (!before?.tables || !after?.tables) return known;
  const { databases, failures } = changesBetween(before, after);
  const names = databases.flatMap((one) => [...one.tables.map((table) => table.name), ...droppedUnread(one)]);
  const isRead = [...databasesIn(after).values()].every(({ unreadable }) => unreadable.length === 0);
  return { ...known, tables: [...new Set(names)].sort(), isComplete: isRead && failures.length === 0 };
};

const saveProtocol = async (
  store: Store,
  scope: Scope,
  of: Planned,
  site: Site,
  protocol: Protocol,
): Promise<void> => {
  const { id, customer } = site;
  const { product, version } = of.plan.release;
  const [known] = (await store.revalidations.list(scope, { upgrade: of.no, site: id })).items;
  if (known) {
    await store.revalidations.update(scope, known.no, (old) => {
      const protocols = [...old.protocols.filter(({ planHash }) => planHash !== of.planHash), protocol];
      if (canonicalText(protocols) === canonicalText(old.protocols)) return undefined;
      const state = old.state === 'cancelled' ? 'planned' : old.state;
      return { record: { ...old, protocols, state }, action: 'protocol-drafted' };
    });
    return;
  }
  await store.revalidations.create(scope, {
    customer,
    customerName: await registeredName(store, scope, 'customers', customer),
    site: id,
    siteName: site.name,
    timeZone: site.timeZone ?? defaultTimeZone,
    upgrade: of.no,
    product,
    version,
    owner: of.owner,
    state: 'planned',
    protocols: [protocol],
    outcomes: [],
    editions: [],
    openedAt: of.now,
  });
};

const failedAtVendor = async (
  store: Store,
  scope: Scope,
  { release, requirements = [] }: UpgradePlan,
): Promise<number> => {
  const results = await vendorResults(store, scope, release, requirements);
  const latest = new Map(results.map((one) => [`${one.requirement}/${one.test}`, one]));
  return new Set(
    [...latest.values()].flatMap(({ verdict, requirement }) => (verdict === 'failed' ? requirement : [])),
  ).size;
};

/** The counts are of distinct requirements over all sites. */
export type DraftedProtocols = {
  hash: string;
  sites: number;
  tested: number;
  high: number;
  untested: number;
  failed: number;
};

/** Returns undefined if no site has requirements. Safe to repeat. */
export const draftProtocols = async (
  store: Store,
  scope: Scope,
  of: Planned,
): Promise<DraftedProtocols | undefined> => {
  const { no, plan, planHash } = of;
  if (!plan.requirements) return undefined;
  const { product, version: to } = plan.release;
  const runs = await everyItem((page) => store.siteUpgrades.list(scope, no, page));
  const sites = await store.registers.getMany(
    scope,
    'sites',
    runs.map(({ site }) => site),
  );
  const allInterfaces = await everyItem((page) => store.registers.list(scope, 'interfaces', page));
  const modules = await everyItem((page) => store.registers.list(scope, 'modules', page));
  const registeredModules = modules.map(({ id }) => id);
  const releases = await store.releases.list(scope, { product });
  const rehearsed = await rehearsalOf(store, scope, of);
  const hashes: string[] = [];
  const [tested, untested] = [new Set<RequirementSpec>(), new Set<RequirementSpec>()];
  // A site that has ended may be retried under this plan.
  for (const { site: id, wave, outcome, customer, from } of runs) {
    const [site, specs] = [sites.get(id), specsFor(plan, customer)];
    if (wave === 0 || outcome === 'done' || !site || site.staging || specs.length === 0) continue;
    const { tables, isComplete = false } = rehearsed ?? {};
    const isForeign = rehearsed !== undefined && rehearsed.customer !== customer;
    const change = {
      modules: changedModules(releasesBetween(releases, from, to)),
      customizations: (site.customizations ?? [])
        .filter((one) => one.product === product)
        .map((one) => ({ id: one.id, name: one.name })),
      interfaces: allInterfaces
        .filter((one) => one.site === id)
        .map((one) => ({ id: one.id, name: one.name, kind: one.kind })),
    };
    const knowsAllTables = isComplete && isSameVersion(rehearsed?.from ?? '', from);
    const protocol: Protocol = {
      ...change,
      planHash,
      from,
      to,
      intendedUse: await intendedUse(store, scope, product, customer),
      rehearsal: isForeign ? { kind: 'elsewhere' } : rehearsed?.place,
      tables: tables && (isForeign ? withoutPrivateTables(tables, specs) : { names: tables, withheld: 0 }),
      affected: affectedBy(specs, { ...change, tables: tables ?? [], knowsAllTables, registeredModules }),
    };
    await saveProtocol(store, scope, of, site, protocol);
    hashes.push(textHash(canonicalText({ site: id, ...protocol })));
    const keys = new Set(protocol.affected.map(({ key }) => key));
    for (const spec of specs) (keys.has(spec.key) ? tested : untested).add(spec);
  }
  if (hashes.length === 0) return undefined;
  return {
    hash: textHash(hashes.join()),
    sites: hashes.length,
    tested: tested.size,
    high: [...tested].filter(({ risk }) => risk === 'high').length,
    untested: untested.size,
    failed: await failedAtVendor(store, scope, plan),
  };
};

/** Whether a signed pack still describes its site. */
import type { Site } from '@perennial/domain/customers/register/schema';
import { isSameVersion } from '@perennial/domain/delivery/release/versions';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { installedAt, type PackRun } from '../rules/pack.ts';
import { type Edition, isPassing, lastSigned, type Revalidation } from '../rules.ts';
import { currentPack, scopeOf, submittedPack } from './pack.ts';

/** An attempt that was rolled back before users returned has not changed the version. */
const hasChangedVersion = ({ outcome, begun, rollback }: SiteUpgrade): boolean =>
  outcome === 'done' || outcome === 'failed' || begun.length > 0 || rollback?.fromService === true;

/** When the site got this upgrade's version, if it has had it ever since. */
export const installedSince = async (store: Store, record: Revalidation): Promise<number | undefined> => {
  const all = await store.siteUpgrades.atSite(record.tenant, record.site);
  const own = all.find(({ upgrade }) => upgrade === record.upgrade);
  const since = own && installedAt(own);
  if (own?.outcome !== 'done' || since === undefined) return undefined;
  const site = await store.registers.get(scopeOf(record), 'sites', record.site);
  const isRegistered = site?.installed?.some(
    ({ product, version }) => product === record.product && isSameVersion(version, own.to),
  );
  const isReplaced = all.some(
    (one) => isSameVersion(one.from, own.to) && (installedAt(one) ?? 0) > since && hasChangedVersion(one),
  );
  return isRegistered && !isReplaced ? since : undefined;
};

const editionInForce = async (store: Store, record: Revalidation): Promise<Edition | undefined> => {
  const edition = lastSigned(record);
  return edition && edition.installedAt === (await installedSince(store, record)) ? edition : undefined;
};

export const isValidated = async (store: Store, record: Revalidation): Promise<boolean> => {
  const edition = await editionInForce(store, record);
  return isPassing(edition?.conclusion) && !edition?.isRefuted;
};

export const hasConnection = async (store: Store, record: Revalidation): Promise<boolean> => {
  const site = await store.registers.get(scopeOf(record), 'sites', record.site);
  return (site?.target ?? site?.url ?? site?.connection ?? site?.readOnlyConnection) !== undefined;
};

export type RequirementStatus = { pack: string; version: string; passed: string[]; failed: string[] };

/** The keys of requirements, by the signed pack of the site's current version. */
export const requirementStatusAt = async (
  store: Store,
  scope: Scope,
  site: Site,
  product: string,
): Promise<RequirementStatus | undefined> => {
  for (const record of (await store.revalidations.list(scope, { site: site.id })).items) {
    const edition = record.product === product && (await editionInForce(store, record));
    if (!edition) continue;
    const signed = await submittedPack(store, record, edition);
    const { pack } = record.state === 'signed' ? signed : await currentPack(store, record);
    const hasFailedSince = ({ verdict, at }: PackRun): boolean =>
      verdict === 'failed' && at > (edition.signed?.at ?? 0);
    const failed = [...pack.requirements, ...signed.pack.requirements]
      .filter(
        ({ result, tests }) => result === 'failed' || tests.some(({ runs }) => runs.some(hasFailedSince)),
      )
      .map(({ key }) => key);
    const passed = signed.pack.requirements
      .filter(({ key, result }) => result === 'passed' && !failed.includes(key))
      .map(({ key }) => key);
    return { pack: record.no, version: edition.version, passed, failed: [...new Set(failed)] };
  }
  return undefined;
};

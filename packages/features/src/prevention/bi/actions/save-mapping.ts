import type { Site } from '@perennial/domain/customers/register/schema';
import { invalid, invalidField } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { isFromProduct } from '../../product/rules/defaults.ts';
import { appliesTo, isConnected } from '../rules/mapping.ts';
import type { MappingFile, MetricMapping, Trial } from '../rules.ts';
import { findSite, mappingsOf, type QueryDeps } from './query.ts';
import { tryMapping } from './try-mapping.ts';

export const allSites = (store: Store, scope: Scope): Promise<Site[]> =>
  everyItem((page) => store.registers.list(scope, 'sites', page));

type Draft = { id: string; file: MappingFile };

/** The named site, or one that the worker reaches directly: an agent runs a mapping only after it is signed. */
export const trialSite = async (
  store: Store,
  scope: Scope,
  { id, file }: Draft,
  named?: string,
): Promise<Site | undefined> => {
  if (named === undefined) {
    const sites = (await allSites(store, scope)).filter((site) => appliesTo(file, site) && isConnected(site));
    const direct = sites.filter(({ checkAgent }) => checkAgent === undefined);
    return direct.find(({ staging }) => staging) ?? direct[0];
  }
  const site = await findSite(store, scope, named);
  if (!appliesTo(file, site))
    throw invalidField('/site', 'notApplicable', msg('bi.trialSite', { id, site: named }));
  return site;
};

/** @throws DomainError `request.invalid` with the fault of each query. */
export const passTrial = async (
  deps: QueryDeps,
  scope: Scope,
  file: MappingFile,
  site: Site,
): Promise<Trial> => {
  const { trial, faults } = await tryMapping(deps, scope.tenant, file, site);
  if (faults.length > 0) throw invalid(faults);
  return trial;
};

const checkSites = async (store: Store, scope: Scope, { id, file }: Draft): Promise<void> => {
  const [sites, mappings] = await Promise.all([allSites(store, scope), mappingsOf(store, scope)]);
  const unknown = file.sites?.find((named) => !sites.some((site) => site.id === named));
  if (unknown !== undefined) throw invalidField('/sites', 'unknown', msg('site.notFound', { site: unknown }));
  const { product } = file;
  if (!file.sites && !sites.some(({ installed }) => installed?.some((one) => one.product === product)))
    throw invalidField('/product', 'unknown', msg('bi.unknownProduct', { product }));
  const rivals = mappings.filter(
    (one) =>
      one.id !== id &&
      !isFromProduct(one.id) &&
      one.retiredAt === undefined &&
      !one.file.sites === !file.sites,
  );
  for (const site of sites.filter((one) => appliesTo(file, one))) {
    const other = rivals.find((one) => appliesTo(one.file, site));
    if (other)
      throw invalidField('/product', 'overlap', msg('bi.overlap', { other: other.id, site: site.id }));
  }
};

type Options = { site?: string | undefined; dryRun?: boolean | undefined; reason?: string | undefined };

/** Tries the mapping, and stores it as the next version unless it is unchanged. */
export const saveMapping = async (
  deps: QueryDeps,
  scope: Scope,
  draft: Draft,
  { site: named, dryRun, reason }: Options,
): Promise<MetricMapping> => {
  const { store, now } = deps;
  const { id, file } = draft;
  await checkSites(store, scope, draft);
  const site = await trialSite(store, scope, draft, named);
  const trial = site && (await passTrial(deps, scope, file, site));
  const hash = textHash(canonicalText(file));
  const saved = { id, file, hash, trial, savedAt: now(), savedBy: scope.actor.id };
  const next = (old: MetricMapping): MetricMapping =>
    old.hash === hash && old.retiredAt === undefined
      ? { ...old, trial: trial ?? old.trial }
      : { ...old, ...saved, version: old.version + 1, retiredAt: undefined };
  const first = { ...saved, version: 1, openedAt: now() };
  if (dryRun) {
    const old = await store.metricMappings.get(scope, id);
    return old ? next(old) : { ...first, tenant: scope.tenant, rev: 0 };
  }
  const known = await store.metricMappings.create(scope, first, 'saved');
  if (next(known).version === known.version)
    return (
      (trial && known.savedAt !== saved.savedAt && (await noteTrial(store, scope, known, trial))) || known
    );
  const why = requireReason(reason, msg('reason.recordExists', { register: 'metric-mappings', id }));
  // The version that is replaced goes into the history first, so that a crash in between loses none.
  const { version, savedBy, savedAt: openedAt } = known;
  await store.metricMappingVersions.create(
    scope,
    { id: `${id}@${version}`, mapping: id, version, hash: known.hash, file: known.file, savedBy, openedAt },
    'replaced',
  );
  const updated = await store.metricMappings.update(scope, id, (old) => {
    if (old.version !== version) throw invalidField('', 'changed', msg('bi.changed', { no: id }));
    return {
      record: next(old),
      action: 'saved',
      reason: why,
      changes: [{ path: '/hash', old: old.hash, new: hash }],
    };
  });
  return updated ?? known;
};

export const noteTrial = (
  store: Store,
  scope: Scope,
  { id, hash }: MetricMapping,
  trial: Trial,
): Promise<MetricMapping | undefined> =>
  store.metricMappings.update(scope, id, (old) =>
    old.hash === hash ? { record: { ...old, trial }, action: 'tried' } : undefined,
  );

/** Applies one site's retention. Safe to repeat. */
import { isDeepStrictEqual } from 'node:util';
import { OrderRefused } from '@perennial/connectors/upgrade/errors';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { errorText } from '@perennial/messages/coded-error';
import { msg, type Text } from '@perennial/messages/message';
import type { LoopDeps } from '../../../background.ts';
import { inventoryOf } from '../queries/inventory.ts';
import { isSame, type RetainedItem } from '../rules.ts';
import { consentDraft } from '../summary.ts';
import { openRemover } from './remover.ts';

type Run = { deps: LoopDeps; scope: Scope; site: Site };

const requestConsent = async (
  { deps, scope, site }: Run,
  items: RetainedItem[],
  version: number,
): Promise<void> => {
  const copies = items.flatMap(({ state, ...copy }) => (state === 'needsConsent' ? copy : []));
  if (copies.length === 0 || !site.retention) return;
  const { days } = site.retention;
  const draft = consentDraft(site, { tenant: scope.tenant, copies, days, version, openedAt: deps.now() });
  const outcome = await requestSignature(deps, scope, draft, { idempotency: 'hash' });
  // These copies wait until the earlier request is decided.
  if (!('record' in outcome) || outcome.record.record.hash !== draft.record.hash) return;
  const request = { approval: outcome.record.no, copies, days };
  await deps.store.siteRetentions.update(scope, site.id, (old) =>
    old.requests.length < version
      ? { record: { ...old, requests: [...old.requests, request] }, action: 'signature-requested' }
      : undefined,
  );
};

const noteStart = ({ deps, scope, site }: Run, { state: _, ...item }: RetainedItem) =>
  deps.store.siteRetentions.update(scope, site.id, (old) =>
    old.removals.some((one) => isSame(one, item))
      ? undefined
      : {
          record: { ...old, removals: [...old.removals, { ...item, startedAt: deps.now() }] },
          action: 'removal-started',
          changes: [{ path: '/removals', old: null, new: item.location }],
        },
  );

const noteRemoved = ({ deps, scope, site }: Run, item: RetainedItem) =>
  deps.store.siteRetentions.update(scope, site.id, (old) => ({
    record: {
      ...old,
      removals: old.removals.map((one) => (isSame(one, item) ? { ...one, removedAt: deps.now() } : one)),
    },
    action: 'removed',
    changes: [{ path: `/${item.upgrade}/${item.kind}`, old: item.location, new: null }],
  }));

/** A rollback, a legal hold or another setting may have come since the run began. */
const isStillDue = async ({ deps, scope, site: { id } }: Run, item: RetainedItem): Promise<boolean> => {
  const site = await deps.store.registers.get(scope, 'sites', id);
  const items = site ? await inventoryOf(deps, scope, site) : [];
  return items.some((one) => one.state === 'due' && isSame(one, item));
};

/** Returns what the site refused. */
const removeAll = async (run: Run, due: RetainedItem[]): Promise<Text[]> => {
  if (due.length === 0) return [];
  const remover = await openRemover(run.deps, run.scope.tenant, run.site);
  const refusals: Text[] = [];
  try {
    for (const item of due) {
      try {
        await remover.check(item);
        if (!(await isStillDue(run, item))) continue;
        // Recorded first, so that the rollback is refused even if the worker dies during the removal.
        await noteStart(run, item);
        await remover.remove(item);
        await noteRemoved(run, item);
      } catch (error) {
        if (!(error instanceof OrderRefused)) throw error;
        refusals.push(msg('list.labelled', { name: item.location, cause: errorText(error) }));
      }
    }
    return refusals;
  } finally {
    await remover.close();
  }
};

/** A failure is stored for the staff to see, and the next run tries again. */
export const applyRetention = async (deps: LoopDeps, scope: Scope, site: Site): Promise<void> => {
  const { store, logger, now } = deps;
  const run = { deps, scope, site };
  const empty = { id: site.id, openedAt: now(), removals: [], requests: [], problems: [] };
  const { requests } = await store.siteRetentions.create(scope, empty);
  let problems: Text[];
  try {
    const items = await inventoryOf(deps, scope, site);
    problems = await removeAll(
      run,
      items.filter(({ state }) => state === 'due'),
    );
    await requestConsent(run, items, requests.length + 1);
  } catch (error) {
    problems = [errorText(error)];
  }
  if (problems.length > 0)
    logger.warn(
      { tenant: scope.tenant, site: site.id, problems },
      'failed to remove expired copies; will retry',
    );
  await store.siteRetentions.update(scope, site.id, (old) =>
    isDeepStrictEqual(old.problems, problems)
      ? undefined
      : { record: { ...old, problems }, action: 'checked' },
  );
};

/** Saves monitors after checking what they refer to and trying their probes. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type {
  MonitorResult,
  MonitorSettings,
  MonitorTemplate,
} from '@perennial/domain/prevention/availability/rules';
import { needsSignature } from '@perennial/domain/prevention/probe/check-set';
import type { CheckRequest, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { placeOf } from '../../../desk/ticket/actions/gather-context.ts';
import type { Store } from '../../../store.ts';
import type { MonitorEdit, Saved } from '../queries/settings.ts';
import { judge } from '../rules/judge.ts';
import { checkIdOf, hoursOf } from './results.ts';

type SaveDeps = { store: Store; tryCheck?: (request: CheckRequest) => Promise<ProbeResult> };

/** `needsSignature`: it runs, and can be tried, only once the customer has signed the site's check set. */
export type SavedMonitor = Saved & { trial?: MonitorResult; needsSignature?: true };

const checkReferences = async (
  store: Store,
  scope: Scope,
  site: Site,
  { module, interface: watched }: MonitorSettings,
): Promise<void> => {
  if (module !== undefined) await placeOf(store, scope, { site: site.id, module });
  if (!watched) return;
  const { id, calendar } = watched;
  if ((await store.registers.get(scope, 'interfaces', id))?.site !== site.id)
    throw invalidField('/interface/id', 'unknown', msg('monitor.unknownInterface', { id, site: site.id }));
  if (calendar !== undefined && !(await store.calendars.get(scope, calendar)))
    throw invalidField('/interface/calendar', 'unknown', msg('monitor.unknownCalendar', { calendar }));
};

/** A failed trial is a fact about the site and does not prevent saving. One that says nothing does. */
const tryMonitor = async (
  { store, tryCheck }: SaveDeps,
  { tenant }: Scope,
  site: Site,
  id: string,
  settings: MonitorSettings,
) => {
  const { probe, enabled } = settings;
  if (probe.how === 'heartbeat' || !enabled) return {};
  if (needsSignature(site, { probe })) return { needsSignature: true as const };
  if (!tryCheck) return {};
  const found = await tryCheck({ tenant, site: site.id, check: { id: checkIdOf(id), probe } });
  const trial = judge({ settings }, found, await hoursOf(store, { tenant, settings }));
  if (trial.verdict === 'unknown')
    throw invalidField('/probe', 'refused', msg('monitor.refused', { id, evidence: trial.evidence }));
  return { trial };
};

export const saveMonitors = async (
  deps: SaveDeps,
  scope: Scope,
  site: Site,
  edit: MonitorEdit,
): Promise<SavedMonitor[]> => {
  const { store } = deps;
  const stored = await store.monitors.list(scope.tenant, [site.id]);
  const changed = (edit.put ?? []).filter(
    ({ id, settings }) =>
      canonicalText(settings) !== canonicalText(stored.find((one) => one.id === id)?.settings ?? {}),
  );
  for (const { settings } of changed) await checkReferences(store, scope, site, settings);
  const trials = await Promise.all(
    changed.map(({ id, settings }) => tryMonitor(deps, scope, site, id, settings)),
  );
  const saved = await store.monitors.save(scope, site, edit);
  return saved.map((one) => ({ ...one, ...trials[changed.findIndex(({ id }) => id === one.id)] }));
};

/** Adds, updates and removes the site's monitors of this template. One that was edited by hand is left alone. */
export const applyTemplate = async (
  deps: SaveDeps,
  scope: Scope,
  site: Site,
  template: MonitorTemplate,
  reason: string | undefined,
): Promise<SavedMonitor[]> => {
  const stored = await deps.store.monitors.list(scope.tenant, [site.id]);
  const isOwn = (id: string): boolean => stored.every((one) => one.id !== id || one.template === template.id);
  const saved = await saveMonitors(deps, scope, site, {
    put: template.monitors
      .filter(({ id }) => isOwn(id))
      .map(({ id, ...settings }) => ({ id, settings, template: template.id })),
    remove: stored
      .map(({ id }) => id)
      .filter((id) => isOwn(id) && !template.monitors.some((one) => one.id === id)),
    reason: reason ?? `Template ${template.id} applied`,
  });
  return [
    ...saved,
    ...template.monitors
      .filter(({ id }) => !isOwn(id))
      .map(({ id }) => ({ id, change: 'unchanged' as const })),
  ];
};

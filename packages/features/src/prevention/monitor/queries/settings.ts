/** Saving and removing monitors and templates. These are audited; results are not. */
import { randomBytes } from 'node:crypto';
import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import {
  type Monitor,
  type MonitorSettings,
  type MonitorTemplate,
  monitorLimits,
} from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '@perennial/store/core/context';
import { sha256 } from '@perennial/store/core/hash';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';
import type { MonitorRow } from '@perennial/store/prevention/availability/row';
import { ancestorsOf } from '../rules/dependencies.ts';
import { monitorKey } from '../rules/schedule.ts';
import { askReview } from './reviews.ts';

export type MonitorEdit = {
  put?: readonly { id: string; settings: MonitorSettings; template?: string }[];
  remove?: readonly string[];
  /** Heartbeat monitors that get a new token. */
  rotate?: readonly string[];
  reason: string | undefined;
};

/** `token`: a heartbeat's new secret. Only its hash is stored. */
export type Saved = { id: string; change: 'created' | 'updated' | 'unchanged' | 'removed'; token?: string };

const json = (value: unknown): JsonValue => JSON.parse(JSON.stringify(value ?? null));

const changesOf = (old: object = {}, next: object = {}) => {
  const [before, after] = [new Map(Object.entries(old)), new Map(Object.entries(next))];
  return [...new Set([...before.keys(), ...after.keys()])]
    .map((key) => ({ path: `/${key}`, old: json(before.get(key)), new: json(after.get(key)) }))
    .filter((change) => canonicalText(change.old) !== canonicalText(change.new));
};

const checkDependencies = (monitors: readonly Pick<Monitor, 'id' | 'settings'>[]): void => {
  if (monitors.length > monitorLimits.perSite)
    throw invalidField('', 'tooMany', msg('monitor.tooMany', { max: monitorLimits.perSite }));
  for (const monitor of monitors) {
    const { id, settings } = monitor;
    const missing = settings.dependsOn.find((parent) => !monitors.some((one) => one.id === parent));
    if (missing)
      throw invalidField('/dependsOn', 'unknown', msg('monitor.unknownDependency', { id, missing }));
    if (ancestorsOf(monitors, monitor).includes(monitor))
      throw invalidField('/dependsOn', 'cycle', msg('monitor.cycle', { id }));
  }
};

const countedAfter = (counted: Monitor['counted'], counts: boolean, at: number): Monitor['counted'] => {
  const last = counted.at(-1);
  if (last && last.to === undefined) return counts ? counted : counted.with(-1, { ...last, to: at });
  return counts ? [...counted, { from: at }] : counted;
};

export const monitorSettings = ({ rows, transact, now }: StoreContext) => ({
  /** All or nothing. Changing or removing a monitor needs a reason. */
  save: (
    scope: Scope,
    { id: site, customer }: Pick<Site, 'id' | 'customer'>,
    { put = [], remove = [], rotate = [], reason }: MonitorEdit,
  ): Promise<Saved[]> =>
    transact(async (session) => {
      const [{ tenant }, at] = [scope, now()];
      const stored = await rows.monitors.find({ tenant, site }, { session }).toArray();
      const live = stored.filter(({ removed }) => !removed);
      checkDependencies([
        ...live.filter(({ id }) => !remove.includes(id) && !put.some((one) => one.id === id)),
        ...put,
      ]);
      const saved: Saved[] = [];
      const entries = [];
      for (const { id, settings, template } of [
        ...put,
        ...live.filter(({ id }) => remove.includes(id) || rotate.includes(id)),
      ]) {
        const [old, isRemoved] = [stored.find((one) => one.id === id), remove.includes(id)];
        const before = old?.removed ? undefined : old;
        const changes = changesOf(
          before && { ...before.settings, template: before.template },
          isRemoved ? {} : { ...settings, template },
        );
        const isHeartbeat = settings.probe.how === 'heartbeat' && !isRemoved;
        const token =
          isHeartbeat && (!before?.tokenHash || rotate.includes(id))
            ? randomBytes(24).toString('base64url')
            : undefined;
        if (changes.length === 0 && !token) {
          saved.push({ id, change: 'unchanged' });
          continue;
        }
        if (before && changes.length > 0) requireReason(reason, msg('monitor.reasonNeeded', { id }));
        const [runs, tokenHash] = [
          settings.enabled && !isRemoved,
          token ? sha256(token) : isHeartbeat && before?.tokenHash,
        ];
        // A paused monitor keeps counting, so that the pause shows as unknown time.
        const isPaused = !isRemoved && (before?.counted.some(({ to }) => to === undefined) ?? false);
        const row: MonitorRow = {
          _id: monitorKey({ tenant, site, id }),
          tenant,
          site,
          id,
          settings,
          savedAt: at,
          rev: (old?.rev ?? 0) + 1,
          counted: countedAfter(old?.counted ?? [], (runs || isPaused) && settings.availability, at),
          ...(old?.tracker && { tracker: old.tracker }),
          ...(before?.last && { last: before.last }),
          ...(before?.lastFailure && { lastFailure: before.lastFailure }),
          ...(before?.beat && { beat: before.beat }),
          ...(before?.usualPath &&
            !changes.some(({ path }) => path === '/probe') && { usualPath: before.usualPath }),
          ...(template && { template }),
          ...(tokenHash && { tokenHash }),
          ...(runs && { dueAt: at }),
          ...(isRemoved && { removed: true }),
        };
        await rows.monitors.replaceOne({ _id: row._id }, row, { session, upsert: true });
        const change = isRemoved ? 'removed' : before ? 'updated' : 'created';
        const action = changes.length === 0 ? 'monitor.token-rotated' : `monitor.${change}`;
        entries.push(
          entryOf(scope, {
            type: 'monitor',
            id: `${site}/${id}`,
            customer,
            action,
            at,
            rev: row.rev,
            record: json(settings),
            changes,
            reason,
          }),
        );
        saved.push({ id, change, ...(token && { token }) });
      }
      if (entries.length === 0) return saved;
      // Also makes two edits of one site conflict, so that each sees the other's dependencies.
      await rows.monitoredSites.bulkWrite([askReview({ tenant, site }, at, at)], { session });
      await appendAudit(rows, session, entries);
      return saved;
    }),
  templates: async ({ tenant }: Scope): Promise<MonitorTemplate[]> =>
    (await rows.monitorTemplates.find({ tenant }).sort({ _id: 1 }).toArray()).map(({ template }) => template),
  /** Without a template, removes the one with this id; the monitors made from it stay. */
  putTemplate: (
    scope: Scope,
    id: string,
    template: MonitorTemplate | undefined,
    reason: string | undefined,
  ): Promise<void> =>
    transact(async (session) => {
      checkDependencies(template?.monitors.map((settings) => ({ id: settings.id, settings })) ?? []);
      const [{ tenant }, _id] = [scope, `${scope.tenant}/${id}`];
      const old = await rows.monitorTemplates.findOne({ _id }, { session });
      const changes = changesOf(old?.template, template);
      if (changes.length === 0) return;
      if (old) requireReason(reason, msg('monitor.reasonNeeded', { id }));
      const rev = (old?.rev ?? 0) + 1;
      if (template)
        await rows.monitorTemplates.replaceOne({ _id }, { tenant, rev, template }, { session, upsert: true });
      else await rows.monitorTemplates.deleteOne({ _id }, { session });
      const action = `monitor-template.${template ? (old ? 'updated' : 'created') : 'removed'}`;
      await appendAudit(rows, session, [
        entryOf(scope, {
          type: 'monitor-template',
          id,
          action,
          at: now(),
          rev,
          record: json(template),
          changes,
          reason,
        }),
      ]);
    }),
});

import { plannedSite } from '@perennial/domain/delivery/upgrade/site/planned';
import {
  isRehearsal,
  type SiteEventKind,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { flowEntries } from '../../platform/flow/entries.ts';
import type { SitePlan } from './port.ts';
import { refOf, rowOf, siteKey } from './row.ts';

/** Rows per transaction. */
const batchSize = 100;

const actor = { id: systemActor.id, kind: systemActor.kind } as const;

type Planned = { tenant: string; upgrade: string; planHash: string; at: number };

type Change = { record: SiteUpgrade; event: FlowEvent<SiteEventKind> };

/** Appends one event to the record. */
const moved = (
  record: SiteUpgrade,
  kind: SiteEventKind,
  at: number,
  about: Partial<FlowEvent<SiteEventKind>>,
): Change => {
  const seq = record.seq + 1;
  return {
    record: { ...record, seq, rev: record.rev + 1, updatedAt: at },
    event: { seq, kind, at, actor, data: {}, ...about },
  };
};

/** The change that the plan makes to a site's record, if any. */
const changeOf = (
  old: SiteUpgrade | undefined,
  site: SitePlan | undefined,
  { at, ...named }: Planned,
  reason: string,
): Change | undefined => {
  const { planHash } = named;
  const data = { wave: site?.wave ?? 0, plan: planHash };
  if (!old) return site && moved(plannedSite({ ...site, ...named }, at), 'planned', at, { data });
  // A finished rehearsal site is replanned, so that each rehearsal uses the current plan.
  const isBound = old.state !== 'planned' && !(isRehearsal(old) && old.outcome !== undefined);
  if (isBound) return undefined;
  if (!site) return moved({ ...old, state: 'skipped', outcome: 'skipped' }, 'skipped', at, { reason });
  const isSame = old.planHash === planHash && old.wave === site.wave && old.from === site.from;
  return isSame ? undefined : moved({ ...old, ...site, planHash }, 'planned', at, { data });
};

/**
 * Enters the sites of an upgrade as planned. One that has begun stays as it is; one that is planned and no longer in the
 * list is skipped. Repeating it changes nothing.
 */
export const planSites =
  ({ rows, transact, now }: StoreContext) =>
  async (
    tenant: string,
    upgrade: string,
    { planHash, sites, reason }: { planHash: string; sites: readonly SitePlan[]; reason: string },
  ): Promise<void> => {
    const wanted = new Map(sites.map((site) => [site.site, site]));
    const known = await rows.siteUpgrades
      .find({ tenant, upgrade })
      .project<{ site: string }>({ site: 1 })
      .toArray();
    const names = [...new Set([...wanted.keys(), ...known.map(({ site }) => site)])];
    for (let from = 0; from < names.length; from += batchSize) {
      const part = names.slice(from, from + batchSize);
      await transact(async (session) => {
        const of = { tenant, upgrade, planHash, at: now() };
        const ids = part.map((site) => siteKey(tenant, upgrade, site));
        const found = await rows.siteUpgrades.find({ _id: { $in: ids } }, { session }).toArray();
        const old = new Map(found.map(({ site, record }) => [site, record]));
        const changes = part.flatMap((site) => changeOf(old.get(site), wanted.get(site), of, reason) ?? []);
        const entries = changes.flatMap(({ record, event }) =>
          flowEntries(refOf(record), record, [event], { workflowId: `upgrade/${tenant}/${upgrade}` }),
        );
        for (const { record } of changes) {
          const { _id, ...set } = rowOf(record);
          if (old.has(record.site)) await rows.siteUpgrades.replaceOne({ _id }, set, { session });
          else await rows.siteUpgrades.insertOne({ _id, ...set }, { session });
        }
        await appendAudit(rows, session, entries);
      });
    }
  };

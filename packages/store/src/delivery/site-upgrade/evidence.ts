import type { SiteEvidence } from '@perennial/domain/delivery/upgrade/site/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { SiteOf } from './port.ts';
import { siteKey } from './row.ts';

const actor = { id: systemActor.id, kind: systemActor.kind } as const;

/** The audit trail records the hash, so that tampering with the evidence is detectable. */
export const noteEvidence =
  ({ rows, transact }: StoreContext) =>
  ({ tenant, upgrade, site }: SiteOf, evidence: SiteEvidence): Promise<void> =>
    transact(async (session) => {
      const key = siteKey(tenant, upgrade, site);
      const _id = `${key}/${evidence.attempt}/${evidence.what}`;
      const of = await rows.siteUpgrades.findOne({ _id: key }, { session });
      const row = { tenant, upgrade, site, evidence };
      if (await rows.siteEvidence.findOne({ _id }, { session }))
        await rows.siteEvidence.replaceOne({ _id }, row, { session });
      else await rows.siteEvidence.insertOne({ _id, ...row }, { session });
      await appendAudit(rows, session, [
        {
          tenant,
          ...(of ? { customer: of.customer } : {}),
          stream: `site-evidence/${upgrade}/${site}`,
          at: new Date(evidence.at).toISOString(),
          actor,
          action: evidence.task ? 'site-upgrade.reported' : 'site-upgrade.measured',
          record: { type: 'site-evidence', id: `${upgrade}/${site}`, rev: 1, hash: hashOf(evidence) },
          changes: [{ path: `/${evidence.attempt}/${evidence.what}`, old: null, new: hashOf(evidence) }],
          cause: {},
        },
      ]);
    });

/** Oldest first. The caller must check read access to the site. */
export const readEvidence =
  ({ rows }: StoreContext) =>
  async ({ tenant, upgrade, site }: SiteOf, what?: string): Promise<SiteEvidence[]> => {
    const found = await rows.siteEvidence
      .find({ tenant, upgrade, site, ...(what && { 'evidence.what': what }) })
      .toArray();
    return found.map((row) => row.evidence).sort((a, b) => a.at - b.at || a.what.localeCompare(b.what));
  };

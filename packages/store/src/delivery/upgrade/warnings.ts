import type { PlanWarnings } from '@perennial/domain/delivery/upgrade/check/warnings';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { appendAudit } from '../../platform/audit/append.ts';

const actor = { id: systemActor.id, kind: systemActor.kind } as const;

/** The audit trail records the hash, so that tampering with what signers saw is detectable. */
export const noteWarnings =
  ({ rows, transact }: StoreContext) =>
  ({ tenant, no }: Pick<UpgradeRecord, 'tenant' | 'no'>, warnings: PlanWarnings): Promise<void> =>
    transact(async (session) => {
      const run = await rows.upgrades.findOne({ _id: tenantKey(tenant, no) }, { session });
      const _id = `${tenantKey(tenant, no)}/${warnings.planHash}`;
      const row = { tenant, no, warnings };
      if (await rows.upgradeWarnings.findOne({ _id }, { session }))
        await rows.upgradeWarnings.replaceOne({ _id }, row, { session });
      else await rows.upgradeWarnings.insertOne({ _id, ...row }, { session });
      const hash = hashOf(warnings);
      await appendAudit(rows, session, [
        {
          tenant,
          ...(run?.customer === undefined ? {} : { customer: run.customer }),
          stream: `upgrade-check/${no}`,
          at: new Date(warnings.at).toISOString(),
          actor,
          action: 'upgrade.checked',
          record: { type: 'upgrade-check', id: no, rev: 1, hash },
          changes: [{ path: `/${warnings.planHash}`, old: null, new: hash }],
          cause: {},
        },
      ]);
    });

/** Warnings of each plan version, oldest first. The caller must check read access to the run. */
export const readWarnings =
  ({ rows }: StoreContext) =>
  async ({ tenant, no }: Pick<UpgradeRecord, 'tenant' | 'no'>): Promise<PlanWarnings[]> => {
    const found = await rows.upgradeWarnings.find({ tenant, no }).toArray();
    return found
      .map((row) => row.warnings)
      .sort((a, b) => a.at - b.at || a.planHash.localeCompare(b.planHash));
  };

import {
  addCounts,
  noSites,
  type SiteCounts,
  type UpgradeRecord,
} from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Meter } from '../../contracts/entitlement/meter.ts';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import type { Flushing } from '../../platform/flow/flush.ts';
import { settleUpgrade } from '../upgrade/settle.ts';
import { positionOf } from './row.ts';

/** Events that restart or end a site. */
const countedEvents = [
  'retried',
  'rollback-held',
  'rollback-called',
  'done',
  'rolled-back',
  'skipped',
  'failed',
];

const countWave = async (
  rows: Collections,
  session: Session,
  { tenant, upgrade, wave }: SiteUpgrade,
): Promise<SiteCounts> => {
  const position = { $gte: positionOf(wave, ''), $lt: positionOf(wave + 1, '') };
  const sites = await rows.siteUpgrades.find({ tenant, upgrade, position }, { session }).toArray();
  const counts = { ...noSites, total: sites.length };
  for (const { record } of sites) counts[record.outcome ?? 'open'] += 1;
  return counts;
};

const counted = (record: UpgradeRecord, number: number, sites: SiteCounts): UpgradeRecord => {
  const waves = record.waves.map((wave) => (wave.number === number ? { ...wave, sites } : wave));
  return { ...record, waves, sites: waves.reduce((sum, wave) => addCounts(sum, wave.sites), noSites) };
};

/** Updates the counts when a site is rolled back or retried after the upgrade's workflow has ended. */
export const noteCounts = async (
  rows: Collections,
  { session, missing, isNewest }: Flushing,
  record: SiteUpgrade,
  meter: Meter,
): Promise<void> => {
  const { tenant, upgrade, wave, attempt } = record;
  if (attempt === 1 || wave === 0 || !isNewest || !missing.some(({ kind }) => countedEvents.includes(kind)))
    return;
  const _id = tenantKey(tenant, upgrade);
  const run = await rows.upgrades.findOne({ _id }, { session });
  if (run?.record.outcome === undefined) return;
  const next = counted(run.record, wave, await countWave(rows, session, record));
  await rows.upgrades.updateOne({ _id }, { $set: { record: next } }, { session });
  if (record.outcome !== undefined) await settleUpgrade(rows, session, meter, next, record.customer);
};

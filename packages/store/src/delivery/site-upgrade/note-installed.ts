import { siteRow } from '@perennial/domain/customers/register/site';
import { isBackOnOldVersion, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { registerKey } from '../../customers/register/references.ts';
import { writeRow } from '../../customers/register/write-row.ts';
import type { Flushing } from '../../platform/flow/flush.ts';

const actor: Scope['actor'] = systemActor;

/** The installed version, or undefined if the outcome does not establish it. */
const versionAfter = ({ missing }: Flushing, record: SiteUpgrade): string | undefined => {
  const end = missing.findLast(
    ({ kind }) =>
      kind === 'done' || kind === 'rolled-back' || (kind === 'failed' && isBackOnOldVersion(record)),
  );
  if (!end) return undefined;
  return end.kind === 'done' ? record.to : record.from;
};

/** Updates the site's installed version exactly once, in the transaction that ends its upgrade. */
export const noteInstalled = async (
  rows: Collections,
  flushing: Flushing,
  record: SiteUpgrade,
  at: number,
): Promise<void> => {
  const version = versionAfter(flushing, record);
  if (version === undefined) return;
  const { tenant, upgrade, site } = record;
  const { session } = flushing;
  const run = await rows.upgrades.findOne({ _id: tenantKey(tenant, upgrade) }, { session });
  const old = await rows.registers.findOne({ _id: registerKey(tenant, 'sites', site) }, { session });
  // Removed meanwhile, so there is nothing to update.
  if (!run || !old) return;
  const { product } = run.record.release;
  const row = siteRow.parse(old.row);
  const { installed = [] } = row;
  if (installed.some((one) => one.product === product && one.version === version)) return;
  const others = installed.filter((one) => one.product !== product);
  await writeRow(rows, session, {
    next: { ...old, row: { ...row, installed: [...others, { product, version }] }, rev: old.rev + 1 },
    old,
    by: { actor, requestId: record.workflow.id },
    at,
    reason: `${upgrade} has brought it to ${product} ${version}`,
  });
};

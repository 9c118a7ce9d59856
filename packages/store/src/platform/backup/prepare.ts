import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import { houseTenant, type Scope, systemActor } from '@perennial/domain/scope/rules';
import { counterIds } from '../../desk/ticket/number.ts';
import { storageSecret } from '../attachment/content.ts';
import { appendAudit } from '../audit/append.ts';
import { coversAnchor } from '../audit/covers-anchor.ts';
import { entryOf } from '../audit/entry.ts';
import { ofTenant } from '../audit/marker.ts';
import { sealRepository } from '../audit/seal-repository.ts';
import { holdRun, type RunKind } from '../flow/restore-hold.ts';
import type { MasterKey } from '../master-key/ring.ts';
import { keepFiles } from './keep-files.ts';
import { type LaterRecords, laterRecords } from './later-records.ts';
import { type Reapplied, reapplyAccess, type Side, type Sides } from './reapply-access.ts';
import { reapplyErasures } from './reapply-erasures.ts';

export type PrepareOptions = {
  masterKey: MasterKey;
  /** Epoch ms. */
  takenAt: number;
  /** The tenant's newest checkpoint outside the store. */
  anchorOf: (tenant: string) => Promise<string | undefined>;
};

export type RestoreReport = {
  sessionsEnded: number;
  reapplied: Reapplied[];
  /** What may have been revoked or erased since the backup without the restore knowing. */
  unknown: { tenant: string; why: string; review: string[] }[];
  held: { tenant: string; kind: RunKind; no: string }[];
  /** Tenants whose anchor is newer than the restored audit log. */
  auditBehind: string[];
  /** Whether the installation has a bucket. The restored attachments are in MongoDB either way. */
  hasBucket: boolean;
  /** What the replaced store had and the backup lacks. */
  later: LaterRecords[];
  /** Attachments in the bucket that are newer than the backup. They are kept. */
  laterFiles: number;
};

/** Sessions, half-finished sign-ins, and orders that a site's agent would otherwise carry out again. */
const transient = ['sessions', 'authSessions', 'authVerifications', 'ceremonies', 'agentTasks'];

const reaches = async (
  side: Side,
  tenant: string,
  anchor: string,
  masterKey: MasterKey,
): Promise<boolean> => {
  if (!(await side.rows.sealKeys.findOne({ _id: tenant }))) return false;
  const seals = sealRepository(side);
  return coversAnchor(seals, tenant, await seals.key(tenant, masterKey), anchor);
};

/** Why the replaced store may not know all later changes, if so. */
const doubtAbout = async (
  { replaced, restored }: Sides,
  tenant: string,
  { masterKey, anchorOf }: PrepareOptions,
): Promise<string | undefined> => {
  const newest = await restored.rows.audit.findOne({ place: ofTenant(tenant) }, { sort: { place: -1 } });
  const { _id, hash } = newest ?? (await restored.rows.audit.findOne({ tenant })) ?? {};
  if (!(await replaced.rows.audit.findOne({ _id, hash })))
    return 'the replaced store does not continue this backup';
  const anchor = await anchorOf(tenant);
  if (anchor !== undefined && !(await reaches(replaced, tenant, anchor, masterKey)))
    return 'the replaced store was itself older than its audit anchor';
  return undefined;
};

/** Credentials that work after the restore. */
const toReview = async ({ rows, now }: Side, tenant: string): Promise<string[]> => {
  const works = ({ revokedAt, expiresAt = Infinity }: { revokedAt?: number; expiresAt?: number }): boolean =>
    revokedAt === undefined && expiresAt > now();
  const [keys, grants, auditGrants, agents, logins] = await Promise.all([
    rows.keys.find({ tenant }).toArray(),
    rows.grants.find({ tenant }).toArray(),
    rows.auditGrants.find({ tenant }).toArray(),
    rows.agents.find({ tenant }).toArray(),
    rows.logins.find({ tenant }).toArray(),
  ]);
  return [
    ...keys.flatMap(({ key }) => (works(key) ? `API key ${key.id} (${key.role}, ${key.name})` : [])),
    ...grants.flatMap(({ grant }) => (works(grant) ? `role ${grant.role} of ${grant.person}` : [])),
    ...auditGrants.flatMap(({ grant }) => (works(grant) ? `audit grant of ${grant.person}` : [])),
    ...agents.flatMap(({ agent }) => (works(agent) ? `site agent ${agent.id}` : [])),
    ...logins.map(({ person }) => `login of ${person}`),
  ];
};

const holdRuns = async (restored: Side, scope: Scope, backupAt: number): Promise<RestoreReport['held']> => {
  const { tenant } = scope;
  const open = { tenant, open: true };
  const { migrations, upgrades, siteUpgrades } = restored.rows;
  // Sites can be rolling back after their upgrade has ended.
  const upgrading = [
    ...(await upgrades.distinct('record.no', open)),
    ...(await siteUpgrades.distinct('upgrade', open)),
  ];
  const held = [
    ...(await migrations.distinct('record.no', open)).map((no) => ({
      tenant,
      kind: 'migration' as const,
      no,
    })),
    ...[...new Set(upgrading)].map((no) => ({ tenant, kind: 'upgrade' as const, no })),
  ];
  for (const run of held) await holdRun(restored, scope, { ...run, hold: { backupAt } });
  return held;
};

/** Numbers stay used, and Temporal may hold payloads encrypted with a key that is newer than the backup. */
const keepCountersAndKeys = async ({ replaced, restored }: Sides): Promise<void> => {
  for (const { _id, value } of await replaced.rows.counters.find({ _id: counterIds }).toArray())
    await restored.rows.counters.updateOne({ _id }, { $max: { value } }, { upsert: true });
  for (const { _id, ...key } of await replaced.rows.dataKeys.find().toArray())
    await restored.rows.dataKeys.updateOne({ _id }, { $setOnInsert: key }, { upsert: true });
};

/** The bucket belongs to the installation, not to the backup: a restored copy must not write to the original's bucket. */
const keepBucket = async ({ replaced, restored }: Sides): Promise<boolean> => {
  const filter = { tenant: houseTenant, name: storageSecret };
  const current = await replaced.rows.secrets.findOne(filter);
  await restored.rows.secrets.deleteOne(filter);
  if (current) await restored.rows.secrets.insertOne(current);
  return current !== null;
};

/** A later legal hold or period stays in force, or the next purge would delete what was just restored. */
const keepRetention = async ({ replaced, restored }: Sides, scope: Scope): Promise<Reapplied[]> => {
  const { tenant } = scope;
  const { rows, transact, now } = restored;
  const later = await replaced.rows.retention.findOne({ _id: tenant });
  if (!later || later.rev <= ((await rows.retention.findOne({ _id: tenant }))?.rev ?? 0)) return [];
  const action = 'retention.updated';
  const noted = {
    type: 'retention',
    id: tenant,
    action,
    at: now(),
    rev: later.rev,
    record: later,
    reason: 'Reapplied after a restore',
  };
  await transact(async (session) => {
    await rows.retention.replaceOne({ _id: tenant }, later, { session, upsert: true });
    await appendAudit(rows, session, [entryOf(scope, noted)]);
  });
  return [{ tenant, record: `retention/${tenant}`, action }];
};

export const prepareRestored = async (sides: Sides, options: PrepareOptions): Promise<RestoreReport> => {
  const { restored } = sides;
  const { rows, now } = restored;
  const { takenAt, masterKey } = options;
  const sessionsEnded = await rows.sessions.countDocuments({ revokedAt: { $exists: false } });
  const report: RestoreReport = {
    sessionsEnded,
    reapplied: [],
    unknown: [],
    held: [],
    auditBehind: [],
    hasBucket: await keepBucket(sides),
    later: await laterRecords(sides),
    laterFiles: await keepFiles(sides),
  };
  for (const name of transient) await restored.collection(name).deleteMany({});
  await rows.challenges.deleteMany({ usedBy: { $exists: false } });
  await keepCountersAndKeys(sides);

  for (const tenant of await rows.audit.distinct('tenant')) {
    const scope: Scope = { tenant, actor: systemActor, requestId: 'restore' };
    const doubt = isRealVendor(tenant) ? await doubtAbout(sides, tenant, options) : undefined;
    // Erasures first: they look up the person's addresses in logins that the next step deletes.
    const erasures = await reapplyErasures(sides, scope);
    report.reapplied.push(...erasures.reapplied, ...(await reapplyAccess(sides, scope)));
    report.reapplied.push(...(await keepRetention(sides, scope)));
    const review = doubt === undefined ? [] : await toReview(restored, tenant);
    if (doubt !== undefined && (review.length > 0 || (await rows.registers.findOne({ tenant }))))
      report.unknown.push({ tenant, why: doubt, review });
    if (erasures.unknown.length > 0)
      report.unknown.push({
        tenant,
        why: 'these persons were added and erased after the backup, and older tickets may name them',
        review: erasures.unknown.map(
          (person) =>
            `erasure of ${person}, who is not in the backup: if reconcile recovers their tickets, add them again with the same name and addresses, and erase them`,
        ),
      });
    for (const run of await holdRuns(restored, scope, takenAt)) report.held.push(run);
    const anchor = isRealVendor(tenant) ? await options.anchorOf(tenant) : undefined;
    if (anchor !== undefined && !(await reaches(restored, tenant, anchor, masterKey)))
      report.auditBehind.push(tenant);
    const record = {
      backupTakenAt: new Date(takenAt).toISOString(),
      sessionsEnded: true,
      laterChangesKnown: !doubt,
    };
    const changes = [{ path: '/restore', old: null, new: record }];
    const noted = { type: 'store', id: 'restores', action: 'store.restored', at: now(), record, changes };
    await restored.transact((session) => appendAudit(rows, session, [entryOf(scope, noted)]));
  }
  return report;
};

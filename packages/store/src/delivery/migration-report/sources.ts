/** Collects a report's inputs from their original records. */

import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { type ReportSources, waiversIn } from '@perennial/domain/delivery/migration/report/compose';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { isKind, runEventOf } from '@perennial/domain/delivery/migration/report/trail';
import type { ApprovalRecord, Signed } from '@perennial/domain/platform/approval/rules';
import { revealedEvent } from '@perennial/domain/platform/audit/personal';
import type { ReadEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { ApprovalRepository } from '../../platform/approval/repository.ts';
import type { SignatureRepository } from '../../platform/signature/repository.ts';
import type { MigrationRepository } from '../migration/repository.ts';
import type { MigrationIssueRepository } from '../migration-issue/repository.ts';
import { latestOf, readStored } from './read-measured.ts';
import { measuredHash, measuredPrefix, partOf } from './row.ts';

export type SourceDeps = {
  migrationIssues: Pick<MigrationIssueRepository, 'list'>;
  migrations: Pick<MigrationRepository, 'get' | 'plan'>;
  approvals: Pick<ApprovalRepository, 'get'>;
  signatures: Pick<SignatureRepository, 'evidence'>;
};

type Faults = { add: (what: string) => void };

const eventsOf = async ({ rows }: StoreContext, tenant: string, no: string): Promise<ReadEvent[]> => {
  const found = await rows.audit
    .find({ tenant, stream: `migration/${no}` })
    .sort({ seq: 1, _id: 1 })
    .toArray();
  return found.map(({ event, personal = [] }) => revealedEvent(event, personal));
};

const plansOf = async (
  { migrations }: SourceDeps,
  tenant: string,
  events: readonly ReadEvent[],
): Promise<Map<string, Plan>> => {
  const told = events.map(runEventOf).filter(isKind('opened', 'plan-edited'));
  const hashes = new Set(told.flatMap(({ text }) => text('planHash') ?? text('new') ?? []));
  const found = await Promise.all(
    [...hashes].map(async (hash) => [hash, (await migrations.plan(tenant, hash))?.plan] as const),
  );
  return new Map(found.flatMap(([hash, plan]) => (plan ? [[hash, plan] as const] : [])));
};

/** Rebuilds a signature from its evidence. Only its revocation is taken from the approval record. */
const signedOf = async (
  { signatures }: SourceDeps,
  { tenant, no }: ApprovalRecord,
  signed: Signed,
  faults: Faults,
): Promise<Signed> => {
  const evidence = await signatures.evidence(tenant, signed.id);
  if (!evidence || evidence.hash !== evidence.recordedHash || evidence.signature.manifest.approval !== no) {
    faults.add(`a signature of ${no} is not what was recorded when it was made`);
    return signed;
  }
  const { manifest, signedAt } = evidence.signature;
  const { signer, onBehalfOf, purpose, meaning, verdict, reason, authentication } = manifest;
  return {
    id: signed.id,
    by: { id: signer.id, name: signer.name },
    ...(onBehalfOf ? { onBehalfOf } : {}),
    role: signer.role,
    purpose,
    meaning,
    verdict,
    authentication,
    ...(reason === undefined ? {} : { reason }),
    at: signedAt,
    ...(signed.void ? { void: signed.void } : {}),
  };
};

const approvalsOf = async (
  deps: SourceDeps,
  scope: Scope,
  events: readonly ReadEvent[],
  measured: readonly Measured[],
  faults: Faults,
): Promise<ApprovalRecord[]> => {
  const told = events
    .map(runEventOf)
    .filter(isKind('approval-requested', 'approval-carried-over', 'risk-accepted'))
    .flatMap(({ text }) => text('approval') ?? []);
  const found: ApprovalRecord[] = [];
  for (const no of new Set([...told, ...waiversIn(measured)])) {
    const approval = await deps.approvals.get(scope, no);
    if (!approval) continue;
    const signatures = await Promise.all(
      approval.signatures.map((signed) => signedOf(deps, approval, signed, faults)),
    );
    found.push({ ...approval, signatures });
  }
  return found;
};

/** The hash that the last event of each of the run's measurement streams has recorded, by part. */
const recordedHashes = async (
  { rows }: StoreContext,
  tenant: string,
  no: string,
  session: Session,
): Promise<Map<string, string | undefined>> => {
  const prefix = measuredPrefix(no);
  // In byte order `0` follows the prefix's last character, `/`.
  const stream = { $gte: prefix, $lt: `${prefix.slice(0, -1)}0` };
  const events = await rows.audit
    .find({ tenant, stream }, { projection: { stream: 1, 'event.record.hash': 1 }, session })
    .sort({ stream: 1, seq: 1 })
    .toArray();
  return new Map(events.map((row) => [row.stream.slice(prefix.length), row.event.record.hash]));
};

const measuredOf = async (
  context: StoreContext,
  tenant: string,
  no: string,
  faults: Faults,
): Promise<Measured[]> => {
  // One snapshot, so that a measurement that a running migration writes meanwhile is not taken for a fault.
  const { stored, recorded } = await context.transact(async (session) => ({
    stored: await readStored(context, tenant, no, { session }),
    recorded: await recordedHashes(context, tenant, no, session),
  }));
  const found = new Map(stored.map((measured) => [partOf(measured), measuredHash(measured)]));
  // Rows are replaced but never removed, so one that is only in the audit trail was deleted behind it.
  for (const part of new Set([...found.keys(), ...recorded.keys()]))
    if (found.get(part) !== recorded.get(part))
      faults.add(`what was measured of ${part} is not what was recorded then`);
  return latestOf(stored);
};

/**
 * All inputs of a report. `faults` describes measurements and signatures that do not match the audit trail.
 * Undefined if the run is absent or outside the scope.
 */
export const reportSources =
  (context: StoreContext, deps: SourceDeps) =>
  async (scope: Scope, no: string): Promise<(ReportSources & { faults: string[] }) | undefined> => {
    const run = await deps.migrations.get(scope, no);
    if (!run) return undefined;
    const { tenant } = run;
    const faults = new Set<string>();
    const events = await eventsOf(context, tenant, no);
    const measured = await measuredOf(context, tenant, no, faults);
    const [plans, approvals, issues] = await Promise.all([
      plansOf(deps, tenant, events),
      approvalsOf(deps, scope, events, measured, faults),
      deps.migrationIssues.list(scope, no),
    ]);
    return { run, events, plans, approvals, measured, issues, faults: [...faults] };
  };

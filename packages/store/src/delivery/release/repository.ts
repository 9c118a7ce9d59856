import { dependencyCycle } from '@perennial/domain/delivery/release/dependencies';
import {
  type Release,
  type ReleaseKind,
  type ReleaseRef,
  type ReleaseState,
  releaseId,
} from '@perennial/domain/delivery/release/rules';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { canonicalize } from '../../core/canonicalize.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { changesOf } from '../../customers/register/changes-of.ts';
import { flagArticles } from '../../desk/article/save.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import type { ReleaseRow } from './row.ts';

export const releaseKey = (tenant: string, ref: ReleaseRef): string => `${tenant}/${releaseId(ref)}`;

const isShown = ({ customer }: Scope, { state }: Release): boolean =>
  customer === undefined || state !== 'draft';

/** `fixes` names the tickets of every customer. */
const shownTo = ({ customer }: Scope, release: Release): Release => {
  const { fixes: _, ...shared } = release;
  return customer === undefined ? release : shared;
};

const byVersion = (a: Release, b: Release): number =>
  a.product === b.product ? compareVersions(b.version, a.version) : a.product < b.product ? -1 : 1;

const refuseCycle = (release: Release, others: Release[]): void => {
  const cycle = dependencyCycle(
    release,
    others.filter((one) => one.state !== 'withdrawn'),
  );
  if (!cycle) return;
  const message = msg('release.cycle', { cycle: cycle.join(' → ') });
  throw invalidField('/dependsOn', 'cycle', message);
};

export const releaseRepository = (context: StoreContext) => {
  const { rows, transact, now } = context;
  const write = async (
    session: Session,
    scope: Scope,
    { release, action, reason }: { release: Release; action: string; reason: string | undefined },
    old: ReleaseRow | null,
  ): Promise<void> => {
    const { tenant } = scope;
    const rev = (old?.rev ?? 0) + 1;
    const _id = releaseKey(tenant, release);
    const row: ReleaseRow = { _id, tenant, product: release.product, state: release.state, rev, release };
    if (old) await rows.releases.replaceOne({ _id }, row, { session });
    else await rows.releases.insertOne(row, { session });
    const changes = changesOf(old?.release, release);
    const noted = { type: 'release', id: releaseId(release), action, at: now(), rev, changes, reason };
    await appendAudit(rows, session, [entryOf(scope, { ...noted, record: release })]);
  };
  /** An upgrade that was aborted before its notice has installed nothing in production. */
  const isUsed = async (session: Session, { tenant, release }: ReleaseRow): Promise<boolean> => {
    const abortedEarly = { 'state': 'aborted', 'record.phase': { $in: ['impact', 'rehearsal', 'approval'] } };
    const filter = { tenant, release: releaseId(release), $nor: [abortedEarly] };
    return (await rows.upgrades.findOne(filter, { session })) !== null;
  };
  const requireCorrectable = async (
    session: Session,
    old: ReleaseRow,
    release: Release,
    reason: string | undefined,
  ): Promise<void> => {
    const id = releaseId(release);
    if (old.state !== 'released' || release.state !== 'released' || (await isUsed(session, old)))
      throw new DomainError('register.conflict', msg('release.immutable', { id, state: old.state }));
    if (!reason) throw new DomainError('register.conflict', msg('release.correctionReason', { id }));
  };
  return {
    /**
     * Replaces a draft, or corrects a published release that no upgrade uses yet. Both need a reason.
     * @throws DomainError `register.conflict` if a published release cannot be corrected or has no reason, `request.invalid`
     * if it would wait for itself, or a draft changes without a reason.
     */
    put: (
      scope: Scope,
      release: Release,
      reason: string | undefined,
    ): Promise<{ outcome: 'created' | 'updated' | 'unchanged'; release: Release }> =>
      transact(async (session) => {
        const old = await rows.releases.findOne({ _id: releaseKey(scope.tenant, release) }, { session });
        if (old && canonicalize(old.release) === canonicalize(release))
          return { outcome: 'unchanged', release };
        if (old && old.state !== 'draft') await requireCorrectable(session, old, release, reason);
        if (old) requireReason(reason, msg('reason.draftExists', { id: releaseId(release) }));
        const others = await rows.releases.find({ tenant: scope.tenant }, { session }).toArray();
        const same = others.find((row) => row._id !== old?._id && byVersion(row.release, release) === 0);
        if (same)
          throw invalidField(
            '/version',
            'duplicate',
            msg('release.sameVersion', { id: releaseId(release), other: releaseId(same.release) }),
          );
        refuseCycle(
          release,
          others.map((row) => row.release),
        );
        const action = release.state === 'released' ? 'release.released' : 'release.drafted';
        await write(session, scope, { release, action, reason }, old);
        if (release.state === 'released' && release.modules)
          await flagArticles(context, session, scope, releaseId(release), release.modules);
        return { outcome: old ? 'updated' : 'created', release };
      }),
    /** Customers are shown no drafts, and no `fixes`. */
    async get(scope: Scope, ref: ReleaseRef): Promise<Release | undefined> {
      const found = await rows.releases.findOne({ _id: releaseKey(scope.tenant, ref) });
      return found && isShown(scope, found.release) ? shownTo(scope, found.release) : undefined;
    },
    /** By product, the newest version first. */
    async list(
      scope: Scope,
      { product, kind, state }: { product?: string; kind?: ReleaseKind; state?: ReleaseState } = {},
    ): Promise<Release[]> {
      const { tenant } = scope;
      const found = await rows.releases
        .find({
          tenant,
          ...(product === undefined ? {} : { product }),
          ...(state === undefined ? {} : { state }),
        })
        .toArray();
      return found
        .map((row) => shownTo(scope, row.release))
        .filter((release) => isShown(scope, release) && (kind === undefined || release.kind === kind))
        .toSorted(byVersion);
    },
    /** No upgrade to it begins any more. Undefined where there is no such release. @throws DomainError `register.conflict` for a draft */
    withdraw: (scope: Scope, ref: ReleaseRef, reason: string): Promise<Release | undefined> =>
      transact(async (session) => {
        const old = await rows.releases.findOne({ _id: releaseKey(scope.tenant, ref) }, { session });
        if (!old) return undefined;
        if (old.state === 'withdrawn') return old.release;
        if (old.state === 'draft')
          throw new DomainError(
            'register.conflict',
            msg('release.draftNotWithdrawn', { id: releaseId(ref) }),
          );
        const release: Release = { ...old.release, state: 'withdrawn' };
        await write(session, scope, { release, action: 'release.withdrawn', reason }, old);
        return release;
      }),
  };
};

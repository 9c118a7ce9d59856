/** Starts and ends pagings inside the caller's transaction. */
import type { PageSubject, Paging } from '@perennial/domain/desk/paging/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Cause, entryOf } from '../../platform/audit/entry.ts';
import { syncJob } from '../../platform/job/write.ts';
import type { PagingRow } from './row.ts';

export const ofSubject = (tenant: string, { kind, id }: PageSubject) => ({
  tenant,
  'subject.id': id,
  'subject.kind': kind,
});

export const savePaging = async (
  { rows, now }: StoreContext,
  session: Session,
  { _id, ...paging }: PagingRow,
  action: 'started' | 'attempted' | 'ended',
  { actor = systemActor, requestId = _id }: Partial<Cause> = {},
): Promise<void> => {
  const row = { ...paging, rev: paging.rev + 1 };
  const { tenant, id, rev, attempts, ended } = row;
  await rows.pagings.replaceOne({ _id }, row, { session, upsert: true });
  await syncJob(rows, session, 'paging', row, row);
  const { person = '', channel = '', result = '' } = attempts.at(-1) ?? {};
  const facts = {
    started: row.subject,
    attempted: { person, channel, result },
    ended: { how: ended?.how ?? '', by: ended?.by ?? '' },
  }[action];
  const changes = Object.entries(facts).map(([field, value]) => ({
    path: `/${field}`,
    old: null,
    new: value,
  }));
  const noted = { type: 'paging', id, action: `paging.${action}`, at: now(), rev, record: row, changes };
  await appendAudit(rows, session, [entryOf({ tenant, actor, requestId }, noted)]);
};

/** Does nothing if it was started before, or the subject is being paged about. */
export const startPaging = async (
  store: StoreContext,
  session: Session,
  draft: Pick<Paging, 'tenant' | 'id' | 'subject' | 'title'>,
): Promise<void> => {
  const earlier = await store.rows.pagings
    .find(ofSubject(draft.tenant, draft.subject), { session })
    .toArray();
  if (earlier.some(({ id, ended }) => id === draft.id || !ended)) return;
  const at = store.now();
  const fresh = { startedAt: at, nextAt: at, dueAt: at, attempts: [], round: 1, rev: 0 };
  await savePaging(
    store,
    session,
    { _id: `${draft.tenant}/${draft.id}`, ...draft, ...fresh, state: 'queued' },
    'started',
  );
};

/** Ends the running paging that matches, and makes it due so that its workflow ends too. */
export const endPaging = async (
  store: StoreContext,
  session: Session,
  filter: { tenant: string; id?: string },
  ended: NonNullable<Paging['ended']>,
  cause?: Partial<Cause>,
): Promise<void> => {
  const row = await store.rows.pagings.findOne({ ...filter, ended: { $exists: false } }, { session });
  if (row) await savePaging(store, session, { ...row, ended, dueAt: store.now() }, 'ended', cause);
};

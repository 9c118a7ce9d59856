/** What other repositories call, inside their own transactions, to keep the index current. */
import { randomUUID } from 'node:crypto';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { indexJobs, waitingJobs } from './pending.ts';
import type { ArticleDocument } from './port.ts';
import type { IndexJob, PendingChange } from './row.ts';

type Changed = Omit<PendingChange, '_id' | 'at'> & { at?: number };

export const indexJob = ({ tenant, kind, no, at = Date.now(), purge }: Changed, id: string): IndexJob => ({
  _id: `index/${id}`,
  ...waitingJobs,
  tenant,
  document: { kind, no },
  createdAt: at,
  ...(purge && { purge }),
});

export const queueForIndex = async (
  rows: Collections,
  session: Session,
  changed: readonly Changed[],
): Promise<void> => {
  const unique = new Map(changed.map((one) => [`${one.tenant}/${one.kind}/${one.no}`, one]));
  const jobs = [...unique.values()].map((one) => indexJob(one, randomUUID()));
  if (jobs.length > 0) await indexJobs(rows).insertMany(jobs, { session });
};

/** Adds the article to the index, or replaces it. */
export const putArticleDocument = async (
  rows: Collections,
  session: Session,
  article: ArticleDocument,
): Promise<void> => {
  const { tenant, no, title, text, visibility } = article;
  await rows.searchArticles.updateOne(
    { _id: `${tenant}/${no}` },
    { $set: { tenant, no, title, text, visibility } },
    { session, upsert: true },
  );
  await queueForIndex(rows, session, [{ tenant, kind: 'article', no }]);
};

export const removeArticleDocument = async (
  rows: Collections,
  session: Session,
  { tenant, no }: Pick<ArticleDocument, 'tenant' | 'no'>,
): Promise<void> => {
  const { deletedCount } = await rows.searchArticles.deleteOne({ _id: `${tenant}/${no}` }, { session });
  if (deletedCount > 0) await queueForIndex(rows, session, [{ tenant, kind: 'article', no }]);
};

/** Queues the documents whose text an erasure has changed in these rows of `collection`. */
export const queueErased = async (
  rows: Collections,
  session: Session,
  collection: string,
  erased: readonly { _id: string; tenant: string; no?: unknown; message?: { ticket?: string } }[],
): Promise<void> => {
  if (collection === 'inbound') {
    const events = erased.flatMap((row) => (row.message?.ticket ? { ...row, no: row.message.ticket } : []));
    return queueErased(rows, session, 'events', events);
  }
  if (!['tickets', 'archive', 'events', 'searchArticles'].includes(collection)) return;
  const kind = collection === 'searchArticles' ? 'article' : 'ticket';
  await queueForIndex(
    rows,
    session,
    erased.map(({ _id, tenant, no }) => ({
      tenant,
      kind,
      no: typeof no === 'string' ? no : _id.slice(tenant.length + 1),
      purge: true,
    })),
  );
};

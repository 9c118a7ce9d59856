/** Lists the files that an erasure has marked and that no record uses. */
import type { StoreContext } from '@perennial/store/core/context';
import type { Expired } from './expired.ts';
import { citedHashes } from './references.ts';

export async function* erasedFiles({ rows }: StoreContext, tenant: string): AsyncGenerator<Expired> {
  const unused = new Set<string>(await rows.attachments.distinct('meta.sha256', { tenant, erased: true }));
  if (unused.size === 0) return;
  // An unfinished erasure may yet remove references, from open tickets for example.
  const isFinal = (await rows.erasures.findOne({ tenant, state: 'queued' })) === null;
  const used: string[] = [];
  for await (const hash of citedHashes(rows, tenant, { withOriginals: true }))
    if (unused.delete(hash)) used.push(`${tenant}/${hash}`);
  if (isFinal) await rows.attachments.updateMany({ _id: { $in: used } }, { $set: { erased: false } });
  for (const hash of unused) yield { collection: 'attachments', id: `${tenant}/${hash}`, isProtected: false };
}

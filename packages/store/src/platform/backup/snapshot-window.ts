import type { mongo } from 'mongoose';
import { hasCode } from '../../core/bulk-client.ts';

const parameter = 'minSnapshotHistoryWindowInSeconds';
const snapshotTooOld = 239;
const defaultWindowS = 300;

/**
 * MongoDB keeps a snapshot readable for five minutes by default. While `work` runs, the window is doubled whenever half of
 * it has passed, and put back at the end. That takes privileges which a short backup does not need.
 */
export const withinSnapshotWindow = async <T>(
  client: mongo.MongoClient,
  work: () => Promise<T>,
): Promise<T> => {
  const admin = client.db('admin');
  let refusal: unknown;
  const refused = (e: unknown): undefined => {
    refusal = e;
  };
  const original: number =
    (await admin.command({ getParameter: 1, [parameter]: 1 }).catch(refused))?.[parameter] ?? defaultWindowS;
  const began = performance.now();
  let windowS = original;
  let extending: Promise<unknown> | undefined;
  const timer = setInterval(() => {
    if (performance.now() - began < windowS * 500) return;
    windowS = Math.max(2, windowS * 2);
    extending = admin.command({ setParameter: 1, [parameter]: windowS }).catch(refused);
  }, 200);
  try {
    return await work();
  } catch (cause) {
    if (!hasCode(cause, snapshotTooOld)) throw cause;
    const why = refusal instanceof Error ? ` and could not be extended (${refusal.message})` : '';
    throw new Error(
      `MongoDB's snapshot window of ${original} s ran out${why}. Raise the server parameter ${parameter}, or allow this user setParameter.`,
      { cause },
    );
  } finally {
    clearInterval(timer);
    if (await extending) await admin.command({ setParameter: 1, [parameter]: original });
  }
};

import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import type { RecordRepository, RepositoriesOf } from '@perennial/store/platform/record/repository';
import type { IntendedUse, Requirement, records } from '../records.ts';

type Writer<R> = Pick<RecordRepository<R>, 'insertAll' | 'update'>;
export type Writers = { requirements: Writer<Requirement>; intendedUses: Writer<IntendedUse> };

/**
 * Runs `work` in a transaction and runs it again if it writes although the product's requirements have changed
 * since it began. Its writes therefore rest on current reads.
 */
export type ChangeRequirements = <T>(
  scope: Scope,
  product: string,
  work: (writers: Writers) => Promise<T>,
) => Promise<T>;

const budgetMs = 50_000;

export const changeRequirements =
  (
    { rows, transact }: StoreContext,
    { requirements, intendedUses }: RepositoriesOf<typeof records>,
  ): ChangeRequirements =>
  ({ tenant }, product, work) =>
    transact(async (session) => {
      const lock = { _id: `${tenant}/requirements/${product}` };
      // Starts the snapshot: taking the lock conflicts with every change that is committed from now on.
      await rows.grantLocks.findOne(lock, { session });
      let taken: Promise<unknown> | undefined;
      const take = () =>
        (taken ??= rows.grantLocks.updateOne(lock, { $inc: { count: 1 } }, { upsert: true, session }));
      const locking = <R>(writer: Writer<R>): Writer<R> => ({
        insertAll: (...given) => take().then(() => writer.insertAll(...given)),
        update: (...given) => take().then(() => writer.update(...given)),
      });
      return work({
        requirements: locking(await requirements.within(session)),
        intendedUses: locking(await intendedUses.within(session)),
      });
    }, budgetMs);

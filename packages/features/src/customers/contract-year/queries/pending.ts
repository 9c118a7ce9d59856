import type { Collections } from '@perennial/store/core/collections';
import { cachedByVersion, type Version } from '@perennial/store/core/lru-cache';
import type { ContractYear } from '../rules.ts';

/** A year with only its open and overdue obligations. */
export type PendingYear = Pick<ContractYear, 'id' | 'customer' | 'contract' | 'timeZone' | 'obligations'>;

const cachedYears = 2_000;

const revision = { id: '$_id', version: '$contract-year.rev' };

/**
 * Reads the open years that have an obligation due by `through`. Every inbox request needs them all, and they rarely
 * change, so only their revisions are read each time. An unchanged year is returned as the same object.
 */
export const pendingReader = ({ contractYears }: Collections) => {
  const byRevision = cachedByVersion<PendingYear>(cachedYears, async (ids) => {
    const found = await contractYears
      .find({ _id: { $in: ids } })
      .project<PendingYear & { key: Version }>({
        key: revision,
        id: '$contract-year.id',
        customer: 1,
        contract: 1,
        timeZone: '$contract-year.timeZone',
        obligations: {
          $filter: {
            input: '$contract-year.obligations',
            cond: { $in: ['$$this.state', ['open', 'overdue']] },
          },
        },
      })
      .toArray();
    return found.map(({ key, ...value }) => ({ ...key, value }));
  });
  return async (tenant: string, customer: string | undefined, through: string): Promise<PendingYear[]> => {
    const $match = {
      tenant,
      isOpen: true,
      ...(customer && { 'contract-year.customer': customer }),
      'contract-year.summary.next.dueOn': { $lte: through },
    };
    const [found] = await contractYears
      .aggregate<{ keys: Version[] }>([{ $match }, { $group: { _id: null, keys: { $push: revision } } }])
      .toArray();
    return byRevision(found?.keys ?? []);
  };
};

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { perOfClause } from '@perennial/domain/contracts/entitlement/open-counter';
import type { Recalculation } from '@perennial/domain/contracts/recalculation/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { recountCustomer } from './recount.ts';

const periodsOf = ({ from, timeZone, periods = 'contract', services }: Contract): string =>
  JSON.stringify([from, timeZone, periods, services && Object.values(services).map(perOfClause)]);

export const recalculationRepository = (store: StoreContext) => {
  const { rows } = store;
  /** The versions that this process has followed, which saves a read for each contract each minute. */
  const followed = new Map<string, number>();
  return {
    /** Oldest first. */
    async list({ tenant, customer }: Scope, contract: string): Promise<Recalculation[]> {
      const filter = { tenant, 'record.contract': contract, ...(customer !== undefined && { customer }) };
      return (await rows.recalculations.find(filter).sort({ 'record.at': 1, _id: 1 }).toArray()).map(
        ({ record }) => record,
      );
    },
    /** Recounts the work under a contract if an amendment since the last call has changed its periods. */
    async followAmendments({
      tenant,
      id,
      version,
    }: {
      tenant: string;
      id: string;
      version: number;
    }): Promise<void> {
      const _id = `${tenant}/recounted/${id}`;
      if ((followed.get(_id) ?? 1) === version) return;
      const last = (await rows.counters.findOne({ _id }))?.value ?? 1;
      const [first, ...later] = await rows.contracts.find({ tenant, id, version: { $gte: last } }).toArray();
      if (first && later.some(({ contract }) => periodsOf(contract) !== periodsOf(first.contract)))
        await recountCustomer(store, tenant, first.customer);
      await rows.counters.updateOne({ _id }, { $max: { value: version } }, { upsert: true });
      followed.set(_id, version);
    },
  };
};

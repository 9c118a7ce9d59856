import type { StoreContext } from '../../core/context.ts';
import type { DriftTicket } from './port.ts';

export const driftRepository = ({ rows }: Pick<StoreContext, 'rows'>) => ({
  async ofTenant(tenant: string): Promise<DriftTicket[]> {
    const found = await rows.drifts.find({ tenant }).sort({ _id: 1 }).toArray();
    return found.map(({ _id, ...drift }) => drift);
  },
  async put(drift: DriftTicket): Promise<void> {
    const _id = `${drift.tenant}/${drift.site}/${drift.product}`;
    await rows.drifts.replaceOne({ _id }, drift, { upsert: true });
  },
});

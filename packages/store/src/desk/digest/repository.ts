import { isScratchTenant } from '@perennial/domain/platform/vendor/scratch';
import type { StoreContext } from '../../core/context.ts';

export const digestRepository = ({ rows }: StoreContext) => ({
  /** Vendors with a register of their own, in order. */
  async tenants(): Promise<string[]> {
    const found: string[] = [];
    for (let last = ''; ;) {
      const [next] = await rows.registers
        .find({ tenant: { $gt: last } })
        .sort({ tenant: 1, register: 1, id: 1 })
        .limit(1)
        .toArray();
      if (!next) return found;
      if (!isScratchTenant(next.tenant)) found.push(next.tenant);
      last = next.tenant;
    }
  },
});

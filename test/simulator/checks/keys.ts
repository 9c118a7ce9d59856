/** A key reads nothing once its creator, or the person as whom it acts, is deactivated or erased. */
import { send } from '../world/client.ts';
import { type Fault, founderOf, type Vendor, type World } from '../world/model.ts';

export const keyFaults = async (world: World, vendor: Vendor): Promise<Fault[]> => {
  const faults: Fault[] = [];
  for (const { name, secret, holders } of vendor.keys.filter(({ hasEnded }) => hasEnded)) {
    const { status } = await send(world, { ...founderOf(vendor), token: secret }, '/v1/tickets?limit=1');
    if (status !== 401)
      faults.push({
        rule: 'readers',
        what: 'a key of somebody who has left still works',
        detail: `${name} of ${holders.map(({ email }) => email)} gets ${status}`,
      });
  }
  return faults;
};

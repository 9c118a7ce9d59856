import { setTimeout as sleep } from 'node:timers/promises';
import type { Fault } from '../world/model.ts';

/** Timers fire and jobs run between two reads, so only a fault that lasts through all of these pauses counts. */
const pausesMs = [1_000, 3_000, 8_000];

/** Those that `find` reports each time, except the `known` kinds. */
export const lastingFaults = async (
  find: () => Promise<Fault[]>,
  known: ReadonlySet<string> = new Set(),
): Promise<Fault[]> => {
  let lasting = (await find()).filter(({ what }) => !known.has(what));
  for (const pause of pausesMs) {
    if (lasting.length === 0) break;
    await sleep(pause);
    const before = new Set(lasting.map(({ what }) => what));
    lasting = (await find()).filter(({ what }) => before.has(what));
  }
  return lasting;
};

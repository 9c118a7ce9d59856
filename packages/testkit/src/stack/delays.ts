/** Makes the services of a stack slow at seeded moments, to bring out races that a fast machine hides. */
import type { Addresses } from '@perennial/devstack/ready';
import { seeded } from '../random.ts';
import { createNetwork } from './network.ts';

/**
 * Returns the settings that lead the services through the delays: the console's API responses, and the responses of
 * Temporal, for which the relay waits.
 */
export const delayingSettings = async (
  { intake, reporting, temporal }: Pick<Addresses, 'intake' | 'reporting' | 'temporal'>,
  seed: number,
): Promise<Record<string, string>> => {
  const random = seeded(seed);
  const through = async (address: string, share: number): Promise<string> => {
    const network = createNetwork(() => (random() < share ? random() * 800 : 0));
    return `127.0.0.1:${await network.forward(Number(address.split(':').at(-1)))}`;
  };
  return {
    INTAKE_INTERNAL_URL: `http://${await through(intake, 0.3)}`,
    REPORTING_INTERNAL_URL: `http://${await through(reporting, 0.3)}`,
    // One call makes several frames, and each of a process's calls waits behind a late one.
    TEMPORAL_ADDRESS: await through(temporal, 0.03),
  };
};

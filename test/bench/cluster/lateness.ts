import { signal, untilReady } from '@perennial/test-faults/cluster/faults';
import { latenessOf, openTickets } from '../clocks/event-lateness.ts';
import type { Part } from '../part.ts';
import type { World } from './world.ts';

/** The services that have no part in opening the tickets are paused meanwhile, to leave the CPU to the others. */
export const lateness: Part<World> = async (world, _reps, say) => {
  const { cluster } = world;
  const idle = [...cluster.processes.keys()].filter((name) => !/^(mongod|temporal|worker|mail)/.test(name));
  for (const name of idle) signal(cluster, name, 'SIGSTOP');
  const opened = await openTickets(world, say).finally(() => {
    for (const name of idle) signal(cluster, name, 'SIGCONT');
  });
  await untilReady(cluster);
  return latenessOf(world, opened, say);
};

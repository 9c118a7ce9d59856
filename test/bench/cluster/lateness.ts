import { signal, untilReady } from '@perennial/test-faults/cluster/faults';
import { latenessAmong } from '../clocks/event-lateness.ts';
import { openQuiet } from '../clocks/tickets.ts';
import type { Part } from '../part.ts';
import type { World } from './world.ts';

/** The services that have no part in opening the tickets are paused meanwhile, to leave the CPU to the others. */
export const lateness: Part<World> = async (world, _reps, say) => {
  const { cluster, tickets } = world;
  const idle = [...cluster.processes.keys()].filter((name) => !/^(mongod|temporal|worker|mail)/.test(name));
  for (const name of idle) signal(cluster, name, 'SIGSTOP');
  const quiet = await openQuiet(world, tickets, say).finally(() => {
    for (const name of idle) signal(cluster, name, 'SIGCONT');
  });
  await untilReady(cluster);
  return latenessAmong(world, quiet, say);
};

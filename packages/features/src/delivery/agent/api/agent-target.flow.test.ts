/** The contract of targets, kept by an agent that nobody can reach. */
import { contractPlan } from '@perennial/testkit/upgrade/contract-plan';
import { targetContract } from '@perennial/testkit/upgrade/target-contract';
import { afterAll, beforeAll } from 'vitest';
import { approve, aSiteAgent } from '../../../testing/site-agents.ts';
import { openWorld, type World } from '../../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld(() => ({ lookMs: 30 }));
  await approve(world, contractPlan);
});
afterAll(() => world.close());

targetContract({
  name: 'an agent behind a firewall',
  site: async (own) => {
    const agent = await aSiteAgent(world, own);
    agent.serve();
    return { folder: agent.folder, open: async () => agent.open(), close: agent.close };
  },
});

import type { AddCommands } from '@perennial/cli-kit/cli';
import { commands } from '@perennial/features/registry/cli';
import { addAgents } from './commands/agent/index.ts';
import { addFreezes } from './commands/fleet/freeze.ts';
import { addFleet } from './commands/fleet/index.ts';
import { addReleases } from './commands/release/index.ts';
import { addSiteTest } from './commands/site-test/index.ts';

/** The commands of maintenance, prevention and the contract year, in the order of `--help`. */
export const serviceCommands: readonly AddCommands[] = [
  addSiteTest,
  addReleases,
  addFreezes,
  addFleet,
  addAgents,
  ...commands,
];

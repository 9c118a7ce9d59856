import type { AddCommands } from '@perennial/cli-kit/cli';
import { commands } from '@perennial/features/registry/cli';
import { help as en } from '@perennial/features/registry/help-en';
import { help as zhCN } from '@perennial/features/registry/help-zh-CN';
import { addAgents } from './commands/agent/index.ts';
import { addFreezes } from './commands/fleet/freeze.ts';
import { addFleet } from './commands/fleet/index.ts';
import { addRecords } from './commands/record/index.ts';
import { addReleases } from './commands/release/index.ts';
import type { Help } from './help.ts';

/** The commands of maintenance, prevention and the contract year, in the order of `--help`. */
export const serviceCommands: readonly AddCommands[] = [
  addReleases,
  addFreezes,
  addFleet,
  addAgents,
  addRecords,
  ...commands,
];

export const serviceHelp: Help = { en, 'zh-CN': zhCN };

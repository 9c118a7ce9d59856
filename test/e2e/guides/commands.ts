/** The shell commands of the guides in docs/start, and the journey that runs each. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';

export const shellBlocks = (page) =>
  [...readFileSync(join(rootOf(), 'docs', page), 'utf8').matchAll(/^ *```sh\n(.*?)^ *```$/gms)].map(
    ([, block]) => block,
  );

/** The first match with `page: command` decides, so a new guide belongs to the last journey. */
const journeys = {
  'demo': /^demo:/,
  'migration': /^(live-cutover:|(roll-back|back-up-and-restore): perennial migrate)/,
  'upgrade': /^(connect-your-erp:|upgrade-a-site:|roll-back:|back-up-and-restore: perennial upgrade)/,
  'new-vendor': /^(getting-started|connect-a-mailbox|vendor-settings|back-up-and-restore):/,
  'manual-upgrade': /^upgrade-by-hand:/,
  'office': /^/,
};

const journeyOf = ({ page, line }) =>
  Object.keys(journeys).find((name) => journeys[name].test(`${page}: ${line}`));

export const commandsOf = (journey) =>
  readdirSync(join(rootOf(), 'docs/start'))
    .flatMap((file) =>
      shellBlocks(`start/${file}`)
        .flatMap((block) => block.trim().split('\n'))
        .map((line) => ({ page: file.replace(/\.md$/, ''), line: line.trim() })),
    )
    .filter((command) => journeyOf(command) === journey);

import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { listAt, numberAt, textAt } from '../../json.ts';
import { printPage } from '../../output/page.ts';
import { readerOf } from '../../output/reader.ts';
import { siteSheet, sitesTable, upgradeSheet } from '../../output/upgrade.ts';
import { windowSheet } from '../../output/upgrade-blockers.ts';

/** GET /v1/upgrades/{no}, .../sites, .../sites/{site} */
export const addUpgradeShow = (upgrade: Command, io: Io): void => {
  const command = upgrade
    .command('show')
    .description('one upgrade: phase, waves, what stands in the way; its sites; or one of them')
    .argument('<no>', 'e.g. U-1001')
    .option('--sites', 'all of its sites')
    .option('--site <id>', 'one site with its steps and checks');
  command.action(async (no: string, { sites, site }: { sites?: boolean; site?: string }) => {
    const flags = globalFlags(command);
    const reader = readerOf(io, flags);
    const more = site === undefined ? (sites ? ['sites'] : []) : ['sites', site];
    const request = { method: 'GET', path: path('v1', 'upgrades', no, ...more) } as const;
    const answer = await call(io, flags, 'intake', request);
    if (sites && site === undefined) {
      printPage(io, flags, answer, (items) => sitesTable(items, reader));
      return;
    }
    // Sites may be taken back after its end.
    const isStill = textAt(answer.json, 'outcome') !== '' && numberAt(answer.json, 'sites', 'open') === 0;
    if (site !== undefined || flags.json || isStill) {
      const sheet = site === undefined ? upgradeSheet : siteSheet;
      print(io, flags, answer, () => sheet(answer.json ?? null, reader));
      return;
    }
    // Whoever asks what it waits for hears of its sites, too.
    const progress = await call(io, flags, 'intake', {
      method: 'GET',
      path: path('v1', 'upgrades', no, 'progress'),
    });
    const atWork = listAt(progress.json, 'atWork');
    print(io, flags, answer, () =>
      [upgradeSheet(answer.json ?? null, reader, atWork), windowSheet(atWork, reader, io.now()).join('\n')]
        .filter((part) => part !== '')
        .join('\n\n'),
    );
  });
};

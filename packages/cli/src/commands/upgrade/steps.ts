/** Steps of an upgrade or, with `--site`, of one of its sites. */

import type { AddCommands } from '@perennial/cli-kit/cli';
import { type BodyOf, request } from '@perennial/cli-kit/http/api';
import { causedBy, integer, time } from '@perennial/cli-kit/options/common';
import { instant } from '@perennial/cli-kit/options/parse';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import type { SiteUpgrade, Upgrade } from '@perennial/client/client';
import type { PostedUpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/schema';
import type { SiteCommandName } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { siteSheet, upgradeSheet } from './render.ts';

export const addUpgradeSteps: AddCommands = (upgrade, cli) => {
  const command = (name: PostedUpgradeCommand | SiteCommandName) => upgrade.command(name).argument('<no>');
  const reasoned = (name: PostedUpgradeCommand | SiteCommandName) => command(name).option('--reason <text>');
  const ofUpgrade = <Name extends PostedUpgradeCommand>(
    name: Name,
    no: string,
    body: BodyOf<`/v1/upgrades/{no}/${Name}`>,
  ) =>
    cli.print(
      request<Upgrade>(cli, 'intake', 'POST', `/v1/upgrades/{no}/${name}`, { no, body }),
      upgradeSheet,
    );
  const ofSite = <Name extends SiteCommandName>(
    name: Name,
    no: string,
    site: string,
    body: BodyOf<`/v1/upgrades/{no}/sites/{site}/${Name}`>,
  ) =>
    cli.print(
      request<SiteUpgrade>(cli, 'intake', 'POST', `/v1/upgrades/{no}/sites/{site}/${name}`, {
        no,
        site,
        body,
      }),
      siteSheet,
    );

  for (const name of ['pause', 'abort'] as const)
    reasoned(name).action(async (no, options) => ofUpgrade(name, no, await withRequiredReason(cli, options)));

  command('resume')
    .option('--note <text>')
    .action((no, body) => ofUpgrade('resume', no, body));

  for (const name of ['skip', 'keep', 'release-writers'] as const)
    reasoned(name)
      .requiredOption('--site <id>')
      .action(async (no, { site, ...options }) =>
        ofSite(name, no, site, await withRequiredReason(cli, options)),
      );

  command('retry')
    .option('--site <id>')
    .option('--note <text>')
    .option('--run-again')
    .action((no, { site, ...body }) =>
      site === undefined ? ofUpgrade('retry', no, body) : ofSite('retry', no, site, body),
    );

  reasoned('accept')
    .option('--site <id>')
    .requiredOption('--finding <id>')
    .action(async (no, { site, ...options }) => {
      const body = await withRequiredReason(cli, options);
      await (site === undefined ? ofUpgrade('accept', no, body) : ofSite('accept', no, site, body));
    });

  reasoned('rollback')
    .option('--site <id>')
    .option('--now')
    .addOption(causedBy())
    .addOption(integer('--wave <number>'))
    .action(async (no, { site, ...options }) => {
      const body = await withRequiredReason(cli, options);
      await (site === undefined ? ofUpgrade('rollback', no, body) : ofSite('rollback', no, site, body));
    });

  reasoned('postpone')
    .requiredOption('--site <id>')
    .requiredOption('--until <date>')
    .action(async (no, { site, until: typed, ...options }) => {
      const until = typed.startsWith('+') ? instant(typed, cli.now()) : typed.replace(' ', 'T');
      await ofSite('postpone', no, site, { ...options, until });
    });

  reasoned('extend-window')
    .requiredOption('--site <id>')
    .addOption(time('--until <instant>', cli).makeOptionMandatory())
    .action(async (no, { site, ...options }) =>
      ofSite('extend-window', no, site, await withRequiredReason(cli, options)),
    );
};

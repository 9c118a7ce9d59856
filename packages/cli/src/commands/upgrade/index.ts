import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { printExample } from '@perennial/cli-kit/files/example';
import { planFiles } from '@perennial/cli-kit/files/plan';
import { reportSaved, saveFile } from '@perennial/cli-kit/files/write';
import { t } from '@perennial/cli-kit/language';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { lines, paragraphs } from '@perennial/cli-kit/output/format';
import { addWatch } from '@perennial/cli-kit/output/live';
import { upgradeStates } from '@perennial/domain/delivery/upgrade/run/rules';
import { addApprove, nextApproval } from '../approval/approve.ts';
import { windowsText } from './blockers.ts';
import { renderUpgrade, renderUpgradeLine } from './progress.ts';
import {
  outputSheet,
  scheduleSheet,
  siteSheet,
  sitesTable,
  upgradeReportSheet,
  upgradeSheet,
  upgradesTable,
} from './render.ts';
import { addUpgradeSetup } from './setup/index.ts';
import { addUpgradeSteps } from './steps.ts';
import { addTasks } from './tasks.ts';

export const addUpgrades: AddCommands = (program, cli) => {
  const { intake } = cli;
  const upgrade = program.command('upgrade');
  // An ID has only these characters, so anything else is a site's name.
  upgrade.hook('preAction', async (_, action) => {
    const site: unknown = action.getOptionValue('site');
    if (action.parent !== upgrade || typeof site !== 'string' || /^[a-z0-9._@-]*$/.test(site)) return;
    const { readSetup, requireNamed } = await import('./setup/ask.ts');
    action.setOptionValue('site', requireNamed((await readSetup(cli)).sites, site).id);
  });
  const command = (name: string) => upgrade.command(name).argument('<no>');
  const plans = planFiles(cli, {
    loadParser: async () =>
      (await import('@perennial/features/prevention/product/rules/resolve-plan')).parseUnresolvedPlan,
    check: (file) => intake.post('/v1/upgrades/check', { file }),
    create: (file, idempotencyKey) => intake.post('/v1/upgrades', { file, idempotencyKey }),
  });

  addUpgradeSetup(upgrade, cli);

  upgrade
    .command('example')
    .option('--manual')
    .action(({ manual }) => printExample(cli, manual ? 'upgrade-manual.yaml' : 'upgrade.yaml'));

  plans.addValidate(upgrade);

  upgrade
    .command('plan')
    .argument('<file>')
    .action((name) => plans.check(name, (check, findings) => lines(scheduleSheet(check), findings)));

  upgrade
    .command('start')
    .argument('<plan>')
    .option('--change <no>')
    .option('--ticket <no>')
    .option('--open-only')
    .action(async (plan, { openOnly, ...links }) => {
      const { no, idempotencyKey } = await plans.runOf(plan, /^U-\d+$/, links);
      await cli.print(
        openOnly
          ? intake.get('/v1/upgrades/{no}', { no })
          : intake.post('/v1/upgrades/{no}/start', { no, body: {}, idempotencyKey }),
        upgradeSheet,
      );
    });

  pagedCommand(upgrade, 'list')
    .addOption(choice('--state <state>', upgradeStates))
    .option('--release <id>')
    .action((query) => cli.printPage(intake.get('/v1/upgrades', { query }), upgradesTable));

  command('show')
    .option('--sites')
    .option('--site <id>')
    .option('--output')
    .action(async (no, { sites, site, output }) => {
      if (output && site === undefined) throw usage(t('upgrade.outputNeedsSite'));
      if (site !== undefined)
        return cli.print(
          intake.get('/v1/upgrades/{no}/sites/{site}', { no, site }),
          output ? outputSheet : siteSheet,
        );
      if (sites) return cli.printPage(intake.get('/v1/upgrades/{no}/sites', { no }), sitesTable);
      const reply = await intake.get('/v1/upgrades/{no}', { no });
      // Sites can still be rolled back after the upgrade has ended.
      const isIdle =
        cli.flags.json ||
        reply.body.isPart ||
        (reply.body.outcome !== undefined && reply.body.sites.open === 0);
      const active = isIdle ? [] : (await intake.get('/v1/upgrades/{no}/progress', { no })).body.atWork;
      const waiting = active.filter((one) => !reply.body.postponed?.some((moved) => moved.site === one.site));
      await cli.print(reply, (run) => paragraphs(upgradeSheet(run, active), windowsText(waiting, cli.now())));
    });

  addWatch(upgrade, cli, '/v1/upgrades/{no}/progress', { sheet: renderUpgrade, line: renderUpgradeLine });

  addApprove(upgrade, cli, async (no) => {
    const { body: run } = await intake.get('/v1/upgrades/{no}', { no });
    return nextApproval(cli, 'upgrade', run);
  });

  addUpgradeSteps(upgrade, cli);
  addTasks(upgrade, cli);

  plans.addReplace(
    upgrade,
    'replan',
    (upload) => intake.post('/v1/upgrades/{no}/replan', upload),
    upgradeSheet,
  );

  command('report')
    .option('--out <file>')
    .action(async (no, { out }) => {
      // A saved report may be passed on.
      const query = out === undefined ? {} : ({ reader: 'customer' } as const);
      const reply = await intake.get('/v1/upgrades/{no}/report', { no, query });
      if (out === undefined) return cli.print(reply, upgradeReportSheet);
      await saveFile(cli, out, `${out.endsWith('.json') ? reply.text : upgradeReportSheet(reply.body)}\n`);
      cli.printResult({ no, file: out }, reportSaved);
    });
};

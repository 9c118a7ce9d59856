/** The commands of the guided path. Their code is loaded on use, because its schemas would slow down every command. */
import type { AddCommands } from '@perennial/cli-kit/cli';

export const addUpgradeSetup: AddCommands = (upgrade, cli) => {
  const setup = upgrade.command('setup').action(async () => (await import('./guide.ts')).guide(cli));

  setup
    .command('person')
    .option('--role <role>')
    .option('--name <name>')
    .option('--email <address>')
    .option('--trained <date>')
    .option('--customer <name>')
    .action(async (options) => (await import('./person.ts')).addSigner(cli, options));

  setup
    .command('product')
    .option('--product <id>')
    .option('--engine <name>')
    .option('--read-version <command>')
    .option('--stop <command>')
    .option('--start <command>')
    .option('--install <command>')
    .option('--undo-install <command>')
    .option('--migrate <command>')
    .option('--page <path>')
    .option('--folders <list>')
    .option('--volatile <list>')
    .option('--databases <list>')
    .action(async (options) => (await import('./product.ts')).defineProduct(cli, options));

  setup
    .command('site')
    .option('--site <name>')
    .option('--customer <name>')
    .option('--staging')
    .option('--product <id>')
    .option('--installed <version>')
    .option('--url <url>')
    .option('--window <times>')
    .option('--folder <path>')
    .option('--new-agent')
    .action(async (options) => {
      const id = await (await import('./site.ts')).connectSite(cli, options);
      if (cli.line) await (await import('./test-sites.ts')).testSites(cli, id);
    });

  upgrade
    .command('new')
    .argument('[version]')
    .argument('[files...]')
    .option('--notes <text>')
    .option('--kind <kind>')
    .option('--from <range>')
    .option('--product <id>')
    .option('--sites <name...>')
    .option('--out <file>')
    .action(async (version, paths, options) =>
      (await import('./new-upgrade.ts')).newUpgrade(cli, { ...options, version, paths }),
    );
};

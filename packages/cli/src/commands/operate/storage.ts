import type { AddCommands } from '@perennial/cli-kit/cli';
import { t } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { failIfDamaged, runOptions } from './backup.ts';
import { dataCommand } from './stack.ts';

const load = () => import('@perennial/operator/storage/commands');

export const addStorage: AddCommands = (program, cli) => {
  const storage = program.command('storage');
  const printStatus = async (): Promise<void> => {
    const { status, statusText } = await load();
    cli.printResult(await status(runOptions(cli)), statusText);
  };

  dataCommand(storage, 'status').action(printStatus);

  dataCommand(storage, 'connect')
    .requiredOption('--endpoint <url>')
    .requiredOption('--bucket <name>')
    .requiredOption('--access-key-id <id>')
    .option('--region <name>')
    .option('--prefix <path>')
    .option('--virtual-host')
    .action(async (options) => {
      const secretAccessKey = (await cli.secret?.(t('operate.secretAccessKey'))) ?? '';
      const { connect } = await load();
      await connect(runOptions(cli), { ...options, secretAccessKey });
      await printStatus();
    });

  dataCommand(storage, 'move')
    .addOption(choice('--to <storage>', ['s3', 'mongodb'] as const).makeOptionMandatory())
    .action(async ({ to }) => {
      const { move, reportText } = await load();
      const report = await move(runOptions(cli), to);
      cli.printResult(report, () => reportText('moved', report));
      failIfDamaged(report);
    });

  dataCommand(storage, 'verify').action(async () => {
    const { verify, reportText } = await load();
    const report = await verify(runOptions(cli));
    cli.printResult(report, () => reportText('verified', report));
    failIfDamaged(report);
  });

  dataCommand(storage, 'clean')
    .option('--yes')
    .action(async ({ yes = false }) => {
      const { clean, cleanText } = await load();
      cli.printResult(await clean(runOptions(cli), yes), (count) => cleanText(count, yes));
    });

  dataCommand(storage, 'disconnect').action(async () => {
    const { disconnect } = await load();
    await disconnect(runOptions(cli));
    await printStatus();
  });
};

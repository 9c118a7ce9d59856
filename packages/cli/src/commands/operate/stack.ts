/** Commands that start, stop and check Perennial. Each loads its implementation only when it runs. */

import { Argument, type Command } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, failure } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { joined } from '@perennial/cli-kit/output/format';

const processes = ['intake', 'notification', 'reporting', 'console', 'worker', 'copy-worker', 'all'] as const;

/** `--data` is a global option; commands declare it again only to show it in their help. */
export const dataCommand = (program: Command, name: string) => program.command(name).option('--data <dir>');

export const addStack: AddCommands = (program, cli) => {
  const { cwd, flags } = cli;
  const log = (line: string): void => cli.err(`${line}\n`);

  dataCommand(program, 'up')
    .option('--port-base <n>')
    .option('--demo')
    .option('--no-demo')
    .option('--no-stories')
    .option('--no-runs')
    .option('--fresh')
    .option('--detach')
    .action(async (options) => {
      const { upCommand } = await import('@perennial/operator/run/up');
      // An interrupted start may leave connections open.
      process.exit(await upCommand({ ...options, data: flags.data }, cwd, log));
    });

  dataCommand(program, 'down').action(async () => {
    const { downCommand } = await import('@perennial/operator/run/down');
    cli.out(`${await downCommand(flags.data ?? cli.settings.data, cwd)}\n`);
  });

  program
    .command('serve')
    .addArgument(new Argument('<process>').choices(processes))
    .action(async (name) => {
      const { serve } = await import('@perennial/operator/run/serve');
      process.exit(await serve(name, log));
    });

  program.command('setup').action(async () => {
    const { setupCommand } = await import('@perennial/operator/run/setup');
    await setupCommand({ data: flags.data, cwd }, (line) => cli.out(`${line}\n`));
  });

  program
    .command('promote')
    .argument('<build>')
    .action(async (build) => {
      const { promoteCommand } = await import('@perennial/operator/run/promote');
      await promoteCommand({ data: flags.data, cwd }, build);
      cli.printResult({ build }, () => t('operate.promoted', { build }));
    });

  program.command('doctor').action(async () => {
    const { diagnose, reportText } = await import('@perennial/operator/doctor/doctor');
    const report = await diagnose({ data: flags.data, cwd });
    cli.printResult(report, reportText);
    const checks = (status: string): string =>
      joined(', ', ...report.checks.map((one) => one.status === status && one.name));
    if (checks('failed')) throw failure(t('operate.failed', { checks: checks('failed') }));
    if (!report.ok)
      throw new CliFailure(exitCode.unavailable, [t('operate.notChecked', { checks: checks('unknown') })]);
  });
};

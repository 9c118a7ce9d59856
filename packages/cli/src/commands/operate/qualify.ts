import type { AddCommands } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, failure } from '@perennial/cli-kit/failure';
import { locale, t } from '@perennial/cli-kit/language';
import { joined, labelled, lines } from '@perennial/cli-kit/output/format';
import { runOptions } from './backup.ts';
import { dataCommand } from './stack.ts';

export const addQualify: AddCommands = (program, cli) => {
  dataCommand(program, 'qualify')
    .requiredOption('--out <folder>')
    .option('--tester <name>')
    .action(async ({ out, tester }) => {
      const { qualify } = await import('@perennial/operator/qualify/qualify');
      const text = (await import('@perennial/messages/platform/qualify')).qualifyMessages(locale());
      const options = { ...runOptions(cli), intake: cli.flags.intake, out, tester };
      const report = await qualify(options, ({ no, name, result, error }) =>
        options.log(labelled(`${no} ${text(name)}`, text(result), error)),
      );
      cli.printResult(report, ({ no, result, files }) => lines(labelled(no, text(result)), ...files));
      const checks = joined(', ', ...report.checks.map(({ no, result }) => result === report.result && no));
      if (report.result === 'failed') throw failure(t('operate.failed', { checks }));
      if (report.result === 'inconclusive')
        throw new CliFailure(exitCode.unavailable, [t('operate.notChecked', { checks })]);
    });
};

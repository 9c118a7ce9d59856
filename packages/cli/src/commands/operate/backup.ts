import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { dataCommand } from './stack.ts';

export const runOptions = (cli: Cli) => ({
  data: cli.flags.data,
  cwd: cli.cwd,
  signal: cli.signal,
  log: (line: string) => cli.err(`${line}\n`),
});

export const failIfDamaged = ({ damaged }: { damaged: readonly unknown[] }): void => {
  if (damaged.length > 0) throw failure(t('operate.damagedFiles', { count: damaged.length }));
};

/** Backup, restore and reconcile. Each loads its implementation only when it runs. */
export const addBackup: AddCommands = (program, cli) => {
  dataCommand(program, 'backup')
    .argument('[file]')
    .action(async (file) => {
      const { backup } = await import('@perennial/operator/backup/backup');
      const { backupLines } = await import('@perennial/operator/backup/report');
      const result = await backup({ ...runOptions(cli), file });
      cli.printResult(result, () => backupLines(result).join('\n'));
      if (result.unreachable > 0) throw failure(t('operate.incompleteBackup', { count: result.unreachable }));
      failIfDamaged(result);
    });

  dataCommand(program, 'restore')
    .argument('<file>')
    .option('--keep-temporal')
    .option('--copy-to <path>')
    .option('--no-copy')
    .option('--yes')
    .action(async (file, { keepTemporal, copyTo, copy, yes }) => {
      const { restore } = await import('@perennial/operator/backup/restore');
      const { restoreLines } = await import('@perennial/operator/backup/report');
      const confirm = async (takenAt: string): Promise<void> => {
        if (yes || !cli.line) return;
        const answer = await cli.line(t('operate.confirmRestore', { takenAt }));
        if (!/^y(es)?$/i.test(answer.trim())) throw failure(t('operate.notRestored'));
      };
      cli.printResult(
        await restore({ ...runOptions(cli), file, keepTemporal, copyTo, copy, confirm }),
        (result) => restoreLines(result).join('\n'),
      );
    });

  dataCommand(program, 'move-out')
    .argument('[file]')
    .action(async (file) => {
      const { moveOut, moveOutLines } = await import('@perennial/operator/move/move-out');
      const result = await moveOut({ ...runOptions(cli), file });
      cli.printResult(result, () => moveOutLines(result).join('\n'));
      failIfDamaged(result);
    });

  dataCommand(program, 'reconcile')
    .option('--dry-run')
    .option('--vendor <id>')
    .action(async ({ dryRun = false, vendor }) => {
      const { reconcileCommand, reconcileLines } = await import('@perennial/operator/reconcile/command');
      const result = await reconcileCommand({ ...runOptions(cli), dryRun, tenant: vendor });
      cli.printResult(result, () => reconcileLines(result).join('\n'));
      const count = result.unresolved.length;
      if (count > 0) throw failure(t('operate.unresolved', { count }));
    });
};

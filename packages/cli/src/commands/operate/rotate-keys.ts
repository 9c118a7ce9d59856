import { Option } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import { lines, paragraphs } from '@perennial/cli-kit/output/format';
import type { RotateResult } from '@perennial/operator/keys/rotate';
import { runOptions } from './backup.ts';
import { dataCommand } from './stack.ts';

const rotationText = ({ masterKey, files, signingKeys }: RotateResult): string =>
  paragraphs(
    masterKey &&
      lines(
        t('rotate.master', { id: masterKey.id, count: masterKey.count }),
        t('rotate.oldBackups', { id: masterKey.retired }),
        files ? t('rotate.files', files) : t('rotate.removeOld'),
      ),
    signingKeys.length > 0 &&
      lines(t('rotate.signing'), ...signingKeys.map(({ publicKey }) => `  ${publicKey}`)),
    t('rotate.backUp'),
  );

export const addRotateKeys: AddCommands = (program, cli) => {
  dataCommand(program, 'rotate-keys')
    .addOption(new Option('--only <key>').choices(['master', 'signing'] as const))
    .option('--reason <text>')
    .action(async (options) => {
      const { reason } = await withRequiredReason(cli, options);
      const { rotateKeys } = await import('@perennial/operator/keys/rotate');
      const result = await rotateKeys({ ...runOptions(cli), reason, only: options.only });
      cli.printResult(result, rotationText);
      const [values, vendors] = [result.masterKey?.unreadable.join(', '), result.skipped.join(', ')];
      if (values || vendors)
        throw failure(
          lines(values && t('rotate.unreadable', { values }), vendors && t('rotate.skipped', { vendors })),
        );
    });
};

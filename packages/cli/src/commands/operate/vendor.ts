/** Commands that give a vendor its administrator. They need the store and the master key, not a login. */

import type { AddCommands } from '@perennial/cli-kit/cli';
import { t } from '@perennial/cli-kit/language';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import { formatTime, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { heading } from '@perennial/cli-kit/output/table';
import { dataCommand } from './stack.ts';

// The labels `invitation` and `key` are the same in every language, so that scripts can find them.
const invitationText = ({
  invitation,
  invitationExpiresAt,
}: Record<'invitation' | 'invitationExpiresAt', string | null>): string =>
  invitation
    ? `invitation: ${invitation}\n  ${t('operate.invitation', { time: formatTime(invitationExpiresAt) })}`
    : t('operate.noInvitation');

const keyText = ({ key, keyExpiresAt }: Record<'key' | 'keyExpiresAt', string | null>): string =>
  key
    ? paragraphs(
        `key: ${key}\n  ${t('operate.key', { time: formatTime(keyExpiresAt) })}`,
        labelled(heading('nextStep'), 'perennial customer add --id ID --name NAME --site SITE'),
        t('operate.upgrades'),
      )
    : t('operate.noKey');

export const addVendor: AddCommands = (program, cli) => {
  const command = (name: string) =>
    dataCommand(program, name)
      .option('--vendor <id>')
      .option('--admin-name <name>')
      .option('--admin-email <address>');
  const target = async () =>
    (await import('@perennial/operator/target')).resolveTarget({ cwd: cli.cwd, data: cli.flags.data });

  command('init')
    .option('--name <name>')
    .option('--small-team')
    .action(async (options) => {
      const { checkOptions } = await import('@perennial/cli-kit/options/check');
      const given = checkOptions(
        (await import('@perennial/domain/platform/vendor/schema')).newVendor,
        options,
      );
      const { initVendor } = await import('@perennial/operator/vendor/init');
      cli.printResult(await initVendor(await target(), given), (result) => {
        const { created, vendor, adminEmail: email } = result;
        const summary = t(created ? 'operate.vendorCreated' : 'operate.vendorExists', { vendor });
        return paragraphs(
          lines(summary, email && t('operate.administrator', { email })),
          invitationText(result),
          keyText(result),
        );
      });
    });

  command('recover-admin')
    .option('--reason <text>')
    .action(async (options) => {
      const { checkOptions } = await import('@perennial/cli-kit/options/check');
      const given = checkOptions(
        (await import('@perennial/domain/platform/vendor/schema')).adminRecovery,
        await withRequiredReason(cli, options),
      );
      const { recoverAdmin } = await import('@perennial/operator/vendor/recover-admin');
      cli.printResult(await recoverAdmin(await target(), given), (result) =>
        paragraphs(
          t(result.accountReset ? 'operate.accountReset' : 'operate.administrator', {
            email: result.adminEmail,
          }),
          invitationText(result),
        ),
      );
    });
};

/** The signed-in user's own password and sessions. */
import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';

export const addAccount: AddCommands = (program, cli) => {
  const { intake } = cli;
  const account = program.command('account');

  account.command('password').action(async () => {
    if (!cli.secret) throw usage(t('identity.needsTerminal'));
    const password = await cli.secret(t('identity.password'));
    const newPassword = await cli.secret(t('identity.newPassword'));
    if (newPassword !== (await cli.secret(t('identity.repeatPassword'))))
      throw usage(t('identity.passwordsDiffer'));
    await cli.print(intake.post('/auth/password', { body: { password, newPassword } }), () =>
      t('identity.passwordChanged'),
    );
  });

  account.command('sessions').action(() =>
    cli.printPage(intake.get('/v1/sessions'), (sessions) =>
      wideTable(
        sessions.map(({ id, createdAt, seenAt, userAgent, current }) => ({
          id,
          started: formatTime(createdAt),
          lastSeen: formatTime(seenAt),
          details: current ? t('identity.thisSession') : userAgent,
        })),
      ),
    ),
  );

  account
    .command('end-session')
    .argument('<id>')
    .option('--reason <text>')
    .action(async (id, { reason }) => {
      await intake.delete('/v1/sessions/{id}', { id, reason: await requireReason(cli, reason) });
      cli.printResult({ id }, () => t('identity.sessionEnded', { id }));
    });
};

import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { causeOf, usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { requireReason, withReason } from '@perennial/cli-kit/options/reason';
import { formatTime } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';
import type { Secret } from '@perennial/client/client';

const secretsTable = (secrets: Secret[]): string =>
  wideTable(secrets.map(({ name, createdAt, by }) => ({ name, time: formatTime(createdAt), actor: by })));

/** Never from an argument, which would show in the shell's history and the process list. */
const readValue = async (cli: Cli): Promise<string> => {
  if (!cli.secretText) throw usage(t('identity.noSecretPrompt'));
  const value = await cli.secretText(t('identity.secretValue')).catch((error: unknown) => {
    throw usage(t('identity.secretUnreadable', { cause: causeOf(error) }));
  });
  if (value === '') throw usage(t('identity.secretEmpty'));
  return value;
};

export const addSecrets: AddCommands = (program, cli) => {
  const { intake } = cli;
  const secret = program.command('secret');

  secret
    .command('put')
    .argument('<name>')
    .option('--reason <text>')
    .action(async (name, options) => {
      const value = await readValue(cli);
      const reply = withReason(cli, options.reason, (reason) =>
        intake.post('/v1/secrets', { body: { name, value, reason } }),
      );
      await cli.print(reply, (one) => secretsTable([one]));
    });

  secret.command('list').action(() => cli.printPage(intake.get('/v1/secrets'), secretsTable));

  secret
    .command('delete')
    .argument('<name>')
    .option('--reason <text>')
    .action(async (name, { reason }) =>
      cli.print(
        intake.delete('/v1/secrets/{name}', { name, reason: await requireReason(cli, reason) }),
        (one) => secretsTable([one]),
      ),
    );
};

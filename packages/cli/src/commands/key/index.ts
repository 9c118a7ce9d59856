import type { AddCommands } from '@perennial/cli-kit/cli';
import { named, t } from '@perennial/cli-kit/language';
import { choice, time } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';
import type { ApiKey } from '@perennial/client/client';
import { roles } from '@perennial/domain/scope/rules';

const keysTable = (keys: ApiKey[]): string =>
  wideTable(
    keys.map(({ id, name, role, customer, prefix, createdBy, expiresAt, revokedAt, authorised }) => ({
      id,
      name,
      role: named('role', role),
      customer,
      prefix,
      createdBy: createdBy?.join(', '),
      expires: formatTime(expiresAt),
      revoked: formatTime(revokedAt),
      ...(keys.some((one) => one.authorised) && { authorised: formatTime(authorised?.at) }),
    })),
  );

export const addKeys: AddCommands = (program, cli) => {
  const { intake } = cli;
  const key = program.command('key');

  key
    .command('create')
    .requiredOption('--name <text>')
    .addOption(choice('--role <role>', roles).makeOptionMandatory())
    .option('--customer <id>')
    .option('--person <id>')
    .option('--period <period>')
    .addOption(time('--expires <when>', cli).makeOptionMandatory())
    .action(async ({ expires: expiresAt, ...options }) => {
      await cli.print(intake.post('/v1/keys', { body: { ...options, expiresAt } }), ({ secret }) => secret);
      cli.note(t('identity.keyShownOnce'));
    });

  key.command('list').action(() => cli.printPage(intake.get('/v1/keys'), keysTable));

  key
    .command('rotate')
    .argument('<id>')
    .option('--reason <text>')
    .action(async (id, { reason }) => {
      const body = { reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/keys/{id}/rotate', { id, body }), ({ secret }) => secret);
      cli.note(t('identity.keyShownOnce'));
    });

  key
    .command('revoke')
    .argument('<id>')
    .option('--reason <text>')
    .action(async (id, { reason }) =>
      cli.print(intake.delete('/v1/keys/{id}', { id, reason: await requireReason(cli, reason) }), (one) =>
        keysTable([one]),
      ),
    );

  key
    .command('ours')
    .action(() =>
      cli.print(intake.get('/v1/customer-access'), ({ keys }) =>
        keys.length === 0 ? t('output.empty') : keysTable(keys),
      ),
    );

  key
    .command('authorise')
    .argument('<id>')
    .option('--withdraw')
    .option('--reason <text>')
    .action(async (id, { withdraw, reason }) => {
      const body = { authorised: !withdraw, reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/keys/{id}/authorisation', { id, body }), (one) => keysTable([one]));
    });

  key
    .command('rotate-data')
    .option('--reason <text>')
    .action(async ({ reason }) =>
      cli.print(
        intake.post('/v1/data-keys/rotate', { body: { reason: await requireReason(cli, reason) } }),
        ({ id }) => id,
      ),
    );
};

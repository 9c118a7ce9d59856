import type { AddCommands } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode } from '@perennial/cli-kit/failure';
import { named, t } from '@perennial/cli-kit/language';
import { choice, time } from '@perennial/cli-kit/options/common';
import { needsReason, withRequiredReason } from '@perennial/cli-kit/options/reason';
import { formatTime, labelled } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';
import type { Account } from '@perennial/client/client';
import { roles } from '@perennial/domain/scope/rules';
import { locales } from '@perennial/messages/translate';
import { createdText, registerOf } from '../register/rows.ts';
import { addErase } from './erase.ts';

/** The API rejects a future date, and this machine's clock may be slightly ahead. */
const skewMs = 60_000;

const accountsTable = (accounts: Account[]): string =>
  wideTable(
    accounts.map((account) => ({
      person: account.person,
      email: account.email,
      role: account.roles.map(({ id, role }) => `${named('role', role)} (${id.slice(0, 8)})`).join(', '),
      customer: account.customer,
      lockedUntil: formatTime(account.lockedUntil),
      signing: t(account.signingSuspended ? 'identity.signingSuspended' : 'identity.signingAllowed'),
    })),
  );

type OwnKey = { id: string; name: string; person?: string };

const dutyLines = (person: string, duties: { message: string }[], keys: OwnKey[]): string =>
  [
    ...duties.map(({ message }) => message),
    ...keys.map((key) =>
      key.person === person
        ? t('identity.personalKey', { name: key.name })
        : t('identity.createdKey', { id: key.id, name: key.name }),
    ),
  ].join('\n');

export const addPeople: AddCommands = (program, cli) => {
  const { intake } = cli;
  const user = program.command('user');
  const command = (name: string) => user.command(name).argument('<person>');
  const expires = () => time('--expires <when>', cli).makeOptionMandatory();

  command('add')
    .requiredOption('--name <name>')
    .requiredOption('--email <address>')
    .option('--customer <id>')
    .addOption(choice('--locale <locale>', locales))
    .action(async (id, { name, email, ...more }) => {
      // Without a reason, the API refuses to overwrite an existing person.
      const reply = await registerOf(cli, 'people')
        .put({ id, name, contacts: { email }, ...more })
        .catch((error: unknown) => {
          if (!needsReason(error)) throw error;
          throw new CliFailure(exitCode.conflict, [t('identity.personExists', { id })]);
        });
      await cli.print(reply, ({ created }) => labelled(id, createdText(created === 1)));
    });

  command('invite')
    .option('--email <address>')
    .option('--reason <text>')
    .action(async (id, options) =>
      cli.print(
        intake.post('/v1/people/{id}/invite', { id, body: await withRequiredReason(cli, options) }),
        ({ email, expiresAt }) => t('identity.invited', { id, email, time: formatTime(expiresAt) }),
      ),
    );

  command('handover')
    .option('--to <person>')
    .option('--reason <text>')
    .action(async (id, { to, ...options }) => {
      if (to === undefined)
        return cli.print(
          intake.get('/v1/people/{id}/handover', { id }),
          ({ items, keys }) => dutyLines(id, items, keys) || t('output.empty'),
        );
      const body = await withRequiredReason(cli, { to, ...options });
      return cli.print(
        intake.post('/v1/people/{id}/handover', { id, body }),
        ({ reassigned, remaining, keys }) =>
          `${t('identity.handedOver', { to, count: reassigned.length, remaining: remaining.length })}\n${dutyLines(id, remaining, keys)}`,
      );
    });

  user.command('list').action(() => cli.printPage(intake.get('/v1/people'), accountsTable));

  command('training')
    .option('--course <id>')
    .option('--course-version <text>')
    .addOption(time('--date <when>', cli))
    .addOption(expires())
    .action((person, { course = 'signing', courseVersion: version = '1', date, expires: expiresAt }) => {
      const body = {
        person,
        course,
        version,
        date: date ?? new Date(cli.now() - skewMs).toISOString(),
        expiresAt,
      };
      return cli.print(intake.post('/v1/training', { body }), (record) =>
        t('identity.trained', { person, course, time: formatTime(record.expiresAt) }),
      );
    });

  command('grant')
    .addOption(choice('--role <role>', roles).makeOptionMandatory())
    .addOption(time('--from <when>', cli))
    .option('--period <period>')
    .addOption(expires())
    .option('--reason <text>')
    .action(async (id, { expires: expiresAt, ...options }) =>
      // The grant's ID comes first, so that scripts can pass it to `user revoke`.
      cli.print(
        intake.post('/v1/people/{id}/roles', {
          id,
          body: await withRequiredReason(cli, { ...options, expiresAt }),
        }),
        (grant) => `${grant.id} ${id} ${named('role', grant.role)} -> ${formatTime(grant.expiresAt)}`,
      ),
    );

  command('revoke')
    .argument('<grant>')
    .option('--reason <text>')
    .action(async (id, grant, options) =>
      cli.print(
        intake.post('/v1/people/{id}/roles/{grant}/revoke', {
          id,
          grant,
          body: await withRequiredReason(cli, options),
        }),
        ({ role }) => t('identity.revoked', { id, grant, role: named('role', role) }),
      ),
    );

  command('reset')
    .addOption(choice('--what <what>', ['password', 'totp']).makeOptionMandatory())
    .option('--account <id>')
    .option('--reason <text>')
    .action(async (id, options) =>
      cli.print(
        intake.post('/v1/people/{id}/reset', { id, body: await withRequiredReason(cli, options) }),
        ({ account }) => t('identity.reset', { id, account, what: options.what }),
      ),
    );

  addErase(user, cli);
};

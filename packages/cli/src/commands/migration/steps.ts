import { randomUUID } from 'node:crypto';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { type BodyOf, request } from '@perennial/cli-kit/http/api';
import type { Reply } from '@perennial/cli-kit/http/send';
import { causedBy, integer } from '@perennial/cli-kit/options/common';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import type { Migration } from '@perennial/client/client';
import type { MigrationCommandName } from '@perennial/domain/delivery/migration/run/commands/rules';
import { migrationSheet } from './render.ts';

/** Sends one retry for each blocked table. */
const retryAll = async (cli: Cli, no: string, note: string | undefined): Promise<Reply<Migration>> => {
  const retry = (table: string | undefined, idempotencyKey?: string) =>
    cli.intake.post('/v1/migrations/{no}/retry', { no, body: { table, note }, idempotencyKey });
  const { blockers } = (await cli.intake.get('/v1/migrations/{no}', { no })).body;
  const [first, ...others] = new Set(blockers.map(({ table }) => table));
  let reply = await retry(first);
  // Retrying a check of all tables clears all its blockers at once. `--idempotency-key` covers only one request.
  for (const table of others)
    if (reply.body.blockers.some((blocker) => blocker.table === table))
      reply = await retry(table, randomUUID());
  return reply;
};

export const addMigrationSteps: AddCommands = (migrate, cli) => {
  const command = (name: MigrationCommandName) => migrate.command(name).argument('<no>');
  const step = <Name extends MigrationCommandName>(
    name: Name,
    no: string,
    body: BodyOf<`/v1/migrations/{no}/${Name}`>,
  ) =>
    cli.print(
      request<Migration>(cli, 'intake', 'POST', `/v1/migrations/{no}/${name}`, { no, body }),
      migrationSheet,
    );

  command('retry')
    .option('--table <name>')
    .option('--note <text>')
    .action((no, body) =>
      body.table === undefined
        ? cli.print(retryAll(cli, no, body.note), migrationSheet)
        : step('retry', no, body),
    );

  command('pause')
    .option('--reason <text>')
    .action(async (no, options) => step('pause', no, await withRequiredReason(cli, options)));

  command('abort')
    .option('--reason <text>')
    .option('--skip-blocked')
    .action(async (no, options) => step('abort', no, await withRequiredReason(cli, options)));

  command('resume')
    .option('--note <text>')
    .action((no, body) => step('resume', no, body));

  command('throttle')
    .option('--note <text>')
    .addOption(integer('--lanes <n>'))
    .addOption(integer('--rows-per-second <n>'))
    .option('--off')
    .action((no, body) => step('throttle', no, body));

  command('accept-risk')
    .option('--table <name>')
    .requiredOption('--finding <id>')
    .option('--approval <no>')
    .action((no, body) => step('accept-risk', no, body));

  command('cutover')
    .option('--done <id...>')
    .action((no, { done = [] }) => step('cutover', no, { checklist: done }));

  command('rollback')
    .option('--reason <text>')
    .addOption(causedBy())
    .action(async (no, options) => step('rollback', no, await withRequiredReason(cli, options)));

  command('request-sign-off').action((no) => step('request-sign-off', no, {}));

  command('finish-hypercare')
    .option('--note <text>')
    .action((no, body) => step('finish-hypercare', no, body));

  command('add-issue')
    .argument('<ticket>')
    .action((no, ticket) => step('add-issue', no, { ticket }));
};

import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import type { Reply } from '@perennial/cli-kit/http/send';
import { t } from '@perennial/cli-kit/language';
import { bodyOptions } from '@perennial/cli-kit/options/body';
import { grid } from '@perennial/cli-kit/output/table';
import type { BulkResult } from '@perennial/client/client';
import { commandNames, ticketSteps } from './steps.ts';

const actions = ['assign', 'updates', 'priority', 'tag', 'major-incident', 'close'] as const;

/** Prints each ticket's result, and fails if any ticket did. */
const report = async (cli: Cli, pending: Promise<Reply<BulkResult>>): Promise<void> => {
  const reply = await pending;
  await cli.print(reply, ({ items }) =>
    items.length === 0
      ? t('output.empty')
      : grid(
          [],
          items.map(({ no, error }) => [no, error?.message ?? t('ticket.bulkDone')]),
        ),
  );
  const { failed, items } = reply.body;
  if (failed === 0) return;
  throw failure(t('ticket.bulkFailed', { failed, total: items.length }));
};

export const addBulk: AddCommands = (ticket, cli) => {
  const bulk = ticket.command('bulk');
  for (const action of actions) {
    const command = bulk.command(commandNames[action] ?? action).argument('<tickets...>');
    const body = bodyOptions<BodyOf<`/v1/tickets/{no}/${typeof action}`>>(command, cli, ticketSteps[action]);
    command.action((tickets) => {
      const request = { tickets, action, body: body() } as BodyOf<'/v1/tickets/bulk'>;
      return report(cli, cli.intake.post('/v1/tickets/bulk', { body: request }));
    });
  }
  const announce = ticket.command('announce').argument('<incident>');
  const { seenSeq: _, ...options } = ticketSteps.updates;
  const body = bodyOptions<BodyOf<'/v1/major-incidents/{no}/updates'>>(announce, cli, options);
  announce.action((no) =>
    report(cli, cli.intake.post('/v1/major-incidents/{no}/updates', { no, body: body() })),
  );
};

import type { Command } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { writeOut } from '@perennial/cli-kit/files/write';
import { type BodyOf, targetOf } from '@perennial/cli-kit/http/api';
import { open as openRequest } from '@perennial/cli-kit/http/send';
import { t } from '@perennial/cli-kit/language';
import { type BodyOptions, bodyOptions, required } from '@perennial/cli-kit/options/body';
import { choice, pagedCommand, time } from '@perennial/cli-kit/options/common';
import { instant, wholeNumber } from '@perennial/cli-kit/options/parse';
import { clockStates } from '@perennial/domain/contracts/sla/rules';
import {
  impacts,
  levels,
  requestKinds,
  ticketChannels,
  ticketStates,
  ticketTypes,
  urgencies,
} from '@perennial/domain/desk/ticket/rules';
import { addBulk } from './bulk.ts';
import { explanationSheet } from './explain.ts';
import { clocksTable, ticketSheet, ticketsTable, timelineTable } from './render.ts';
import { addTicketSteps, customFieldOptions } from './steps.ts';

const openOptions: BodyOptions<BodyOf<'/v1/tickets'>> = {
  'title': required('--title <text>'),
  'description': required('--description <text>'),
  'module': required('--module <id>'),
  'site': required('--site <id>'),
  'impact': required('--impact <impact>', { choices: impacts }),
  'urgency': required('--urgency <urgency>', { choices: urgencies }),
  'requester.name': required('--requester <name>'),
  'requester.email': '--email <address>',
  'requester.phone': '--phone <number>',
  'type': { flags: '--type <type>', choices: ticketTypes },
  'level': { flags: '--level <level>', choices: levels },
  'levelReason': '--level-reason <text>',
  'channel': { flags: '--channel <channel>', choices: ticketChannels },
  'reportedAt': { flags: '--reported-at <instant>', parse: instant },
  'dataScope': '--data-scope <text>',
  'requestKind': { flags: '--request-kind <kind>', choices: requestKinds },
  'estimate.hours': { flags: '--hours <n>', parse: wholeNumber },
  'estimate.note': '--estimate-note <text>',
  'attachments': { flags: '--attach <sha256>', repeat: true },
  ...customFieldOptions,
};

const withFilters = (command: Command) =>
  command
    .addOption(choice('--state <state>', ticketStates))
    .addOption(choice('--level <level>', levels))
    .option('--customer <id>')
    .option('--module <id>')
    .option('--assignee <person>')
    .option('--tag <tag>')
    .option('--major-incident <no>')
    .addOption(choice('--sla <state>', clockStates))
    .option('--request-type <no>')
    .option('--field <key=value>');

export const addTickets: AddCommands = (program, cli) => {
  const { intake } = cli;
  const ticket = program.command('ticket');

  const open = ticket.command('open');
  const body = bodyOptions(open, cli, openOptions);
  open.action(async () => {
    const reply = await intake.post('/v1/tickets', { body: body() });
    await cli.print(reply, ticketSheet);
    if (reply.status === 202) cli.err(`${t('ticket.deferred')}\n`);
  });

  withFilters(pagedCommand(ticket, 'list')).action((query) =>
    cli.printPage(intake.get('/v1/tickets', { query }), ticketsTable),
  );

  ticket
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(intake.get('/v1/tickets/{no}', { no }), ticketSheet));

  pagedCommand(ticket, 'timeline')
    .argument('<no>')
    .action((no, query) =>
      cli.printPage(intake.get('/v1/tickets/{no}/timeline', { no, query }), timelineTable),
    );

  ticket
    .command('clocks')
    .argument('<no>')
    .action((no) => cli.printPage(intake.get('/v1/tickets/{no}/clocks', { no }), clocksTable));

  ticket
    .command('explain')
    .argument('<no>')
    .option('--clock <name>')
    .addOption(time('--as-of <instant>', cli))
    .action((no, query) =>
      cli.print(intake.get('/v1/tickets/{no}/explain', { no, query }), explanationSheet),
    );

  withFilters(ticket.command('export'))
    .requiredOption('--out <file>')
    .action(async ({ out, ...query }) => {
      const response = await openRequest({
        ...targetOf(cli, 'intake'),
        path: '/v1/ticket-export/table',
        query: { ...query, ...(/\.xlsx$/i.test(out) && { format: 'xlsx' }) },
      });
      await writeOut(cli, out, Buffer.from(await response.arrayBuffer()));
    });

  ticket
    .command('resend')
    .argument('<no>')
    .requiredOption('--address <address>')
    .option('--to <email>')
    .action((no, body) =>
      cli.print(intake.post('/v1/tickets/{no}/deliveries/resend', { no, body }), ticketSheet),
    );

  ticket
    .command('apply-reply')
    .argument('<no>')
    .requiredOption('--reply <no>')
    .option('--text <text>')
    .action((no, options) =>
      cli.print(intake.post('/v1/tickets/{no}/apply-reply', { no, body: options }), ticketSheet),
    );

  addTicketSteps(ticket, cli);
  addBulk(ticket, cli);
};

import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { bodyOptions, required } from '@perennial/cli-kit/options/body';
import { pagedCommand } from '@perennial/cli-kit/options/common';
import { number, repeated } from '@perennial/cli-kit/options/kinds';
import { decimal } from '@perennial/cli-kit/options/parse';
import { formatMoney } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { HeldTraining } from '@perennial/client/client';
import { words } from './options.ts';

const rowOf = ({ no, heldOn, customer, state, title, price, currency }: HeldTraining) => ({
  no,
  time: heldOn,
  customer,
  state: words()(`session.${state}`),
  amount: currency && formatMoney(price, currency),
  title,
});

const sheet = (one: HeldTraining): string =>
  facts({ ...rowOf(one), person: one.attendees.map(({ name }) => name).join(', ') });

export const addHeld: AddCommands = (parent, cli) => {
  const { intake } = cli;
  const record = parent.command('record');
  const recorded = bodyOptions<BodyOf<'/v1/held-trainings'>>(record, cli, {
    customer: required('--customer <id>'),
    title: required('--title <text>'),
    heldOn: required('--on <date>'),
    hours: { flags: '--hours <n>', parse: decimal },
    people: repeated('--attendee <person>'),
    names: repeated('--name <text>'),
    ticket: '--ticket <no>',
    price: number('--price <minor-units>'),
  });
  record.action(() => cli.print(intake.post('/v1/held-trainings', { body: recorded() }), sheet));
  pagedCommand(parent, 'recorded')
    .option('--customer <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/held-trainings', { query }), (items) => table(items.map(rowOf))),
    );
  parent
    .command('cancel-recorded')
    .argument('<no>')
    .option('--reason <text>')
    .action((no, body) => cli.print(intake.post('/v1/held-trainings/{no}/cancel', { no, body }), sheet));
};

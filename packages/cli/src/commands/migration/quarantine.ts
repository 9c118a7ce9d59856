import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, failure, usage } from '@perennial/cli-kit/failure';
import { allPages } from '@perennial/cli-kit/http/api';
import { named, t } from '@perennial/cli-kit/language';
import { choice, integer, pagedCommand } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { labelled, lines } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import type { QuarantinedRow, Rejection } from '@perennial/client/client';
import { heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import { retryHint } from './blockers.ts';
import { rehearsalOf } from './render.ts';

/** `items/3/17`. A table's name may itself contain a slash. */
const rowOf = (id: string) => {
  const [, table, chunk, ordinal] = /^(.+)\/(\d{1,9})\/(\d{1,15})$/.exec(id) ?? [];
  if (table === undefined) throw usage(t('migration.rowFormat', { id }));
  return { table, chunk: Number(chunk), ordinal: Number(ordinal) };
};

const assignment = (text: string, before: Record<string, string> | undefined): Record<string, string> => {
  const end = text.indexOf('=');
  if (end < 1) throw new InvalidArgumentError(t('migration.setFormat'));
  return { ...before, [text.slice(0, end)]: text.slice(end + 1) };
};

export const rejectionText = ({ column, message }: Rejection): string => labelled(column, message);

const valueText = (value: QuarantinedRow['decoded'][string]): string =>
  value === null ? 'NULL' : typeof value === 'object' ? `0x${value.hex}` : value;

const rowsTable = (rows: QuarantinedRow[]): string =>
  table(
    rows.map(({ id, state, reasons, decoded, place }) => ({
      id,
      state: named('quarantineState', state),
      rules: reasons.map(({ rule }) => rule).join(', '),
      reason: labelled(place && t('migration.sheetRow', place), reasons.map(rejectionText).join('; ')),
      values: Object.entries(decoded)
        .map(([name, value]) => `${name}=${valueText(value)}`)
        .join(' '),
    })),
  );

type Outcome = { id: string; kind: string; rejections?: Rejection[] };

const outcomeText = ({ id, kind, rejections = [] }: Outcome): string =>
  lines(
    labelled(id, named('quarantineState', kind)),
    ...rejections.map((one) => `  ${one.rule} ${rejectionText(one)}`),
  );

/** With more than 20 rows, those without rejections are only counted by table. */
const outcomesText = (outcomes: Outcome[]): string => {
  const isCounted = ({ rejections = [] }: Outcome): boolean =>
    outcomes.length > 20 && rejections.length === 0;
  const counted = Map.groupBy(outcomes.filter(isCounted), ({ id, kind }) =>
    outcomeText({ id: rowOf(id).table, kind }),
  );
  return lines(
    ...[...counted].map(([line, rows]) => `${line} (${rows.length})`),
    ...outcomes.filter((one) => !isCounted(one)).map(outcomeText),
  );
};

const stillQuarantined = (count: number): CliFailure => failure(t('migration.stillQuarantined', { count }));

export const addQuarantine: AddCommands = (migrate, cli) => {
  const { intake } = cli;
  const quarantine = migrate.command('quarantine');

  pagedCommand(quarantine, 'list')
    .argument('<no>')
    .option('--table <name>')
    .option('--rule <id>')
    .addOption(choice('--state <state>', heldRowStates))
    .addOption(integer('--rehearsal <number>'))
    .action(async (no, query) => {
      const reply = await intake.get('/v1/migrations/{no}/quarantine', { no, query });
      await cli.printPage(reply, rowsTable);
      const rehearsal = rehearsalOf(reply.body.load);
      if (rehearsal) cli.note(t('migration.rehearsalRows', { rehearsal }));
    });

  quarantine
    .command('fix')
    .argument('<no>')
    .argument('<row>')
    .addOption(new Option('--set <column=value>').argParser(assignment))
    .option('--null <column...>')
    .option('--reason <text>')
    .action(async (no, id, { set, null: nulls = [], reason }) => {
      const values = { ...set, ...Object.fromEntries(nulls.map((column) => [column, null])) };
      if (Object.keys(values).length === 0) throw usage(t('migration.nothingToFix'));
      const body = { row: rowOf(id), values, reason: await requireReason(cli, reason) };
      const reply = await intake.post('/v1/migrations/{no}/quarantine/fix', { no, body });
      await cli.print(reply, (outcome) => outcomeText({ ...outcome, id }));
      if (reply.body.kind !== 'fixed') throw failure(t('migration.notFixed', { id }));
    });

  for (const name of ['waive', 'retry'] as const)
    quarantine
      .command(name)
      .argument('<no>')
      .argument('[rows...]')
      .option('--table <name>')
      .option('--rule <id>')
      .option('--reason <text>')
      .action(async (no, ids, { reason: given, ...filter }) => {
        if (Object.keys(filter).length > 0 === ids.length > 0) throw usage(t('migration.rowsOrFilter'));
        const listed = ids.map(rowOf);
        const reason = await requireReason(cli, given);
        const page = (cursor?: string) =>
          intake.get('/v1/migrations/{no}/quarantine', {
            no,
            query: { ...filter, state: 'open', limit: 200, cursor },
          });
        const rows = listed.length > 0 ? listed : (await allPages(page)).map(({ id }) => rowOf(id));
        if (rows.length === 0) throw new CliFailure(exitCode.notFound, [t('migration.noMatchingRows')]);
        const reply = await intake.post(`/v1/migrations/{no}/quarantine/${name}`, {
          no,
          body: { rows, reason },
        });
        const outcomes: Outcome[] = reply.body.items;
        await cli.print(reply, () => outcomesText(outcomes));
        const count = (kind: string): number => outcomes.filter((one) => one.kind === kind).length;
        if (count('unknown') > 0)
          throw new CliFailure(exitCode.notFound, [
            t('migration.notQuarantined', { count: count('unknown') }),
          ]);
        if (count('still-rejected') > 0) throw stillQuarantined(count('still-rejected'));
        cli.note(retryHint(no));
      });
};

import type { AddCommands } from '@perennial/cli-kit/cli';
import { documentTypes, importCommand, readUpload, tableTypes } from '@perennial/cli-kit/files/read';
import { faultLine } from '@perennial/cli-kit/http/problem';
import { inLanguage, t } from '@perennial/cli-kit/language';
import { pagedCommand } from '@perennial/cli-kit/options/common';
import { requireReason, withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, formatValue, labelled, lines, section } from '@perennial/cli-kit/output/format';
import { grid } from '@perennial/cli-kit/output/table';
import type { RegisterImport } from '@perennial/client/client';
import { addRegisterExample } from './example.ts';
import { registerArgument } from './names.ts';
import { registerOf } from './rows.ts';

/** One column for each field with plain values. Nested fields appear only with `--json`. */
const rowsTable = (rows: object[]): string => {
  const fields = rows.map(
    (row) =>
      new Map<string, unknown>(
        Object.entries(row).map(([name, value]) => [name, name === 'terms' ? value.join('; ') : value]),
      ),
  );
  const columns = [
    ...new Set(
      fields.flatMap((row) => [...row].flatMap(([name, value]) => (typeof value === 'object' ? [] : name))),
    ),
  ];
  return grid(
    columns,
    fields.map((row) => columns.map((column) => formatValue(row.get(column)))),
  );
};

const importSheet = (register: string, file: string, result: RegisterImport): string => {
  const { created, updated, unchanged, changes, ignored, warnings, older, shifts, dryRun } = result;
  const value = (one: unknown): string =>
    one === null || one === undefined ? t('register.empty') : JSON.stringify(one);
  return lines(
    t('register.imported', { register, created, updated, unchanged }),
    section(
      t('register.changes'),
      changes?.map((one) => labelled(`${one.id} ${one.field}`, `${value(one.old)} -> ${value(one.new)}`)),
    ),
    section(
      t('register.ignored'),
      ignored?.map(({ message, zh }) => inLanguage(message, zh)),
    ),
    section(
      t('register.warnings'),
      warnings?.map((one) => faultLine(file, one)),
    ),
    section(
      t('register.shifts'),
      shifts?.map((one) =>
        labelled(
          `${one.rota} ${formatTime(one.from)} – ${formatTime(one.to)}`,
          `${value(one.old)} -> ${value(one.new)}`,
        ),
      ),
    ),
    section(t('register.older'), older),
    dryRun && t('output.dryRun'),
  );
};

export const addRegisters: AddCommands = (program, cli) => {
  const parent = program.command('register');

  importCommand(parent, 'import')
    .addArgument(registerArgument())
    .argument('<file>')
    .option('--dry-run')
    .option('--replace')
    .option('--sheet <name>')
    .option('--allow-unknown')
    .option('--reason <text>')
    .action(async (register, name, { reason: given, ...query }) => {
      const file = await readUpload(cli, name, { ...tableTypes, ...documentTypes });
      const reply = withReason(cli, given, (reason) =>
        cli.intake.post('/v1/registers/{name}/import', { name: register, file, query, reason }),
      );
      await cli.print(reply, (result) => importSheet(register, name, result));
    });

  pagedCommand(parent, 'list')
    .addArgument(registerArgument())
    .action((register, query) => cli.printPage(registerOf(cli, register).list(query), rowsTable));

  parent
    .command('remove')
    .addArgument(registerArgument())
    .argument('<id>')
    .option('--reason <text>')
    .action(async (register, id, { reason }) =>
      cli.print(registerOf(cli, register).remove(id, await requireReason(cli, reason)), () =>
        t('register.removed', { register, id }),
      ),
    );

  addRegisterExample(parent, cli);
};

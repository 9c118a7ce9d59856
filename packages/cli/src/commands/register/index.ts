import type { AddCommands } from '@perennial/cli-kit/cli';
import { t } from '@perennial/cli-kit/language';
import { pagedCommand } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatValue } from '@perennial/cli-kit/output/format';
import { grid } from '@perennial/cli-kit/output/table';
import { addRegisterExample } from './example.ts';
import { importRegister, registerImportCommand } from './import.ts';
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

export const addRegisters: AddCommands = (program, cli) => {
  const parent = program.command('register');

  registerImportCommand(parent)
    .addArgument(registerArgument())
    .argument('<file>')
    .option('--replace')
    .option('--allow-unknown')
    .action((register, file, options) => importRegister(cli, register, file, options));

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

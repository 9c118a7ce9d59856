import type { Command } from '@commander-js/extra-typings';
import type { Cli } from '@perennial/cli-kit/cli';
import { documentTypes, importCommand, readUpload, tableTypes } from '@perennial/cli-kit/files/read';
import { faultLine } from '@perennial/cli-kit/http/problem';
import { locale, t } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { withReason } from '@perennial/cli-kit/options/reason';
import { formatMoney, formatTime, labelled, lines, section } from '@perennial/cli-kit/output/format';
import { grid, heading } from '@perennial/cli-kit/output/table';
import type { ImportedCustomer, RegisterImport } from '@perennial/client/client';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';

const customersText = (customers: ImportedCustomer[]): string => {
  const o = onboardingMessages(locale());
  const count = customers.filter(({ held }) => held).length;
  const rows = customers.flatMap(({ id, name, outcome, sites, owners, contracts }) =>
    (contracts.length > 0 ? contracts : [undefined]).map((one) => [
      `${id} ${name}`,
      o(`outcome.${outcome}`),
      sites.join(', '),
      owners.join(', '),
      one ? `${one.from} – ${one.to}` : '',
      one?.plan ?? '',
      ...[one?.annualFee, one?.paid, one?.balance, one?.invoiced].map((amount) =>
        formatMoney(amount, one?.currency),
      ),
    ]),
  );
  const head = [
    'outcome',
    'field.sites',
    'owner',
    'term',
    'field.plan',
    'field.annualFee',
    'field.paid',
    'field.balance',
    'field.invoiced',
  ] as const;
  return lines(
    grid([heading('customer'), ...head.map((code) => o(code))], rows),
    count > 0 && t('register.held', { count }),
  );
};

const importSheet = (register: string, file: string, result: RegisterImport): string => {
  const { created, updated, unchanged, changes, ignored, warnings, older, shifts, dryRun } = result;
  const value = (one: unknown): string =>
    one === null || one === undefined ? t('register.empty') : JSON.stringify(one);
  return lines(
    t('register.imported', { register, created, updated, unchanged }),
    result.customers && customersText(result.customers),
    section(
      t('register.changes'),
      changes?.map((one) => labelled(`${one.id} ${one.field}`, `${value(one.old)} -> ${value(one.new)}`)),
    ),
    section(
      t('register.ignored'),
      ignored?.map(({ message }) => message),
    ),
    section(
      t('register.warnings'),
      warnings?.map((one) => (result.customers ? one.message : faultLine(file, one))),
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

export const registerImportCommand = (parent: Command) =>
  importCommand(parent, 'import')
    .option('--dry-run')
    .option('--sheet <name>')
    .option('--plan <plan>')
    .option('--includes <services>')
    .option('--as-of <date>')
    .option('--difference <answers>')
    .option('--small-fee <answers>')
    .option('--same-customer <answers>')
    .addOption(choice('--struck <answer>', ['omit', 'keep']))
    .addOption(choice('--merged-amount <answer>', ['once', 'each']))
    .addOption(choice('--other-amounts <answer>', ['ignore']))
    .addOption(choice('--extra-day <answer>', ['drop', 'keep']))
    .addOption(choice('--similar <answer>', ['correct', 'add']))
    .option('--reason <text>');

type Options = ReturnType<ReturnType<typeof registerImportCommand>['opts']> & { workbook?: true };

export const importRegister = async (
  cli: Cli,
  register: string,
  name: string,
  { reason: given, ...query }: Options,
): Promise<void> => {
  const file = await readUpload(cli, name, query.workbook ? tableTypes : { ...tableTypes, ...documentTypes });
  const reply = withReason(cli, given, (reason) =>
    cli.intake.post('/v1/registers/{name}/import', { name: register, file, query, reason }),
  );
  await cli.print(reply, (result) => importSheet(register, name, result));
};

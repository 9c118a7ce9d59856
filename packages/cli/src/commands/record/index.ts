/** `add`, `list`, `show` and `update` for every standard record type. */
import { type Command, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { type Page, request } from '@perennial/cli-kit/http/api';
import { locale, t } from '@perennial/cli-kit/language';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { decimal, yesNo } from '@perennial/cli-kit/options/parse';
import { fit } from '@perennial/cli-kit/output/fit';
import { formatTime } from '@perennial/cli-kit/output/format';
import { grid, heading } from '@perennial/cli-kit/output/table';
import { labelOf, type StandardType, statesOf, textOf } from '@perennial/domain/platform/record/define';
import { oneLine } from '@perennial/domain/text/rules';
import { standardTypes } from '@perennial/features/record-types';

type Shown = {
  no: string;
  state: string;
  overdue?: boolean;
  openedAt: string;
  outcome?: string;
  approval?: string;
};

const fieldLabel = (type: StandardType, name: string): string => labelOf(type, locale(), `field.${name}`);

/** English shows the state itself, because that is what `--state` accepts. */
const stateOf = (type: StandardType, record: Shown): string => {
  if (record.overdue) return t('report.overdue');
  return locale() === 'en' ? record.state : textOf(type, record, 'state', locale());
};

/** The required fields, with the title last because it is the longest. */
const listOf = (type: StandardType, records: Shown[]): string => {
  const names = [
    ...Object.keys(type.fields).filter((name) => name !== type.title && !type.fields[name]?.optional),
    type.title,
  ];
  const head = [heading('no'), heading('state'), ...names.map((name) => fieldLabel(type, name))];
  const rows = records.map((record) => [
    record.no,
    stateOf(type, record),
    ...names.map((name) => oneLine(textOf(type, record, name, locale()))),
  ]);
  return grid(head, fit(head, rows));
};

const sheetOf = (type: StandardType, record: Shown): string => {
  const rows = [
    [heading('no'), record.no],
    [heading('state'), stateOf(type, record)],
    ...Object.keys(type.fields).map((name) => [fieldLabel(type, name), textOf(type, record, name, locale())]),
    [heading('opened'), formatTime(record.openedAt)],
    [heading('approval'), record.approval ?? ''],
    [heading('result'), record.outcome ?? ''],
  ];
  return grid(
    [],
    rows.filter(([, value]) => value !== ''),
  );
};

type Value = string | number | boolean;

const signedDecimal = (text: string): number =>
  text.startsWith('-') ? -decimal(text.slice(1)) : decimal(text);

const placeholders = {
  date: 'YYYY-MM-DD',
  text: 'text',
  bilingual: 'text',
  choice: 'value',
  number: 'n',
  boolean: 'yes|no',
  person: 'person',
  customer: 'id',
  contract: 'id',
};

/** Adds an option for each of these fields. Returns a function that reads the command's options by field name. */
const addFieldOptions = (
  command: CommandUnknownOpts,
  type: StandardType,
  names: readonly string[],
  isNew = false,
): (() => Record<string, Value>) => {
  const fieldOf = new Map<string, string>();
  for (const [name, field] of Object.entries(type.fields)) {
    if (!names.includes(name)) continue;
    const flag = field.flag ?? name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    const option = new Option(
      `--${flag} <${placeholders[field.kind]}>`,
      fieldLabel(type, name).toLowerCase(),
    );
    if (field.kind === 'choice') option.choices(field.values);
    if (field.kind === 'number') option.argParser(signedDecimal);
    if (field.kind === 'boolean') option.argParser(yesNo);
    command.addOption(option.makeOptionMandatory(isNew && !field.optional));
    fieldOf.set(option.attributeName(), name);
  }
  return () =>
    Object.fromEntries(
      Object.entries(command.opts()).map(([key, value]) => [fieldOf.get(key) ?? key, value as Value]),
    );
};

const addType = (program: Command, cli: Cli, type: StandardType): void => {
  const path = `/v1/${type.path}`;
  const names = Object.keys(type.fields);
  const send = (method: string, template: string, options: { no?: string; body?: object }) =>
    cli.print(request<Shown>(cli, 'intake', method, template, options), (record) => sheetOf(type, record));
  const parent = program.command(type.name).description(labelOf(type, locale(), 'plural').toLowerCase());

  const add = parent.command('add').description(t('record.add'));
  const values = addFieldOptions(add, type, names, true);
  add.action(() => send('POST', path, { body: values() }));

  const list = pagedCommand(parent, 'list')
    .description(t('record.list'))
    .addOption(choice('--state <state>', statesOf(type)));
  const query = addFieldOptions(list, type, type.indexes ?? []);
  list.action(() =>
    cli.printPage(request<Page<Shown>>(cli, 'intake', 'GET', path, { query: query() }), (items) =>
      listOf(type, items),
    ),
  );

  parent
    .command('show')
    .description(t('record.show'))
    .argument('<no>', t('record.number'))
    .action((no) => send('GET', `${path}/{no}`, { no }));

  const update = parent
    .command('update')
    .description(t('record.update'))
    .argument('<no>', t('record.number'))
    .addOption(new Option('--state <state>', t('record.newState')).choices(statesOf(type)))
    .requiredOption('--reason <text>', t('record.reason'));
  const changes = addFieldOptions(
    update,
    type,
    names.filter((name) => type.fields[name]?.editable),
  );
  update.action((no) => send('POST', `${path}/{no}`, { no, body: changes() }));
};

export const addRecords: AddCommands = (program, cli) => {
  for (const [, type] of standardTypes) addType(program, cli, type);
};

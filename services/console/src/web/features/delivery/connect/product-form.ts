/** The form of a product file. */
import { yamlOf } from '@perennial/domain/input/yaml/edit';
import { needsOwnUndo } from '@perennial/features/customers/upgrade-setup/rules';
import type { ConnectTranslate } from '@perennial/messages/delivery/connect';
import type { Translate } from '../../../i18n/hooks.ts';
import { type Json, listAt, setAt, valueAt } from '../../../parts/form/bind.ts';
import { databaseEngines } from '../../../parts/form/choices.ts';
import { commaList } from '../../../parts/form/codecs.ts';
import type { DocumentForm } from '../../../parts/form/document-draft.ts';
import type { Codec, Field, Values } from '../../../parts/form/fields.ts';
import { withIdsAt } from '../../../parts/form/with-ids.ts';

const optional = true;
const half = true;

const examples = {
  stop: 'systemctl --user stop erp',
  start: 'systemctl --user start erp',
  install: 'ln -sfn "releases/$PERENNIAL_TO" current',
  migrate: 'current/bin/migrate',
};
const steps = ['stop', 'start', 'install', 'migrate'] as const;

const sitePath: Codec = {
  read: (value) => String(value).replace(/^site:/, ''),
  write: (text) => text.trim().replace(/^\//, 'site:/'),
};

const collectors = ['blocking', 'slowStatements', 'disk', 'version'] as const;

/** In the file, a collector may also be switched on by its paths or script. */
const switchedOn: Codec = {
  read: (value) => (value ? 'true' : ''),
  write: (text) => text === 'true' || undefined,
};

/** `stop: script` is short for `stop: { run: script }`. */
const toModel = (file: Json): Json =>
  steps.reduce((model, step) => {
    const run = valueAt(file, `commands.${step}`);
    return typeof run === 'string' ? setAt(model, `commands.${step}`, { run }) : model;
  }, file);

const toFile = (model: Json): Json => {
  const monitors = listAt(model, 'monitors').map((one) => ({
    ...one,
    probe: { how: 'http', ...Object(one.probe) },
  }));
  return withIdsAt({ ...model, monitors: model.monitors && monitors }, { monitors: 'page' });
};

const homePage = (c: ConnectTranslate): Json => ({
  id: 'web',
  name: c('homePage'),
  probe: { how: 'http', url: 'site:/' },
});

export const productForUpgrades = (c: ConnectTranslate): string =>
  yamlOf({ product: 'erp', monitors: [homePage(c)] });

export const newProduct = (c: ConnectTranslate, product = 'erp'): string =>
  yamlOf({
    product,
    engine: 'postgresql',
    monitors: [
      homePage(c),
      // At a site with an agent, this is how the site test tries the read-only connection.
      { id: 'database', name: c('item.connection'), probe: { how: 'sql', query: 'SELECT 1' } },
    ],
  });

export const productForm = (t: Translate, c: ConnectTranslate, isNew: boolean): DocumentForm => {
  const hasNoCommands = (values: Values): boolean =>
    Object.entries(values).every(([name, text]) => !name.startsWith('commands.') || text === '');
  const isPage = (row: Values): boolean => (row['probe.how'] || 'http') === 'http';
  const fields: Field[] = [
    { kind: 'line', name: 'name', label: t('common.name'), optional, half },
    { kind: 'pick', name: 'engine', label: c('engine'), choices: databaseEngines, optional, half },
    { kind: 'line', name: 'product', label: c('productId'), hint: c('productIdHint'), when: () => isNew },
    {
      kind: 'line',
      name: 'folders',
      label: c('folders'),
      placeholder: 'attachments',
      codec: commaList,
      optional,
      half,
    },
    {
      kind: 'line',
      name: 'volatile.tables',
      label: c('volatile'),
      hint: c('volatileHint'),
      codec: commaList,
      optional,
      half,
    },
    {
      kind: 'rows',
      name: 'monitors',
      label: c('monitors'),
      hint: c('monitorsHint'),
      add: c('addMonitor'),
      columns: [
        // Read only to tell pages from the file's other monitors.
        { kind: 'line', name: 'probe.how', label: '', when: () => false },
        { kind: 'line', name: 'name', label: t('common.name') },
        {
          kind: 'line',
          name: 'probe.url',
          label: c('path'),
          placeholder: '/login',
          codec: sitePath,
          when: isPage,
        },
        { kind: 'line', name: 'probe.expectText', label: c('expectText'), optional, when: isPage },
        { kind: 'script', name: 'probe.query', label: c('query'), when: (row) => row['probe.how'] === 'sql' },
      ],
    },
    { kind: 'heading', name: 'evidence', label: c('collectors'), hint: c('collectorsHint') },
    ...collectors.map(
      (name): Field => ({
        kind: 'flag',
        name: `collectors.${name}`,
        label: c(`collector.${name}`),
        codec: switchedOn,
        optional,
        half,
      }),
    ),
    {
      kind: 'line',
      name: 'collectors.logs',
      label: c('collector.logs'),
      hint: c('collector.logsHint'),
      placeholder: 'logs/erp-*.log',
      codec: commaList,
      optional,
    },
    { kind: 'heading', name: 'upgrade', label: c('upgradeCommands'), hint: c('upgradeCommandsHint') },
    {
      kind: 'script',
      name: 'commands.version',
      label: c('command.version'),
      placeholder: 'cat current/VERSION',
      optional: hasNoCommands,
    },
    ...steps.map(
      (step): Field => ({
        kind: 'script',
        name: `commands.${step}.run`,
        label: c(`command.${step}`),
        placeholder: examples[step],
        optional: step === 'migrate' || hasNoCommands,
        half,
      }),
    ),
    {
      kind: 'script',
      name: 'commands.install.undo',
      label: c('command.undo'),
      placeholder: 'ln -sfn "releases/$PERENNIAL_FROM" current',
      optional: (values) => !needsOwnUndo(values['commands.install.run'] ?? ''),
    },
    {
      kind: 'line',
      name: 'cover.databases',
      label: c('accountSets'),
      hint: c('accountSetsHint'),
      placeholder: '{db}_0*',
      codec: commaList,
      optional,
    },
  ];
  // Instructions for people are edited in the file's text.
  const fieldsOf = ({ commands = {} }: Json): Field[] =>
    JSON.stringify(commands).includes('"instruction":')
      ? fields.filter(({ name }) => !/^(upgrade$|commands\.)/.test(name))
      : fields;
  return { fieldsOf, toModel, toFile };
};

/** The form of a new product without its collectors, in which the database and the commands are required. */
export const upgradesForm = (t: Translate, c: ConnectTranslate): DocumentForm => {
  const form = productForm(t, c, true);
  const isRequired = /^(engine|commands\.version|commands\.(stop|start|install)\.run)$/;
  const fieldsOf = (file: Json): Field[] =>
    form
      .fieldsOf(file)
      .filter(({ name }) => !/^(evidence$|collectors\.)/.test(name))
      .map((field) => (isRequired.test(field.name) ? { ...field, optional: false } : field));
  return { ...form, fieldsOf };
};

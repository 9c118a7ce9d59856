/** The form and columns of sites. */

import { type Json, valueAt } from '../../../parts/form/bind.ts';
import { choicesOf, timeZones, weekdayChoices } from '../../../parts/form/choices.ts';
import { assignments, commaList } from '../../../parts/form/codecs.ts';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { contactsField } from './customers.ts';
import { type Context, type Description, someNames } from './description.ts';

const optional = true;
const half = true;

const targetIs =
  (...kinds: string[]) =>
  (values: Values): boolean =>
    kinds.includes(values['target.kind'] ?? '');
const runsScripts = targetIs('script', 'compose');
const usesSsh = (values: Values): boolean => runsScripts(values) && values['target.ssh.host'] !== '';

const upgradeFields = ({ t, s, locale }: Context): Field[] => [
  { kind: 'heading', name: 'upgrades', label: t('page.upgrades'), hint: s('sites.upgradesHint') },
  {
    kind: 'line',
    name: 'ring',
    label: s('sites.ring'),
    placeholder: 'general',
    hint: s('sites.ringHint'),
    optional,
    half,
  },
  {
    kind: 'pick',
    name: 'target.kind',
    label: s('sites.target'),
    choices: choicesOf(['agent', 'script', 'compose'], (kind) => s(`sites.target.${kind}`)),
    optional,
    half,
  },
  { kind: 'line', name: 'target.id', label: s('sites.agentId'), when: targetIs('agent') },
  { kind: 'line', name: 'target.project', label: s('sites.project'), when: targetIs('compose') },
  {
    kind: 'line',
    name: 'target.folder',
    label: s('sites.folder'),
    placeholder: '/opt/erp',
    half,
    when: runsScripts,
  },
  {
    kind: 'line',
    name: 'target.ssh.host',
    label: s('sites.sshHost'),
    hint: s('sites.sshHostHint'),
    optional,
    half,
    when: runsScripts,
  },
  {
    kind: 'number',
    name: 'target.ssh.port',
    label: s('sites.sshPort'),
    placeholder: '22',
    optional,
    half,
    when: usesSsh,
  },
  { kind: 'line', name: 'target.ssh.user', label: s('sites.sshUser'), half, when: usesSsh },
  {
    kind: 'line',
    name: 'target.ssh.key',
    label: s('sites.sshKey'),
    placeholder: 'secret:NAME',
    half,
    when: usesSsh,
  },
  {
    kind: 'line',
    name: 'target.ssh.hostKey',
    label: s('sites.hostKey'),
    placeholder: 'ssh-ed25519 AAAA…',
    half,
    when: usesSsh,
  },
  {
    kind: 'number',
    name: 'retention.days',
    label: s('sites.retentionDays'),
    hint: s('sites.retentionDaysHint'),
    optional,
    half,
  },
  {
    kind: 'number',
    name: 'retention.upgrades',
    label: s('sites.retentionUpgrades'),
    placeholder: '2',
    optional,
    half,
  },
  { kind: 'flag', name: 'staging', label: s('sites.staging'), hint: s('sites.stagingHint') },
  {
    kind: 'rows',
    name: 'installed',
    label: s('sites.installed'),
    add: s('sites.addProduct'),
    columns: [
      { kind: 'line', name: 'product', label: s('field.product'), placeholder: 'erp' },
      { kind: 'line', name: 'version', label: t('common.version'), placeholder: '1.2.0' },
    ],
  },
  {
    kind: 'rows',
    name: 'maintenance.weekly',
    label: s('sites.windows'),
    hint: s('sites.windowsHint'),
    add: s('sites.addWindow'),
    columns: [
      { kind: 'many', name: 'days', label: s('sites.days'), choices: weekdayChoices(locale) },
      // Not `time` inputs, which cannot hold 24:00.
      { kind: 'line', name: 'from', label: s('field.start'), placeholder: '22:00' },
      { kind: 'line', name: 'to', label: s('field.end'), placeholder: '24:00' },
    ],
  },
  {
    kind: 'rows',
    name: 'maintenance.extra',
    label: s('sites.singleWindows'),
    add: s('sites.addSingleWindow'),
    columns: [
      { kind: 'instant', name: 'from', label: s('field.start') },
      { kind: 'instant', name: 'to', label: s('field.end') },
    ],
  },
];

const tidy = ({ maintenance, target, ...site }: Json): Json => {
  const kind = valueAt(target, 'kind');
  const hasWindows = Object.values(maintenance ?? {}).flat().length > 0;
  return {
    ...site,
    ...(hasWindows ? { maintenance } : {}),
    ...(kind === undefined
      ? {}
      : { target: kind === 'agent' ? { kind, id: valueAt(target, 'id') } : target }),
  };
};

export const sites = (context: Context): Description<'sites'> => {
  const { t, s, nameOf, timeZone } = context;
  return {
    register: 'sites',
    singular: 'site',
    nameOf: ({ name }) => name,
    tidy,
    add: s('sites.add'),
    none: s('sites.none'),
    how: s('about.sites'),
    fields: [
      { kind: 'line', name: 'name', label: t('common.name'), half },
      { kind: 'entry', of: 'customers', name: 'customer', label: t('common.customer'), half },
      {
        kind: 'line',
        name: 'shortNames',
        label: s('field.shortNames'),
        hint: s('field.shortNamesHint'),
        codec: commaList,
        optional: true,
      },
      {
        kind: 'pick',
        name: 'timeZone',
        label: t('calendar.timeZone'),
        choices: timeZones(),
        initially: timeZone,
        half,
      },
      {
        kind: 'entry',
        of: 'people',
        name: 'accountManager',
        label: s('sites.accountManager'),
        optional,
        half,
      },
      {
        kind: 'entries',
        of: 'modules',
        name: 'modules',
        label: t('register.modules'),
        hint: s('sites.modulesHint'),
        optional,
      },
      contactsField(context),
      { kind: 'heading', name: 'system', label: s('sites.system') },
      { kind: 'line', name: 'url', label: s('sites.url'), optional, half },
      { kind: 'line', name: 'installedVersion', label: s('sites.version'), optional, half },
      {
        kind: 'line',
        name: 'database',
        label: s('sites.database'),
        placeholder: 'PostgreSQL 16',
        optional,
        half,
      },
      {
        kind: 'line',
        name: 'connection',
        label: s('sites.connection'),
        placeholder: 'secret:NAME',
        optional,
        half,
      },
      {
        kind: 'line',
        name: 'readOnlyConnection',
        label: s('sites.readOnlyConnection'),
        placeholder: 'secret:NAME',
        optional,
        half,
      },
      { kind: 'line', name: 'checkAgent', label: s('sites.checkAgent'), optional, half },
      {
        kind: 'line',
        name: 'secrets',
        label: s('sites.secrets'),
        placeholder: 'ERP_KEY=secret:NAME',
        codec: assignments(', ', /[,，]/),
        optional,
        half,
      },
      ...upgradeFields(context),
    ],
    columns: [
      [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
      [
        t('common.version'),
        ({ installed, installedVersion }) =>
          installed
            ? someNames(
                context,
                installed.map(({ product, version }) => `${product} ${version}`),
              )
            : installedVersion,
      ],
      [s('sites.ring'), ({ ring }) => ring],
      [s('sites.accountManager'), ({ accountManager }) => nameOf('people', accountManager)],
    ],
  };
};

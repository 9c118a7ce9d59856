/** The forms and columns of customers, modules and interfaces. */

import { faultClasses, impacts, urgencies } from '@perennial/domain/desk/ticket/rules';
import { localName } from '@perennial/messages/format/name';
import { choicesOf, languages } from '../../../parts/form/choices.ts';
import { commaList } from '../../../parts/form/codecs.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { type Context, type Description, someNames } from './description.ts';

const optional = true;
const half = true;

export const subscribedField = (s: Context['s']): Field => ({
  kind: 'pick',
  name: 'subscribed',
  label: s('field.subscribed'),
  choices: choicesOf(['false', 'true'], (one) => s(`field.subscribed.${one}`)),
  codec: { read: String, write: (text) => text === 'true' },
  optional,
});

export const contactsField = ({ t, s }: Context): Field => ({
  kind: 'rows',
  name: 'contacts',
  label: s('field.contacts'),
  hint: s('field.contactsHint'),
  add: s('field.addContact'),
  columns: [
    { kind: 'line', name: 'name', label: s('person.name') },
    { kind: 'email', name: 'email', label: t('common.email'), optional },
    { kind: 'line', name: 'phone', label: s('field.phone'), optional },
    subscribedField(s),
  ],
});

export const customers = (context: Context): Description<'customers'> => {
  const { t, s } = context;
  return {
    register: 'customers',
    singular: 'customer',
    nameOf: ({ name }) => name,
    add: s('customers.add'),
    none: s('customers.none'),
    how: s('customers.how'),
    fields: [
      { kind: 'line', name: 'name', label: t('common.name') },
      {
        kind: 'pick',
        name: 'tier',
        label: s('customers.tier'),
        choices: choicesOf(['standard', 'premium'], (tier) => s(`tier.${tier}`)),
        half,
      },
      { kind: 'pick', name: 'locale', label: s('field.language'), choices: languages, half },
      contactsField(context),
      {
        kind: 'line',
        name: 'mailDomains',
        label: s('customers.mailDomains'),
        hint: s('customers.mailDomainsHint'),
        codec: commaList,
        optional,
      },
      {
        kind: 'heading',
        name: 'defaults',
        label: s('customers.defaults'),
        hint: s('customers.defaultsHint'),
      },
      { kind: 'entry', of: 'sites', name: 'ticketDefaults.site', label: t('common.site'), optional, half },
      {
        kind: 'entry',
        of: 'modules',
        name: 'ticketDefaults.module',
        label: t('common.module'),
        optional,
        half,
      },
      {
        kind: 'pick',
        name: 'ticketDefaults.impact',
        label: t('ticket.impact'),
        choices: choicesOf(impacts, (one) => t(`impact.${one}`)),
        optional,
        half,
      },
      {
        kind: 'pick',
        name: 'ticketDefaults.urgency',
        label: t('ticket.urgency'),
        choices: choicesOf(urgencies, (one) => t(`urgency.${one}`)),
        optional,
        half,
      },
    ],
    columns: [
      [s('customers.tier'), ({ tier }) => s(`tier.${tier}`)],
      [s('field.language'), ({ locale }) => languages.find(({ value }) => value === locale)?.label],
      [
        s('field.contacts'),
        ({ contacts }) =>
          someNames(
            context,
            contacts.map(({ name }) => name),
          ),
      ],
    ],
  };
};

export const modules = ({ t, s, nameOf, locale }: Context): Description<'modules'> => ({
  register: 'modules',
  singular: 'module',
  add: s('modules.add'),
  none: s('modules.none'),
  how: s('about.modules'),
  nameOf: (row) => localName(row, locale),
  fields: [
    { kind: 'line', name: 'name', label: s('field.nameEn'), half },
    { kind: 'line', name: 'nameZh', label: s('field.nameZh'), optional, half },
    { kind: 'entry', of: 'groups', name: 'ownerGroup', label: t('common.supportGroup') },
    { kind: 'flag', name: 'core', label: s('modules.core'), hint: s('modules.coreHint') },
    {
      kind: 'line',
      name: 'shortNames',
      label: s('field.shortNames'),
      hint: s('field.shortNamesHint'),
      codec: commaList,
      optional: true,
    },
    {
      kind: 'line',
      name: 'numberPatterns',
      label: s('modules.numberPatterns'),
      hint: s('modules.numberPatternsHint'),
      codec: commaList,
      optional,
    },
    { kind: 'heading', name: 'routing', label: s('modules.routing'), hint: s('modules.routingHint') },
    ...faultClasses.map(
      (one): Field => ({
        kind: 'entry',
        of: 'groups',
        name: `groupByClass.${one}`,
        label: t(`category.${one}`),
        optional,
        half,
      }),
    ),
  ],
  columns: [
    [t('common.supportGroup'), ({ ownerGroup }) => nameOf('groups', ownerGroup)],
    [s('modules.core'), ({ core }) => (core ? s('field.yes') : undefined)],
    [s('modules.checks'), ({ checks }) => checks.length || undefined],
  ],
});

const systems = ['MES', 'LIMS', 'CRM', 'WMS', 'PLM', 'QMS', 'OA', 'UDI', 'other'];

export const interfaces = ({ t, s, nameOf }: Context): Description<'interfaces'> => {
  const systemName = (kind: string): string => (kind === 'other' ? s('field.other') : kind);
  return {
    register: 'interfaces',
    singular: 'interface',
    nameOf: ({ name }) => name,
    add: s('interfaces.add'),
    none: s('interfaces.none'),
    how: s('about.interfaces'),
    fields: [
      { kind: 'line', name: 'name', label: t('common.name'), half },
      { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), half },
      {
        kind: 'pick',
        name: 'kind',
        label: s('interfaces.kind'),
        choices: choicesOf(systems, systemName),
        half,
      },
      { kind: 'line', name: 'owner', label: t('common.owner'), hint: s('interfaces.ownerHint'), half },
      { kind: 'line', name: 'version', label: t('common.version'), optional, half },
      { kind: 'instant', name: 'lastChange', label: s('interfaces.lastChange'), optional, half },
    ],
    columns: [
      [t('common.site'), ({ site }) => nameOf('sites', site)],
      [s('interfaces.kind'), ({ kind }) => systemName(kind)],
      [t('common.owner'), ({ owner }) => owner],
      [t('common.version'), ({ version }) => version],
    ],
  };
};

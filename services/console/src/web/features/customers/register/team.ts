/** The forms and columns of people, groups and rotas. */

import { onCall } from '@perennial/domain/customers/register/on-call';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { preferredChannels } from '@perennial/domain/platform/notice/rules';
import { roles } from '@perennial/domain/scope/rules';
import { todayIn } from '@perennial/messages/format/time';
import { choicesOf, languages, timeZones } from '../../../parts/form/choices.ts';
import type { Values } from '../../../parts/form/fields.ts';
import { subscribedField } from './customers.ts';
import { type Context, type Description, type Editor, someNames } from './description.ts';

const optional = true;
const half = true;

export const personEditor = ({ t, s }: Context, isStaff: boolean): Editor<'people'> => {
  const when = () => isStaff;
  const isQuiet = (values: Values) => isStaff && values['quietHours.from'] !== '';
  return {
    register: 'people',
    singular: 'person',
    fields: [
      { kind: 'line', name: 'name', label: s('person.name'), half },
      {
        kind: 'email',
        name: 'contacts.email',
        label: t('common.email'),
        hint: s('person.emailHint'),
        optional,
        half,
      },
      { kind: 'line', name: 'contacts.phone', label: s('field.phone'), optional, half },
      { kind: 'line', name: 'contacts.wecom', label: s('person.wecom'), optional, half },
      { kind: 'pick', name: 'locale', label: s('field.language'), choices: languages, half },
      { kind: 'pick', name: 'timeZone', label: t('calendar.timeZone'), choices: timeZones(), half },
      { kind: 'heading', name: 'notifications', label: s('person.notifications') },
      {
        kind: 'many',
        name: 'roles',
        label: s('person.notifiedAs'),
        hint: s('person.notifiedAsHint'),
        choices: [
          ...choicesOf(roles, (role) => t(`role.${role}`)),
          { value: 'manager', label: s('person.managerRole') },
        ],
        optional,
      },
      {
        kind: 'pick',
        name: 'preferredChannel',
        label: s('person.preferredChannel'),
        hint: s('person.preferredChannelHint'),
        choices: choicesOf(preferredChannels, (one) => s(`person.preferredChannel.${one}`)),
        optional,
      },
      { ...subscribedField(s), when: () => !isStaff },
      { kind: 'entry', of: 'people', name: 'manager', label: s('person.manager'), optional, half, when },
      {
        kind: 'pick',
        name: 'digest',
        label: s('person.digest'),
        choices: choicesOf(['daily', 'off'], (one) => s(`person.digest.${one}`)),
        optional,
        half,
        when,
      },
      { kind: 'time', name: 'quietHours.from', label: s('person.quietFrom'), optional, half, when },
      { kind: 'time', name: 'quietHours.to', label: s('person.quietTo'), half, when: isQuiet },
      {
        kind: 'many',
        name: 'quietHours.levels',
        label: s('person.quietLevels'),
        choices: choicesOf(levels),
        initially: 'P2\nP3',
        when: isQuiet,
      },
    ],
  };
};

export const groups = (context: Context): Description<'groups'> => {
  const { t, s, nameOf } = context;
  return {
    register: 'groups',
    singular: 'group',
    nameOf: ({ name }) => name,
    add: s('groups.add'),
    none: s('groups.none'),
    how: s('about.groups'),
    fields: [
      { kind: 'line', name: 'name', label: t('common.name'), half },
      {
        kind: 'entry',
        of: 'people',
        name: 'lead',
        label: s('groups.lead'),
        hint: s('groups.leadHint'),
        optional,
        half,
      },
      { kind: 'entries', of: 'people', name: 'members', label: s('groups.members'), optional },
    ],
    columns: [
      [s('groups.lead'), ({ lead }) => nameOf('people', lead)],
      [
        s('groups.members'),
        ({ members }) =>
          someNames(
            context,
            members.map((id) => nameOf('people', id)),
          ),
      ],
    ],
  };
};

export const rotas = (context: Context): Description<'rotas'> => {
  const { t, s, nameOf, timeZone } = context;
  return {
    register: 'rotas',
    singular: 'rota',
    nameOf: ({ name }) => name,
    add: s('rotas.add'),
    none: s('rotas.none'),
    how: s('about.rotas'),
    fields: [
      { kind: 'line', name: 'name', label: t('common.name') },
      {
        kind: 'entries',
        of: 'people',
        name: 'people',
        label: s('rotas.people'),
        hint: s('rotas.peopleHint'),
      },
      {
        kind: 'entries',
        of: 'groups',
        name: 'groups',
        label: s('rotas.groups'),
        hint: s('rotas.groupsHint'),
        optional,
      },
      { kind: 'date', name: 'startsOn', label: s('rotas.startsOn'), initially: todayIn(timeZone), half },
      { kind: 'number', name: 'everyDays', label: s('rotas.everyDays'), initially: '7', half },
      { kind: 'time', name: 'handover', label: s('rotas.handover'), initially: '09:00', half },
      {
        kind: 'pick',
        name: 'timeZone',
        label: t('calendar.timeZone'),
        choices: timeZones(),
        initially: timeZone,
        half,
      },
      {
        kind: 'rows',
        name: 'swaps',
        label: s('rotas.swaps'),
        add: s('rotas.addSwap'),
        columns: [
          { kind: 'entry', of: 'people', name: 'person', label: t('common.person') },
          { kind: 'instant', name: 'from', label: s('field.start') },
          { kind: 'instant', name: 'to', label: s('field.end') },
        ],
      },
    ],
    columns: [
      [s('rotas.onCall'), (rota) => nameOf('people', onCall(rota, Date.now()))],
      [
        s('rotas.people'),
        ({ people }) =>
          someNames(
            context,
            people.map((id) => nameOf('people', id)),
          ),
      ],
      [
        s('rotas.handover'),
        ({ everyDays, handover }) => s('rotas.every', { days: everyDays, time: handover }),
      ],
    ],
  };
};

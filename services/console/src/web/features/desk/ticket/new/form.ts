/** The form of a new ticket. The contract derives its level from impact and urgency. */

import type { RequestType } from '@perennial/client/client';
import { maxReportAgeDays, requestKinds } from '@perennial/domain/desk/ticket/rules';
import type { ReactNode } from 'react';
import { instantOf } from '../../../../api/user-time.ts';
import type { Translate } from '../../../../i18n/hooks.ts';
import { customInputs, customValues, typeChoices } from '../../../../parts/form/custom-fields.ts';
import { type Choice, type Field, type Form, given, type Values } from '../../../../parts/form/fields.ts';

type Options = {
  /** Set if the user reports for themselves, and not for a caller. */
  requester?: { name: string; email?: string; phone?: string };
  /** The site and module, where there is only one to choose. */
  site?: string;
  module?: string;
  /** Picks the caller. */
  caller?: Field;
  /** For a customer's user: three fields, and the rest after a checkbox with the label `more`. */
  short?: {
    more: string;
    hasFiles: boolean;
    /** The API needs a site and a module. These are sent in place of missing ones, marked as unknown. */
    defaults: (site: string | undefined) => { site: string | undefined; module: string | undefined };
  };
  /** The vendor's enabled request types. */
  types?: readonly RequestType[];
  /** Shown below the description. */
  files: ReactNode;
  preview?: (values: Values) => ReactNode;
  suggest?: (text: string) => ReactNode;
};

const choices = (...pairs: [value: string, label: string][]): Choice[] =>
  pairs.map(([value, label]) => ({ value, label }));

const general = 'general';
const isGeneral = ({ requestType = general }: Values): boolean => requestType === general;

/** The level of an urgent ticket depends on its impact, so that must then be answered. */
export const isUrgent = ({ urgency }: Values): boolean => urgency === 'critical' || urgency === 'high';

/** More would push the form off a phone's screen. */
const maxRadios = 5;

const requestTypeFields = (t: Translate, types: readonly RequestType[]): Field[] => [
  {
    kind: types.length > maxRadios ? 'pick' : 'radios',
    name: 'requestType',
    label: t('newTicket.requestType'),
    choices: [{ value: general, label: t('newTicket.general') }, ...typeChoices(types)],
    initially: general,
    when: () => types.length > 0,
  },
  ...types.map(
    ({ no, description = '' }): Field => ({
      kind: 'note',
      name: no,
      label: description,
      when: ({ requestType }) => requestType === no && description !== '',
    }),
  ),
];

const fullForm = (
  t: Translate,
  { requester, site, module, caller, files, suggest, preview, types = [] }: Options,
): Form => ({
  fields: [
    ...requestTypeFields(t, types),
    {
      kind: 'choice',
      name: 'type',
      label: t('newTicket.type'),
      choices: choices(
        ['incident', t('ticketType.incident')],
        ['request', t('ticketType.request')],
        ['question', t('ticketType.question')],
      ),
      initially: 'incident',
      when: isGeneral,
    },
    {
      kind: 'choice',
      name: 'requestKind',
      label: t('newTicket.requestKind'),
      choices: requestKinds.map((value) => ({ value, label: t(`category.${value}`) })),
      optional: true,
      when: (values) => isGeneral(values) && values.type === 'request',
    },
    { kind: 'line', name: 'title', label: t('common.title') },
    ...customInputs(types),
    { kind: 'text', name: 'description', label: t('newTicket.description') },
    { kind: 'slot', name: 'attachments', label: t('newTicket.attachments'), render: () => files },
    {
      kind: 'slot',
      name: 'suggestions',
      label: '',
      render: ({ title, description }) => suggest?.(`${title}\n${description}`),
    },
    { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), initially: site, half: true },
    {
      kind: 'entry',
      of: 'modules',
      name: 'module',
      label: t('common.module'),
      initially: module,
      half: true,
    },
    {
      kind: 'choice',
      name: 'impact',
      label: t('newTicket.impact'),
      choices: choices(
        ['user', t('impact.user')],
        ['department', t('impact.department')],
        ['module', t('impact.module')],
        ['site', t('impact.site')],
      ),
      optional: (values) => !isUrgent(values),
    },
    {
      kind: 'choice',
      name: 'urgency',
      label: t('newTicket.urgency'),
      choices: choices(
        ['low', t('urgency.low')],
        ['normal', t('urgency.normal')],
        ['high', t('urgency.high')],
        ['critical', t('urgency.critical')],
      ),
      initially: 'normal',
    },
    { kind: 'slot', name: 'preview', label: '', render: (values) => preview?.(values) },
    { kind: 'line', name: 'dataScope', label: t('newTicket.dataScope'), optional: true, when: isGeneral },
    {
      kind: 'choice',
      name: 'channel',
      label: t('newTicket.channel'),
      choices: choices(
        ['phone', t('channel.phone')],
        ['email', t('channel.email')],
        ['wecom', t('channel.wecom')],
        ['portal', t('channel.portal')],
      ),
      initially: requester ? 'portal' : 'phone',
      when: () => !requester,
    },
    {
      kind: 'instant',
      name: 'reportedAt',
      label: t('newTicket.reportedAt'),
      hint: t('newTicket.reportedAtHint', { days: maxReportAgeDays }),
      optional: true,
      when: () => !requester,
    },
    ...(caller && !requester ? [caller] : []),
    { kind: 'line', name: 'name', label: t('common.requester'), initially: requester?.name },
    {
      kind: 'email',
      name: 'email',
      label: t('newTicket.email'),
      initially: requester?.email,
      optional: true,
      half: true,
    },
    {
      kind: 'line',
      name: 'phone',
      label: t('newTicket.phone'),
      initially: requester?.phone,
      optional: true,
      half: true,
    },
  ],
  bodyOf: (values) => ({
    ...given(
      values,
      'title',
      'description',
      'site',
      'module',
      'impact',
      'urgency',
      ...(isGeneral(values) ? ['dataScope'] : []),
      'channel',
    ),
    ...(customValues(types, values) ??
      given(values, 'type', ...(values.type === 'request' ? ['requestKind'] : []))),
    ...(values.reportedAt && { reportedAt: instantOf(values.reportedAt) }),
    requester: { name: (values.name ?? '').trim(), ...given(values, 'email', 'phone') },
  }),
});

const shortFields = (
  all: readonly Field[],
  { more, hasFiles }: NonNullable<Options['short']>,
  hasTypes: boolean,
): Field[] => {
  const end = all.findIndex(({ name }) => name === 'site');
  // The vendor's request types take the place of the files, which can still be pasted.
  const later = ['type', 'requestKind', ...(hasTypes && !hasFiles ? ['attachments'] : [])];
  const first = all.slice(0, end).filter(({ name }) => !later.includes(name));
  const rest = all
    .filter((field) => !first.includes(field))
    .map(
      (field): Field => ({
        ...field,
        ...(['site', 'module'].includes(field.name) && { optional: field.initially === undefined }),
        ...(['type', 'urgency'].includes(field.name) && { optional: true, initially: undefined }),
        when: (values) => values.more === 'true' && (field.when?.(values) ?? true),
      }),
    );
  return [...first, { kind: 'flag', name: 'more', label: more, optional: true }, ...rest];
};

export const newTicketForm = (t: Translate, options: Options): Form => {
  const { short, types = [] } = options;
  const { fields, bodyOf } = fullForm(t, options);
  return {
    fields: short ? shortFields(fields, short, types.length > 0) : fields,
    bodyOf: (values) => {
      const defaults = { ...short?.defaults(values.site), impact: 'user' };
      const unknown = Object.keys(defaults).filter((name) => !values[name]);
      return { ...defaults, urgency: 'normal', ...bodyOf(values), ...(unknown.length > 0 && { unknown }) };
    },
  };
};

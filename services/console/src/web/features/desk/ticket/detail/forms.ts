/** The forms of ticket commands. */

import {
  holdTargets,
  messageChannels,
  nobody,
  type PostedCommand,
  selectableTypes,
} from '@perennial/domain/desk/ticket/rules';
import { instantOf } from '../../../../api/user-time.ts';
import type { Translate } from '../../../../i18n/hooks.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { type Form, given } from '../../../../parts/form/fields.ts';
import { accepted, type FormContext } from './form-context.ts';
import { close, fix, respond, triage, verify } from './step-forms.ts';

const reasoned = (t: Translate): Form => ({
  fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
  bodyOf: (values) => given(values, 'reason'),
});

const feedback = (t: Translate): Form => ({
  fields: [
    {
      kind: 'choice',
      name: 'rating',
      label: t('ticketForm.rating'),
      choices: ['1', '2', '3', '4', '5'].map((value) => ({ value, label: value })),
      optional: true,
    },
    { kind: 'text', name: 'note', label: t('ticketForm.comment'), optional: true },
  ],
  bodyOf: ({ rating = '', ...values }) => ({
    ...given(values, 'note'),
    ...(rating === '' ? {} : { rating: Number(rating) }),
  }),
});

/** The others have no fields, or are given in the composer or the side panel. */
export const formsFor = (t: Translate, { ticket, me, clockName, siblings, plan }: FormContext) =>
  ({
    'triage': triage(t, ticket),
    'assign': {
      fields: [
        {
          kind: 'entry',
          of: 'people',
          assignable: true,
          name: 'assignee',
          label: t('common.assignee'),
          optional: true,
          initially: ticket.assignee,
        },
        { kind: 'entry', of: 'groups', name: 'group', label: t('common.supportGroup'), optional: true },
      ],
      // With a new group alone, the server decides whether the assignee stays.
      bodyOf: ({ assignee, group }) => ({
        ...(group && { group }),
        ...((!group || (assignee || undefined) !== ticket.assignee) && { assignee: assignee || nobody }),
      }),
    },
    'respond': respond(t, ticket, me, plan),
    'workaround': {
      fields: [
        { kind: 'text', name: 'what', label: t('ticketForm.description') },
        { kind: 'line', name: 'confirmedBy', label: t('ticketForm.confirmedBy') },
      ],
      bodyOf: (values) => given(values, 'what', 'confirmedBy'),
    },
    'record-customer-message': {
      fields: [
        { kind: 'text', name: 'text', label: t('ticketForm.customerMessage') },
        {
          kind: 'choice',
          name: 'channel',
          label: t('common.channel'),
          choices: choicesOf(messageChannels, (one) => t(`channel.${one}`)),
          initially: 'phone',
        },
        { kind: 'line', name: 'from', label: t('ticketForm.contact'), optional: true },
      ],
      bodyOf: (values) => given(values, 'text', 'channel', 'from'),
    },
    'hold': {
      fields: [
        {
          kind: 'choice',
          name: 'on',
          label: t('ticketForm.waitingFor'),
          choices: choicesOf(holdTargets, (one) => t(`holdTarget.${one}`)),
        },
        { kind: 'line', name: 'reason', label: t('common.reason') },
      ],
      bodyOf: (values) => given(values, 'on', 'reason'),
    },
    'priority': {
      fields: [
        {
          kind: 'choice',
          name: 'level',
          label: t('common.level'),
          choices: choicesOf(accepted(ticket, 'priority'), String),
        },
        { kind: 'line', name: 'reason', label: t('common.reason') },
      ],
      bodyOf: (values) => given(values, 'level', 'reason'),
    },
    'retype': {
      fields: [
        {
          kind: 'choice',
          name: 'type',
          label: t('newTicket.type'),
          hint: t('ticketForm.retypeHint'),
          choices: choicesOf(
            selectableTypes.filter((one) => accepted(ticket, 'retype').includes(one)),
            (one) => t(`ticketType.${one}`),
          ),
        },
        { kind: 'line', name: 'reason', label: t('common.reason') },
      ],
      bodyOf: (values) => given(values, 'type', 'reason'),
    },
    'propose-fix': fix(t, ticket),
    'approve': {
      fields: [
        {
          kind: 'choice',
          name: 'verdict',
          label: t('common.decision'),
          choices: choicesOf(['approve', 'reject'], (one) => t(`ticketForm.${one}`)),
        },
        { kind: 'line', name: 'reason', label: t('common.reason') },
      ],
      bodyOf: (values) => given(values, 'verdict', 'reason'),
    },
    'verify': verify(t),
    'rollback': {
      fields: [{ kind: 'text', name: 'note', label: t('ticketForm.description') }],
      bodyOf: (values) => given(values, 'note'),
    },
    'accept': feedback(t),
    'rate': feedback(t),
    'close': close(t, ticket),
    'reopen': reasoned(t),
    'cancel': reasoned(t),
    'attach-clock': {
      fields: [
        {
          kind: 'choice',
          name: 'clock',
          label: t('ticketForm.clock'),
          choices: choicesOf(accepted(ticket, 'attach-clock'), clockName),
        },
        { kind: 'line', name: 'reason', label: t('common.reason') },
      ],
      bodyOf: (values) => given(values, 'clock', 'reason'),
    },
    'stop-clock': {
      fields: [
        {
          kind: 'choice',
          name: 'clock',
          label: t('ticketForm.clock'),
          choices: choicesOf(accepted(ticket, 'stop-clock'), clockName),
        },
        { kind: 'line', name: 'note', label: t('common.note'), optional: true },
      ],
      bodyOf: (values) => given(values, 'clock', 'note'),
    },
    'log-work': {
      fields: [
        { kind: 'instant', name: 'from', label: t('common.from') },
        { kind: 'instant', name: 'to', label: t('common.to') },
        { kind: 'line', name: 'note', label: t('common.note'), optional: true },
      ],
      bodyOf: (values) => ({
        from: instantOf(values.from),
        to: instantOf(values.to),
        ...given(values, 'note'),
      }),
    },
    'link': {
      fields: [{ kind: 'line', name: 'ticket', label: t('ticketForm.otherTicket'), placeholder: 'T-1001' }],
      bodyOf: ({ ticket: no = '' }) => ({ ticket: no.trim().replace(/^(t-?)?(?=\d)/i, 'T-') }),
    },
    'merge': {
      fields: [
        {
          kind: 'pick',
          name: 'into',
          label: t('ticketForm.mergeInto'),
          choices: siblings.map(({ no, level, title }) => ({ value: no, label: `${no} ${level} ${title}` })),
        },
      ],
      bodyOf: (values) => given(values, 'into'),
    },
  }) satisfies Partial<Record<PostedCommand, Form>>;

export type FormCommand = keyof ReturnType<typeof formsFor>;

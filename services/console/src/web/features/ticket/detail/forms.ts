/** The forms of ticket commands. */

import type { FieldSources } from '@perennial/domain/ticket/context/rules';
import { lacksChangeRecord } from '@perennial/domain/ticket/record/rules';
import {
  checkKinds,
  faultClasses,
  holdTargets,
  messageChannels,
  nobody,
  type PostedCommand,
  requestKinds,
  selectableTypes,
} from '@perennial/domain/ticket/rules';
import { instantOf, localTimeOf } from '../../../api/user-time.ts';
import type { Translate } from '../../../i18n/hooks.ts';
import { type Choice, type Field, type Form, given, type Values } from '../../../parts/form/fields.ts';
import type { TicketDetail } from '../queries.ts';

export type FormContext = {
  ticket: Pick<
    TicketDetail,
    | 'type'
    | 'site'
    | 'module'
    | 'clocks'
    | 'changeRecord'
    | 'milestones'
    | 'assignee'
    | 'group'
    | 'level'
    | 'impact'
    | 'offer'
    | 'requestKind'
  > & { sources?: FieldSources };

  /** The user's name. */
  me: string;
  plan?: string | undefined;
  clockName: (name: string) => string;
  /** The customer's other unresolved tickets. */
  siblings: readonly { no: string; level: string; title: string }[];
};

const choicesOf = <V extends string>(values: readonly V[], labelOf: (value: V) => string): Choice[] =>
  values.map((value) => ({ value, label: labelOf(value) }));
const accepted = ({ offer }: FormContext['ticket'], command: PostedCommand): string[] =>
  offer?.choices[command] ?? [];

/** A default is left blank, so that sending the form does not make it a fact. */
export const knownValue = (
  ticket: FormContext['ticket'],
  field: 'site' | 'module' | 'impact',
): Pick<Field, 'initially' | 'optional'> =>
  ticket.sources?.[field] === 'unknown' ? { optional: true } : { initially: ticket[field] };

/** The change record. That of a fix can wait until closing, and repeats the fix unless the agent says more. */
const changeFields = (t: Translate, isFix: boolean): Field[] => {
  const isChange = ({ changed }: Values): boolean => changed === 'change';
  return [
    {
      kind: 'choice',
      name: 'changed',
      label: t('ticketForm.changeRecord'),
      choices: choicesOf(['change', 'noChange', ...(isFix ? ['later' as const] : [])], (one) =>
        t(`ticketForm.${one}`),
      ),
      initially: 'change',
    },
    {
      kind: 'text',
      name: 'what',
      label: t('ticketForm.whatChanged'),
      ...(isFix && { optional: true, hint: t('ticketForm.sameAsFix') }),
      when: isChange,
    },
    { kind: 'text', name: 'impact', label: t('ticketForm.impact'), half: true, when: isChange },
    { kind: 'text', name: 'prevention', label: t('ticketForm.prevention'), half: true, when: isChange },
    {
      kind: 'line',
      name: 'whyNone',
      label: t('ticketForm.noChangeReason'),
      when: ({ changed }) => changed === 'noChange',
    },
  ];
};

const changeOf = (values: Values): object => {
  if (values.changed === 'change')
    return {
      changeRecord: given(
        { ...values, what: values.what?.trim() || (values.summary ?? '') },
        'what',
        'impact',
        'prevention',
      ),
    };
  return values.changed === 'noChange' ? { changeRecord: { noChange: values.whyNone ?? '' } } : {};
};

const reasoned = (t: Translate): Form => ({
  fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
  bodyOf: (values) => given(values, 'reason'),
});

/** The next deadline after the response, as the value of a `datetime-local` input. */
const nextDue = ({ clocks }: FormContext['ticket']): string | undefined => {
  const due = clocks
    .flatMap(({ goal, dueAt }) =>
      (goal === 'workaround' || goal === 'resolution') && dueAt ? [Date.parse(dueAt)] : [],
    )
    .filter((at) => at > Date.now());
  return due.length === 0 ? undefined : localTimeOf(Math.min(...due));
};

const respond = (t: Translate, ticket: FormContext['ticket'], me: string, reply?: string): Form => ({
  fields: [
    { kind: 'text', name: 'plan', label: t('ticketForm.plan'), initially: reply },
    {
      kind: 'choice',
      name: 'way',
      label: t('ticketForm.interimMeasure'),
      choices: [
        { value: 'rollback', label: t('ticketForm.rollback') },
        { value: 'replacement', label: t('ticketForm.replacement') },
        { value: 'none', label: t('ticketForm.noMeasure') },
      ],
      initially: 'rollback',
    },
    { kind: 'text', name: 'wayText', label: t('ticketForm.measureDetails') },
    { kind: 'line', name: 'step', label: t('ticketForm.nextStep') },
    { kind: 'line', name: 'owner', label: t('common.owner'), initially: me, half: true },
    { kind: 'instant', name: 'by', label: t('ticketForm.dueAt'), initially: nextDue(ticket), half: true },
    { kind: 'flag', name: 'start', label: t('ticketForm.startNow'), initially: 'true', optional: true },
  ],
  bodyOf: ({ plan, way = 'rollback', wayText, step, owner, by, start }) => ({
    ...(start ? { start: true } : {}),
    plan,
    [way]: wayText,
    nextSteps: [{ what: step, owner, by: instantOf(by) }],
  }),
});

const verify = (t: Translate): Form => {
  return {
    fields: [
      ...checkKinds.map(
        (name): Field => ({
          kind: 'choice',
          name,
          label: t(`checkKind.${name}`),
          choices: [
            { value: 'open', label: t('ticketForm.notChecked') },
            ...choicesOf(['pass', 'fail'], (one) => t(`checkResult.${one}`)),
          ],
          initially: 'open',
        }),
      ),
      { kind: 'text', name: 'note', label: t('common.note'), optional: true },
    ],
    bodyOf: (values) => ({
      checks: checkKinds
        .filter((kind) => values[kind] === 'pass' || values[kind] === 'fail')
        .map((kind) => ({ kind, result: values[kind], ...given(values, 'note') })),
    }),
  };
};

/** Service requests are classified by request type, other tickets by defect category. */
const categoryField = (t: Translate, { type, requestKind }: FormContext['ticket']): Field => ({
  kind: 'choice',
  name: type === 'request' ? 'requestKind' : 'class',
  label: t('ticketForm.category'),
  choices: choicesOf(type === 'request' ? requestKinds : faultClasses, (one) => t(`category.${one}`)),
  initially: requestKind,
});

/** Also does the triage and the verification, so that a small fix takes one dialog. */
const fix = (t: Translate, ticket: FormContext['ticket']): Form => ({
  fields: [
    {
      kind: 'text',
      name: 'summary',
      label: t('ticketForm.fixSummary'),
      hint: ticket.milestones.respondedAt ? undefined : t('ticketForm.fixIsResponse'),
    },
    ...(ticket.milestones.triagedAt ? [] : [categoryField(t, ticket)]),
    { kind: 'text', name: 'instructions', label: t('ticketForm.rollbackPlan'), optional: true },
    ...changeFields(t, true),
    { kind: 'flag', name: 'verified', label: t('ticketForm.allPassed'), optional: true },
  ],
  bodyOf: (values) => {
    const rollback = given(values, 'instructions');
    return {
      ...given(values, 'summary', 'class', 'requestKind'),
      ...(rollback.instructions && { rollback }),
      ...changeOf(values),
      ...(values.verified && { verified: true }),
    };
  },
});

const triage = (t: Translate, ticket: FormContext['ticket']): Form => {
  const category = categoryField(t, ticket);
  return {
    fields: [
      category,
      {
        kind: 'choice',
        name: 'level',
        label: t('common.level'),
        choices: choicesOf(accepted(ticket, 'priority'), String),
        optional: true,
      },
      {
        kind: 'line',
        name: 'levelReason',
        label: t('common.reason'),
        when: ({ level = '' }) => level !== '',
      },
      { kind: 'entry', of: 'groups', name: 'group', label: t('common.supportGroup'), optional: true },
      {
        kind: 'entry',
        of: 'sites',
        name: 'site',
        label: t('common.site'),
        ...knownValue(ticket, 'site'),
        half: true,
      },
      {
        kind: 'entry',
        of: 'modules',
        name: 'module',
        label: t('common.module'),
        ...knownValue(ticket, 'module'),
        half: true,
      },
    ],
    bodyOf: (values) => given(values, category.name, 'level', 'levelReason', 'group', 'site', 'module'),
  };
};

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
    'accept': {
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
    },
    'close': {
      fields: [
        ...(lacksChangeRecord(ticket) ? changeFields(t, false) : []),
        { kind: 'line', name: 'note', label: t('common.note'), optional: true },
      ],
      bodyOf: (values) => ({ ...changeOf(values), ...given(values, 'note') }),
    },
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

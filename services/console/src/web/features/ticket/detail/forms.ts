/** A form for every command a ticket takes; one that is missing is a compile error. */
import {
  faultClasses,
  holdTargets,
  levels,
  messageChannels,
  type PostedCommand,
  requestKinds,
} from '@perennial/domain/ticket/rules';
import {
  type Choice,
  type Field,
  type Form,
  given,
  instantOf,
  type Values,
} from '../../../parts/form/fields.ts';
import type { Spoken } from '../../../words/words.ts';
import type { formWords } from './words.ts';

type Say = Spoken<typeof formWords>;

const chooseFrom = (names: readonly (keyof Say)[], say: Say): Choice[] =>
  names.map((value) => ({ value, label: say[value] }));
const levelChoices = levels.map((value): Choice => ({ value, label: value }));

/** Three ways to speak of a change; `later` leaves it for closing. */
const changeFields = (say: Say): Field[] => {
  const isChange = ({ changed }: Values): boolean => changed === 'change';
  return [
    {
      kind: 'choice',
      name: 'changed',
      label: say.changed,
      choices: chooseFrom(['later', 'change', 'noChange'], say),
      initially: 'later',
    },
    { kind: 'text', name: 'what', label: say.what, when: isChange },
    { kind: 'text', name: 'impact', label: say.impact, when: isChange },
    { kind: 'text', name: 'prevention', label: say.prevention, when: isChange },
    { kind: 'line', name: 'whyNone', label: say.whyNone, when: ({ changed }) => changed === 'noChange' },
  ];
};

const changeOf = (values: Values): object => {
  if (values.changed === 'change') return { changeRecord: given(values, 'what', 'impact', 'prevention') };
  return values.changed === 'noChange' ? { changeRecord: { noChange: values.whyNone ?? '' } } : {};
};

const bare: Form = { fields: [], bodyOf: () => ({}) };
const noted = (say: Say): Form => ({
  fields: [{ kind: 'line', name: 'note', label: say.note, optional: true }],
  bodyOf: (values) => given(values, 'note'),
});
const reasoned = (say: Say): Form => ({
  fields: [{ kind: 'line', name: 'reason', label: say.reason }],
  bodyOf: (values) => given(values, 'reason'),
});

const respond = (say: Say): Form => ({
  fields: [
    { kind: 'text', name: 'plan', label: say.plan },
    {
      kind: 'choice',
      name: 'way',
      label: say.way,
      choices: [
        { value: 'rollback', label: say.rollbackWay },
        { value: 'replacement', label: say.replacementWay },
        { value: 'none', label: say.noWay },
      ],
      initially: 'rollback',
    },
    { kind: 'text', name: 'wayText', label: say.wayText },
    { kind: 'line', name: 'step', label: say.step },
    { kind: 'line', name: 'owner', label: say.owner },
    { kind: 'instant', name: 'by', label: say.by },
  ],
  bodyOf: ({ plan, way = 'rollback', wayText, step, owner, by }) => ({
    plan,
    [way]: wayText,
    nextSteps: [{ what: step, owner, by: instantOf(by) }],
  }),
});

const verify = (say: Say): Form => {
  const kinds = { function: say.function, data: say.dataCheck, regression: say.regression } as const;
  return {
    fields: [
      ...Object.entries(kinds).map(
        ([name, label]): Field => ({
          kind: 'choice',
          name,
          label,
          choices: chooseFrom(['open', 'pass', 'fail'], say),
          initially: 'open',
        }),
      ),
      { kind: 'text', name: 'note', label: say.note, optional: true },
    ],
    bodyOf: (values) => ({
      checks: Object.keys(kinds)
        .filter((kind) => values[kind] === 'pass' || values[kind] === 'fail')
        .map((kind) => ({ kind, result: values[kind], ...given(values, 'note') })),
    }),
  };
};

/** `isRequest`: a service request is sorted by the work it asks for, everything else by the kind of defect. */
const triage = (say: Say, isRequest: boolean): Form => {
  const kind = isRequest ? 'requestKind' : 'class';
  return {
    fields: [
      {
        kind: 'choice',
        name: kind,
        label: say.kind,
        choices: chooseFrom(isRequest ? requestKinds : faultClasses, say),
      },
      { kind: 'choice', name: 'level', label: say.level, choices: levelChoices, optional: true },
      { kind: 'line', name: 'levelReason', label: say.reason, when: ({ level = '' }) => level !== '' },
      { kind: 'entry', of: 'groups', name: 'group', label: say.group, optional: true },
    ],
    bodyOf: (values) => given(values, kind, 'level', 'levelReason', 'group'),
  };
};

export const formsFor = (say: Say, isRequest: boolean): Record<PostedCommand, Form> => ({
  'acknowledge': bare,
  'start': bare,
  'triage': triage(say, isRequest),
  'assign': {
    fields: [
      { kind: 'entry', of: 'people', name: 'assignee', label: say.assignee, optional: true },
      { kind: 'entry', of: 'groups', name: 'group', label: say.group, optional: true },
    ],
    bodyOf: (values) => given(values, 'assignee', 'group'),
  },
  'respond': respond(say),
  'workaround': {
    fields: [
      { kind: 'text', name: 'what', label: say.what },
      { kind: 'line', name: 'confirmedBy', label: say.confirmedBy },
    ],
    bodyOf: (values) => given(values, 'what', 'confirmedBy'),
  },
  'updates': {
    fields: [
      { kind: 'text', name: 'text', label: say.text },
      {
        kind: 'choice',
        name: 'visibility',
        label: say.visibility,
        choices: chooseFrom(['public', 'internal'], say),
        initially: 'public',
      },
    ],
    bodyOf: (values) => given(values, 'text', 'visibility'),
  },
  'messages': {
    fields: [{ kind: 'text', name: 'text', label: say.text }],
    bodyOf: (values) => given(values, 'text'),
  },
  'record-customer-message': {
    fields: [
      { kind: 'text', name: 'text', label: say.customerSaid },
      {
        kind: 'choice',
        name: 'channel',
        label: say.channel,
        choices: chooseFrom(messageChannels, say),
        initially: 'phone',
      },
      { kind: 'line', name: 'from', label: say.saidBy, optional: true },
    ],
    bodyOf: (values) => given(values, 'text', 'channel', 'from'),
  },
  'mark-read': bare,
  'hold': {
    fields: [
      { kind: 'choice', name: 'on', label: say.on, choices: chooseFrom(holdTargets, say) },
      { kind: 'line', name: 'reason', label: say.reason },
    ],
    bodyOf: (values) => given(values, 'on', 'reason'),
  },
  'resume': noted(say),
  'priority': {
    fields: [
      { kind: 'choice', name: 'level', label: say.level, choices: levelChoices },
      { kind: 'line', name: 'reason', label: say.reason },
    ],
    bodyOf: (values) => given(values, 'level', 'reason'),
  },
  'propose-fix': {
    fields: [
      { kind: 'text', name: 'summary', label: say.summary },
      { kind: 'text', name: 'instructions', label: say.instructions, optional: true },
      ...changeFields(say),
    ],
    bodyOf: (values) => {
      const rollback = given(values, 'instructions');
      return {
        ...given(values, 'summary'),
        ...(rollback.instructions === undefined ? {} : { rollback }),
        ...changeOf(values),
      };
    },
  },
  'approve': {
    fields: [
      {
        kind: 'choice',
        name: 'verdict',
        label: say.verdict,
        choices: chooseFrom(['approve', 'reject'], say),
      },
      { kind: 'line', name: 'reason', label: say.reason },
    ],
    bodyOf: (values) => given(values, 'verdict', 'reason'),
  },
  'verify': verify(say),
  'rollback': {
    fields: [{ kind: 'text', name: 'note', label: say.what }],
    bodyOf: (values) => given(values, 'note'),
  },
  'accept': {
    fields: [
      {
        kind: 'choice',
        name: 'rating',
        label: say.rating,
        choices: ['1', '2', '3', '4', '5'].map((value) => ({ value, label: value })),
        optional: true,
      },
      { kind: 'text', name: 'note', label: say.note, optional: true },
    ],
    bodyOf: ({ rating = '', ...values }) => ({
      ...given(values, 'note'),
      ...(rating === '' ? {} : { rating: Number(rating) }),
    }),
  },
  'close': {
    fields: [...changeFields(say), { kind: 'line', name: 'note', label: say.note, optional: true }],
    bodyOf: (values) => ({ ...changeOf(values), ...given(values, 'note') }),
  },
  'reopen': reasoned(say),
  'cancel': reasoned(say),
  'attach-clock': {
    fields: [
      { kind: 'line', name: 'clock', label: say.clock },
      { kind: 'line', name: 'reason', label: say.reason },
    ],
    bodyOf: (values) => given(values, 'clock', 'reason'),
  },
  'stop-clock': {
    fields: [
      { kind: 'line', name: 'clock', label: say.clock },
      { kind: 'line', name: 'note', label: say.note, optional: true },
    ],
    bodyOf: (values) => given(values, 'clock', 'note'),
  },
  'log-work': {
    fields: [
      { kind: 'instant', name: 'from', label: say.from },
      { kind: 'instant', name: 'to', label: say.to },
      { kind: 'line', name: 'note', label: say.note, optional: true },
    ],
    bodyOf: (values) => ({
      from: instantOf(values.from),
      to: instantOf(values.to),
      ...given(values, 'note'),
    }),
  },
});

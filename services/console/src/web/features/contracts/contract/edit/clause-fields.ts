/** The contract form's escalation steps, service schedule, notice periods, fee formula, payment terms and text clauses. */

import { arguedFrom } from '@perennial/domain/billing/fee/rules';
import { reminderIntervals } from '@perennial/domain/contracts/contract/rules';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import {
  type Frequency,
  frequencies,
  type ObligationKind,
  obligationKinds,
} from '@perennial/domain/contracts/obligation/rules';
import type { ContractTermsTranslate } from '@perennial/messages/contracts/contract-terms';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { commaList, scaled } from '../../../../parts/form/codecs.ts';
import { type Choice, type Codec, type Field, linesOf, type Values } from '../../../../parts/form/fields.ts';
import type { useRegisterContext } from '../../../customers/register/index.ts';
import { isTimeTerm, noticeTargets, units } from './model.ts';

export type ClauseContext = ReturnType<typeof useRegisterContext> & {
  c: ContractTermsTranslate;
  kindName: (kind: ObligationKind) => string;
  /** Values such as `lead` and `person:li-wei`. */
  recipients: readonly Choice[];
};

const optional = true;
const half = true;
const quarter = true;

const recipient: Codec = {
  read: (value) => (typeof value === 'string' ? value : Object.entries(Object(value)).flat().join(':')),
  write: (text) => {
    const [kind = '', ...name] = text.split(':');
    return name.length === 0 ? kind : { [kind]: name.join(':') };
  },
};
const recipientList: Codec = {
  read: (value) => [value].flat().map(recipient.read).join('\n'),
  write: (text) => linesOf(text).map(recipient.write),
};
const numberList: Codec = { ...commaList, write: (text) => [commaList.write(text)].flat().map(Number) };

export const stepsField = ({ c, recipients }: ClauseContext): Field => {
  const isOffset = (row: Values): boolean => row['at.when'] !== 'pct';
  return {
    kind: 'rows',
    name: 'steps',
    label: c('steps'),
    add: c('addStep'),
    columns: [
      {
        kind: 'pick',
        name: 'at.when',
        label: c('when'),
        choices: choicesOf(['pct', 'before', 'after'], (when) => c(`when.${when}`)),
        initially: 'pct',
      },
      { kind: 'number', name: 'at.pct', label: c('pct'), initially: '80', when: (row) => !isOffset(row) },
      { kind: 'number', name: 'at.ms', label: c('minutes'), codec: scaled(60_000), when: isOffset },
      {
        kind: 'pick',
        name: 'at.time',
        label: c('time'),
        choices: choicesOf(['open', 'wall'], (time) => c(`time.${time}`)),
        initially: 'open',
        when: isOffset,
      },
      { kind: 'many', name: 'to', label: c('to'), choices: recipients, codec: recipientList },
    ],
  };
};

export const escalationField = ({ c, recipients }: ClauseContext): Field => ({
  kind: 'rows',
  name: 'escalation',
  label: c('escalation'),
  add: c('addStep'),
  columns: [
    { kind: 'number', name: 'afterMs', label: c('minutes'), codec: scaled(60_000) },
    {
      kind: 'pick',
      name: 'to',
      label: c('to'),
      choices: recipients.filter(({ value }) => /^(person|role):/.test(value)),
      codec: recipient,
    },
  ],
});

const fixedFrequencies: Partial<Record<ObligationKind, readonly Frequency[]>> = {
  'quarterly-report': ['quarter', 'never'],
  'annual-review': ['year', 'never'],
  'renewal': ['year', 'never'],
};

export const scheduleFields = ({ c, kindName }: ClauseContext): Field[] => [
  { kind: 'heading', name: 'schedule', label: c('obligations'), hint: c('obligationsHint') },
  { kind: 'entry', of: 'people', name: 'obligations.owner', label: c('defaultOwner'), optional, quarter },
  {
    kind: 'line',
    name: 'obligations.remindDaysBefore',
    label: c('remindDaysBefore'),
    placeholder: '14, 3',
    codec: numberList,
    optional,
    quarter,
  },
  { kind: 'number', name: 'obligations.escalateAfterDays', label: c('escalateAfterDays'), optional, quarter },
  { kind: 'entry', of: 'people', name: 'obligations.escalateTo', label: c('escalateTo'), optional, quarter },
  ...obligationKinds.flatMap((kind): Field[] => {
    const named = (member: 'every' | 'dates' | 'owner') => ({
      name: `obligations.schedule.${kind}.${member}`,
      label: `${kindName(kind)} · ${c(member)}`,
      optional,
    });
    const choices = choicesOf(fixedFrequencies[kind] ?? frequencies, (every) => c(`every.${every}`));
    return [
      { ...named('every'), kind: 'pick', choices, quarter },
      { ...named('owner'), kind: 'entry', of: 'people', quarter },
      { ...named('dates'), kind: 'line', codec: commaList, half },
    ];
  }),
  { kind: 'heading', name: 'recoveryTargets', label: c('recovery') },
  { kind: 'line', name: 'recovery.rpo', label: c('rpo'), placeholder: '24h', optional, half },
  { kind: 'line', name: 'recovery.rto', label: c('rto'), placeholder: '4h', optional, half },
];

export const noticeFields = ({ c, s }: ClauseContext): Field[] => [
  { kind: 'heading', name: 'notice', label: c('changeNotice'), hint: c('changeNoticeHint') },
  ...noticeTargets.flatMap((name): Field[] => [
    { kind: 'number', name: `changeNotice.${name}.amount`, label: c(name), optional, quarter },
    {
      kind: 'pick',
      name: `changeNotice.${name}.unit`,
      label: `${c(name)} · ${s('terms.unit')}`,
      choices: choicesOf(units, (unit) => s(`terms.unit.${unit}`)),
      initially: 'days',
      quarter,
    },
  ]),
];

export const feeFields = ({ c, s, locale }: ClauseContext): Field[] => {
  const codec = scaled(1_000);
  const percent: Field = { kind: 'number', name: 'milliPct', label: c('percent'), codec };
  const bands = (name: string, start: Field, when: (row: Values) => boolean): Field => ({
    kind: 'rows',
    name,
    label: c('bands'),
    hint: c('bandsHint'),
    add: c('addBand'),
    columns: [start, percent],
    when,
  });
  return [
    { kind: 'heading', name: 'fee', label: c('feeAdjustment'), hint: c('feeHint') },
    {
      kind: 'rows',
      name: 'feeAdjustment.terms',
      label: c('terms'),
      add: c('addTerm'),
      columns: [
        { kind: 'line', name: 'nameZh', label: s('field.nameZh'), optional },
        { kind: 'line', name: 'name', label: s('field.nameEn'), optional },
        {
          kind: 'pick',
          name: 'metric',
          label: c('metric'),
          hint: c('metricHint'),
          choices: choicesOf(arguedFrom, (id) => metrics[id].name[locale === 'en' ? 'en' : 'zh']),
          optional,
        },
        { ...percent, when: ({ metric }) => !metric },
        bands(
          'bands',
          { kind: 'number', name: 'from', label: c('bandFrom'), optional },
          (row) => Boolean(row.metric) && !isTimeTerm(row),
        ),
        bands(
          'timeBands',
          { kind: 'number', name: 'fromMs', label: c('bandFromHours'), codec: scaled(3_600_000), optional },
          isTimeTerm,
        ),
      ],
    },
    ...(['atLeast', 'atMost'] as const).map(
      (limit): Field => ({
        kind: 'number',
        name: `feeAdjustment.${limit}.milliPct`,
        label: c(limit),
        codec,
        optional,
        half,
        when: (values) => values['feeAdjustment.terms'] !== '',
      }),
    ),
  ];
};

export const paymentFields = ({ c }: ClauseContext): Field[] => [
  { kind: 'number', name: 'tax.milliPct', label: c('taxPercent'), codec: scaled(1_000), optional, quarter },
  { kind: 'number', name: 'paymentDays', label: c('paymentDays'), optional, quarter },
  {
    kind: 'rows',
    name: 'paymentSchedule',
    label: c('paymentSchedule'),
    hint: c('paymentScheduleHint'),
    add: c('addShare'),
    columns: [
      { kind: 'date', name: 'on', label: c('shareOn') },
      { kind: 'number', name: 'milliPct', label: c('sharePercent'), codec: scaled(1_000) },
    ],
  },
];

export const otherClausesField = ({ c }: ClauseContext): Field => ({
  kind: 'rows',
  name: 'otherClauses',
  label: c('otherClauses'),
  hint: c('otherClausesHint'),
  add: c('addOtherClause'),
  columns: [
    { kind: 'line', name: 'title', label: c('clauseTitle') },
    { kind: 'date', name: 'reminder.on', label: c('remindOn'), optional },
    {
      kind: 'pick',
      name: 'reminder.every',
      label: c('repeat'),
      choices: choicesOf(reminderIntervals, (every) => c(`every.${every}`)),
      optional,
      when: (row) => Boolean(row['reminder.on']),
    },
    { kind: 'text', name: 'text', label: c('text') },
  ],
});

/** The forms of a ticket's steps, from triage to closing. */

import { lacksChangeRecord } from '@perennial/domain/desk/ticket/record/rules';
import { checkKinds, faultClasses, requestKinds } from '@perennial/domain/desk/ticket/rules';
import { instantOf, localTimeOf } from '../../../../api/user-time.ts';
import type { Translate } from '../../../../i18n/hooks.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { type Field, type Form, given, type Values } from '../../../../parts/form/fields.ts';
import { accepted, type FormContext, knownValue } from './form-context.ts';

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

/** The next deadline after the response, as the value of a `datetime-local` input. */
const nextDue = ({ clocks }: FormContext['ticket']): string | undefined => {
  const due = clocks
    .flatMap(({ goal, dueAt }) =>
      (goal === 'workaround' || goal === 'resolution') && dueAt ? [Date.parse(dueAt)] : [],
    )
    .filter((at) => at > Date.now());
  return due.length === 0 ? undefined : localTimeOf(Math.min(...due));
};

export const respond = (t: Translate, ticket: FormContext['ticket'], me: string, reply?: string): Form => ({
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

export const verify = (t: Translate): Form => {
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
export const fix = (t: Translate, ticket: FormContext['ticket']): Form => ({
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

export const triage = (t: Translate, ticket: FormContext['ticket']): Form => {
  const category = categoryField(t, ticket);
  return {
    fields: [
      category,
      {
        kind: 'choice',
        name: 'level',
        label: t('common.level'),
        hint: t('ticketForm.keepsLevel', { level: ticket.level }),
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

export const close = (t: Translate, ticket: FormContext['ticket']): Form => ({
  fields: [
    ...(lacksChangeRecord(ticket) ? changeFields(t, false) : []),
    { kind: 'line', name: 'note', label: t('common.note'), optional: true },
  ],
  bodyOf: (values) => ({ ...changeOf(values), ...given(values, 'note') }),
});

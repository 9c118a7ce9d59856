/** The forms of commands on a whole migration. */

import type { MigrationCommandName } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { Translate } from '../../../i18n/hooks.ts';
import { causedByField, causedByOf } from '../../../parts/form/caused-by.ts';
import { type Field, type Form, given } from '../../../parts/form/fields.ts';

export type RunCommand = Exclude<MigrationCommandName, 'retry' | 'reload' | 'accept-risk'>;

/** `plan` is the field that edits the plan. */
export type PlanFacts = { plan: Field; checklist: readonly { id: string; title: string }[] };

export const formsOf = (t: Translate, { plan, checklist }: PlanFacts): Record<RunCommand, Form> => {
  const bare: Form = { fields: [], bodyOf: () => ({}) };
  const reasoned: Form = {
    fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
    bodyOf: (values) => given(values, 'reason'),
  };
  const noted: Form = {
    fields: [{ kind: 'line', name: 'note', label: t('common.note'), optional: true }],
    bodyOf: (values) => given(values, 'note'),
  };
  return {
    'start': bare,
    'pause': reasoned,
    'resume': noted,
    'throttle': {
      fields: [
        { kind: 'line', name: 'lanes', label: t('migrationForm.lanes'), optional: true, half: true },
        {
          kind: 'line',
          name: 'rowsPerSecond',
          label: t('migrationForm.rowsPerSecond'),
          optional: true,
          half: true,
        },
        { kind: 'line', name: 'note', label: t('common.note'), optional: true },
      ],
      bodyOf: (values) => {
        const limits = Object.entries(given(values, 'lanes', 'rowsPerSecond'));
        return {
          ...(limits.length === 0
            ? { off: true }
            : Object.fromEntries(limits.map(([k, v]) => [k, Number(v)]))),
          ...given(values, 'note'),
        };
      },
    },
    'abort': reasoned,
    'rollback': {
      fields: [...reasoned.fields, causedByField(t)],
      bodyOf: (values) => ({ ...given(values, 'reason'), ...causedByOf(values) }),
    },
    'request-sign-off': bare,
    'finish-hypercare': noted,
    'cutover': {
      fields: [
        {
          kind: 'checks',
          name: 'checklist',
          label: t('migrationForm.checklist'),
          choices: checklist.map(({ id, title }) => ({ value: id, label: title })),
        },
      ],
      bodyOf: ({ checklist: ticked = '' }) => ({ checklist: ticked.split('\n').filter(Boolean) }),
    },
    'add-issue': {
      fields: [{ kind: 'line', name: 'ticket', label: t('migrationForm.ticket') }],
      bodyOf: (values) => given(values, 'ticket'),
    },
    'edit-plan': {
      fields: [plan, { kind: 'line', name: 'reason', label: t('common.reason') }],
      bodyOf: (values) => ({ plan: values.plan, ...given(values, 'reason') }),
    },
  };
};

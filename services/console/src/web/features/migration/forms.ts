/**
 * A form for every command that concerns the whole run. What concerns one table or one finding is offered where that
 * stands. Pure.
 */

import type { MigrationCommandName } from '@perennial/domain/migration/run/commands/rules';
import { causedByField, causedByOf } from '../../parts/form/caused-by.ts';
import { type Form, given } from '../../parts/form/fields.ts';
import type { Spoken } from '../../words/words.ts';
import type { migrationFormWords } from './words.ts';

type Say = Spoken<typeof migrationFormWords>;

export type RunCommand = Exclude<MigrationCommandName, 'retry' | 'accept-risk'>;

/** `text`: as its author wrote it. */
export type PlanFacts = { text: string; checklist: readonly { id: string; title: string }[] };

export const formsOf = (say: Say, { text, checklist }: PlanFacts): Record<RunCommand, Form> => {
  const bare: Form = { fields: [], bodyOf: () => ({}) };
  const reasoned: Form = {
    fields: [{ kind: 'text', name: 'reason', label: say.reason }],
    bodyOf: (values) => given(values, 'reason'),
  };
  const noted: Form = {
    fields: [{ kind: 'line', name: 'note', label: say.note, optional: true }],
    bodyOf: (values) => given(values, 'note'),
  };
  return {
    'start': bare,
    'pause': reasoned,
    'resume': noted,
    'throttle': {
      fields: [
        { kind: 'line', name: 'lanes', label: say.lanes, optional: true, half: true },
        { kind: 'line', name: 'rowsPerSecond', label: say.rowsPerSecond, optional: true, half: true },
        { kind: 'line', name: 'note', label: say.note, optional: true },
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
      fields: [...reasoned.fields, causedByField(say)],
      bodyOf: (values) => ({ ...given(values, 'reason'), ...causedByOf(values) }),
    },
    'finish-hypercare': noted,
    'cutover': {
      fields: [
        {
          kind: 'checks',
          name: 'checklist',
          label: say.checklist,
          choices: checklist.map(({ id, title }) => ({ value: id, label: title })),
        },
      ],
      bodyOf: ({ checklist: ticked = '' }) => ({ checklist: ticked.split('\n').filter(Boolean) }),
    },
    'add-issue': {
      fields: [{ kind: 'line', name: 'ticket', label: say.ticket }],
      bodyOf: (values) => given(values, 'ticket'),
    },
    'edit-plan': {
      fields: [
        { kind: 'text', name: 'plan', label: say.plan, initially: text },
        { kind: 'line', name: 'reason', label: say.reason },
      ],
      bodyOf: ({ plan = '', reason = '' }) => ({ plan, reason: reason.trim() }),
    },
  };
};

/** What each command to an upgrade, or to one of its sites, asks for. Pure. */
import { causedByField, causedByOf, causedByWords } from '../../parts/form/caused-by.ts';
import { type Form, given, instantOf } from '../../parts/form/fields.ts';
import { type Spoken, words } from '../../words/words.ts';
import type { RunCommand, SiteAction } from './offered.ts';

export const upgradeFormWords = words({
  ...causedByWords,
  reason: ['原因', 'Reason'],
  note: ['备注', 'Note'],
  when: ['何时回退', 'When'],
  inWindow: ['在下一个维护窗口', 'In the next window'],
  atOnce: ['立即', 'At once'],
  until: ['延长至', 'Open until'],
});

type Say = Spoken<typeof upgradeFormWords>;

const bare: Form = { fields: [], bodyOf: () => ({}) };
const noted = (say: Say): Form => ({
  fields: [{ kind: 'line', name: 'note', label: say.note, optional: true }],
  bodyOf: (values) => given(values, 'note'),
});
export const reasoned = (say: Say): Form => ({
  fields: [{ kind: 'text', name: 'reason', label: say.reason }],
  bodyOf: (values) => given(values, 'reason'),
});
const back = (say: Say): Form => ({
  fields: [
    {
      kind: 'choice',
      name: 'when',
      label: say.when,
      choices: [
        { value: 'window', label: say.inWindow },
        { value: 'now', label: say.atOnce },
      ],
      initially: 'window',
    },
    causedByField(say),
    { kind: 'text', name: 'reason', label: say.reason },
  ],
  bodyOf: (values) => ({
    ...given(values, 'reason'),
    ...causedByOf(values),
    ...(values.when === 'now' ? { now: true } : {}),
  }),
});

export const runForms = (say: Say): Record<RunCommand, Form> => ({
  start: bare,
  pause: reasoned(say),
  resume: noted(say),
  abort: reasoned(say),
  retry: noted(say),
  rollback: back(say),
});

export const siteForms = (say: Say): Record<SiteAction, Form> => ({
  'skip': reasoned(say),
  'retry': noted(say),
  'rollback': back(say),
  'extend-window': {
    fields: [
      { kind: 'instant', name: 'until', label: say.until },
      { kind: 'text', name: 'reason', label: say.reason },
    ],
    bodyOf: (values) => ({ ...given(values, 'reason'), until: instantOf(values.until) }),
  },
});

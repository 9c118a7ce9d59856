/** The forms of commands on an upgrade and its sites. */
import { instantOf } from '../../../api/user-time.ts';
import type { Translate } from '../../../i18n/hooks.ts';
import { causedByField, causedByOf } from '../../../parts/form/caused-by.ts';
import { type Form, given } from '../../../parts/form/fields.ts';
import type { RunCommand, SiteAction } from './offered.ts';

const bare: Form = { fields: [], bodyOf: () => ({}) };
const noted = (t: Translate): Form => ({
  fields: [{ kind: 'line', name: 'note', label: t('common.note'), optional: true }],
  bodyOf: (values) => given(values, 'note'),
});
export const reasoned = (t: Translate): Form => ({
  fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
  bodyOf: (values) => given(values, 'reason'),
});
const back = (t: Translate): Form => ({
  fields: [
    {
      kind: 'choice',
      name: 'when',
      label: t('upgradeForm.when'),
      choices: [
        { value: 'window', label: t('upgradeForm.inWindow') },
        { value: 'now', label: t('upgradeForm.now') },
      ],
      initially: 'window',
    },
    causedByField(t),
    { kind: 'text', name: 'reason', label: t('common.reason') },
  ],
  bodyOf: (values) => ({
    ...given(values, 'reason'),
    ...causedByOf(values),
    ...(values.when === 'now' ? { now: true } : {}),
  }),
});

export const runForms = (t: Translate): Record<RunCommand, Form> => ({
  start: bare,
  pause: reasoned(t),
  resume: noted(t),
  abort: reasoned(t),
  retry: {
    ...noted(t),
    fields: [{ kind: 'note', name: 'what', label: t('upgradeForm.retryWhat') }, ...noted(t).fields],
  },
  rollback: back(t),
});

const siteRetry = (t: Translate, mayHaveRun: boolean): Form => ({
  fields: [
    { kind: 'note', name: 'when', label: t('upgradeForm.retryWhen') },
    ...noted(t).fields,
    {
      kind: 'flag',
      name: 'runAgain',
      label: t('upgradeForm.runAgain'),
      hint: t('upgradeForm.runAgainHint'),
      optional: true,
      when: () => mayHaveRun,
    },
  ],
  bodyOf: (values) => ({ ...given(values, 'note'), ...(values.runAgain ? { runAgain: true } : {}) }),
});

/** `mayHaveRun`: a retry could repeat a step that has taken effect. */
export const siteForms = (t: Translate, mayHaveRun = false): Record<SiteAction, Form> => ({
  'keep': reasoned(t),
  'release-writers': reasoned(t),
  'skip': reasoned(t),
  'retry': siteRetry(t, mayHaveRun),
  'rollback': back(t),
  'postpone': {
    fields: [
      {
        kind: 'date',
        name: 'until',
        label: t('upgradeForm.notBefore'),
        hint: t('upgradeForm.notBeforeHint'),
      },
      { kind: 'line', name: 'reason', label: t('upgradeForm.internalReason'), optional: true },
    ],
    bodyOf: (values) => ({ ...given(values, 'until'), ...given(values, 'reason') }),
  },
  'extend-window': {
    fields: [
      { kind: 'instant', name: 'until', label: t('upgradeForm.until') },
      { kind: 'text', name: 'reason', label: t('common.reason') },
    ],
    bodyOf: (values) => ({ ...given(values, 'reason'), until: instantOf(values.until) }),
  },
});

/** The form of a plan's manual steps and checks. */

import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { type Json, listAt, valueAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { durationText } from '../../../parts/form/codecs.ts';
import type { Codec, Field } from '../../../parts/form/fields.ts';

const optional = true;
const half = true;

const singleSteps = [
  ['version', 'version'],
  ['backup', 'backup'],
  ['restoreCheck', 'restore-check'],
  ['stop', 'stop'],
  ['snapshot', 'snapshot'],
] as const;

const hasScript = (step: unknown): boolean =>
  ['run', 'undo'].some((name) => typeof valueAt(step, name) === 'string');

/** The function returns undefined for a plan without instructions. The scripts of a mixed plan are edited as text. */
export const useManualFields = (): ((file: Json) => Field[] | undefined) => {
  const [t, m, p, localized] = [
    useT(),
    useMessages(manualStepMessages),
    useMessages(planFormMessages),
    useLocalized(),
  ];
  // An edited text replaces both languages, so that the other cannot keep an outdated instruction.
  const codec: Codec = {
    read: (value) => (typeof value === 'string' ? value : (localized(Object(value)) ?? '')),
    write: (text) => text.trim(),
  };
  const title: Field = { kind: 'line', name: 'title', label: t('common.name'), codec, optional };
  const role = (at: string): Field => ({
    kind: 'pick',
    name: `${at}.role`,
    label: m('draft.role'),
    choices: choicesOf(performerRoles, (one) => t(`role.${one}`)),
    half,
  });
  const time = (name: string): Field => ({
    kind: 'line',
    name,
    label: m('draft.time'),
    codec: durationText,
    initially: '10m',
    half,
  });
  const instruction = (at: string): Field => ({
    kind: 'text',
    name: `${at}.instruction`,
    label: m('draft.instruction'),
    codec,
  });
  const run = (at = ''): Field[] => [role(`${at}run`), time(`${at}timeoutMs`), instruction(`${at}run`)];
  const undo = (at = ''): Field[] => [
    { ...role(`${at}undo`), label: m('draft.undoRole'), optional },
    { ...instruction(`${at}undo`), label: m('draft.undo'), optional },
  ];
  const check: Field[] = [
    title,
    {
      kind: 'pick',
      name: 'probe.kind',
      label: p('probe'),
      choices: [{ value: 'manual', label: m('draft.kind') }],
      initially: 'manual',
    },
    role('probe'),
    time('probe.timeoutMs'),
  ];
  const query: Field[] = [
    { kind: 'script', name: 'probe.query', label: m('draft.query'), optional },
    { ...instruction('probe'), optional },
  ];
  return (file) => {
    if (!JSON.stringify([file.recipe, file.checks]).includes('"instruction":')) return undefined;
    return [
      ...singleSteps.flatMap(([name, id]): Field[] => {
        const at = `recipe.${name}`;
        if (!valueAt(file, at) || hasScript(valueAt(file, at))) return [];
        return [
          { kind: 'heading', name: `heading-${id}`, label: m(`step.${id}`) },
          ...run(`${at}.`),
          ...(id === 'stop' || id === 'snapshot' ? undo(`${at}.`) : []),
        ];
      }),
      ...(['apply', 'migrate'] as const)
        .filter((list) => !listAt(file, `recipe.${list}`).some(hasScript))
        .map(
          (list): Field => ({
            kind: 'rows',
            name: `recipe.${list}`,
            label: p(`step.${list}`),
            add: p('addStep'),
            columns: [title, ...run(), ...undo()],
          }),
        ),
      ...(['checks', 'regression', 'invariants'] as const)
        .filter((name) => listAt(file, name).every((one) => valueAt(one, 'probe.kind') === 'manual'))
        .map(
          (name): Field => ({
            kind: 'rows',
            name,
            label: name === 'checks' ? p(name) : m(`draft.${name}`),
            add: p('addCheck'),
            columns: [...check, ...(name === 'invariants' ? query : [instruction('probe')])],
          }),
        ),
    ];
  };
};

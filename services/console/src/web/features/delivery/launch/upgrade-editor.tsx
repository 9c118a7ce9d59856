/** The form of an upgrade plan. */
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useQuery } from '@tanstack/react-query';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { type Json, valueAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { commaList, durationText } from '../../../parts/form/codecs.ts';
import { DocumentEditor, type EditorProps } from '../../../parts/form/document-editor.tsx';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { rowsQuery } from '../../customers/register/index.ts';
import { useManualFields } from './manual-fields.ts';
import { upgradeFile, upgradeModel } from './upgrade-plan.ts';

const optional = true;
const half = true;
const quarter = true;

/** Only staging sites are offered, unless the rehearsal runs on a scratch copy. */
export const useRehearsalFields = (name: string, scratch: string, waived: string): Field[] => {
  const [d, p] = [useMessages(deliveryMessages), useMessages(planFormMessages)];
  const m = useMessages(manualStepMessages);
  const { data } = useQuery(rowsQuery('sites'));
  const choices = (data?.items ?? [])
    .filter(({ staging }) => staging)
    .map((site) => ({ value: site.id, label: site.name }));
  const shared = { name, label: d('draft.rehearsal'), half } as const;
  return [
    {
      ...shared,
      kind: 'pick',
      choices,
      hint: data && choices.length === 0 ? p('noStaging') : d('draft.rehearsalHint'),
      when: (values) => !values[scratch] && !values[waived],
    },
    {
      ...shared,
      kind: 'entry',
      of: 'sites',
      optional: (values) => Boolean(values[waived]),
      when: (values) => Boolean(values[scratch] || values[waived]),
    },
    { kind: 'flag', name: scratch, label: d('draft.scratch') },
    { kind: 'flag', name: waived, label: m('draft.waived') },
  ];
};

const useWavesField = (): Field => {
  const [t, p] = [useT(), useMessages(planFormMessages)];
  const take = (by: 'count' | 'percent' | 'sites' | 'ring') => ({
    name: `take.${by}`,
    label: p(`take.${by}`),
    when: (row: Values) => row.by === by,
  });
  return {
    kind: 'rows',
    name: 'waves',
    label: p('waves'),
    add: p('addWave'),
    columns: [
      { kind: 'line', name: 'name', label: t('common.name') },
      {
        kind: 'pick',
        name: 'by',
        label: p('take'),
        choices: choicesOf(['rest', 'count', 'percent', 'sites', 'ring'], (by) => p(`take.${by}`)),
        initially: 'rest',
      },
      { ...take('count'), kind: 'number' },
      { ...take('percent'), kind: 'number' },
      { ...take('sites'), kind: 'entries', of: 'sites' },
      { ...take('ring'), kind: 'line' },
      { kind: 'number', name: 'parallel', label: p('parallel'), optional },
      { kind: 'number', name: 'maxFailed', label: p('maxFailed'), optional },
    ],
  };
};

/** The steps and checks of a plan that has its own. */
const useRecipeFields = (): Field[] => {
  const [d, p] = [useMessages(deliveryMessages), useMessages(planFormMessages)];
  const probes =
    (...kinds: string[]) =>
    (row: Values): boolean =>
      kinds.includes(row['probe.kind'] ?? '');
  return [
    ...(['backup', 'restoreCheck'] as const).map(
      (step): Field => ({ kind: 'script', name: `recipe.${step}.run`, label: d(`draft.${step}`), optional }),
    ),
    ...(['apply', 'migrate'] as const).map(
      (list): Field => ({
        kind: 'rows',
        name: `recipe.${list}`,
        label: p(`step.${list}`),
        add: p('addStep'),
        columns: [
          { kind: 'script', name: 'run', label: p('run') },
          { kind: 'script', name: 'undo', label: d('draft.undo'), optional },
          { kind: 'line', name: 'timeoutMs', label: p('timeout'), codec: durationText, initially: '30m' },
        ],
      }),
    ),
    {
      kind: 'rows',
      name: 'checks',
      label: p('checks'),
      add: p('addCheck'),
      columns: [
        {
          kind: 'pick',
          name: 'probe.kind',
          label: p('probe'),
          choices: [
            ...choicesOf(['http', 'sql'], (kind) => p(`probe.${kind}`)),
            { value: 'command', label: p('run') },
          ],
          initially: 'http',
        },
        { kind: 'line', name: 'probe.path', label: d('draft.health'), when: probes('http') },
        {
          kind: 'line',
          name: 'expect.equals',
          label: p('expected'),
          optional,
          when: probes('sql', 'command'),
        },
        { kind: 'script', name: 'probe.query', label: p('query'), when: probes('sql', 'prometheus') },
        { kind: 'script', name: 'probe.run', label: p('run'), when: probes('command') },
      ],
    },
  ];
};

export const UpgradeEditor = (props: Omit<EditorProps, 'label'>) => {
  const [t, d, p] = [useT(), useMessages(deliveryMessages), useMessages(planFormMessages)];
  const [rehearsal, waves, recipe] = [
    useRehearsalFields('rehearsal.site', 'rehearsal.scratch', 'rehearsal.waived'),
    useWavesField(),
    useRecipeFields(),
  ];
  const manualFieldsOf = useManualFields();
  const otherSelectors: Field[] = [
    { kind: 'entries', of: 'customers', name: 'select.customers', label: p('customers'), optional },
    { kind: 'line', name: 'select.rings', label: p('rings'), codec: commaList, optional },
    { kind: 'entries', of: 'sites', name: 'select.except', label: p('except'), optional },
  ];
  const fieldsOf = (file: Json): Field[] => [
    { kind: 'line', name: 'release.product', label: d('release.product'), quarter },
    { kind: 'line', name: 'release.version', label: t('common.version'), quarter },
    {
      kind: 'pick',
      name: 'risk',
      label: d('change.risk'),
      choices: choicesOf(riskClasses, (risk) => t(`riskClass.${risk}`)),
      half,
    },
    { kind: 'text', name: 'reason', label: t('common.reason'), half },
    { kind: 'text', name: 'impact', label: d('change.impact'), half },
    { kind: 'entries', of: 'sites', name: 'select.sites', label: t('register.sites'), half },
    ...rehearsal,
    ...otherSelectors.filter(({ name }) => valueAt(file, name) !== undefined),
    waves,
    { kind: 'instant', name: 'startAt', label: p('startAt'), optional, half },
    {
      kind: 'line',
      name: 'soakMs',
      label: p('soak'),
      hint: p('duration'),
      codec: durationText,
      optional,
      half,
    },
    { kind: 'heading', name: 'changing', label: p('mayChange'), hint: p('mayChangeHint') },
    { kind: 'line', name: 'mayChange.tables', label: p('tables'), codec: commaList, optional, half },
    { kind: 'line', name: 'mayChange.columns', label: p('columns'), codec: commaList, optional, quarter },
    { kind: 'line', name: 'mayChange.files', label: p('files'), codec: commaList, optional, quarter },
    ...(['rowsAdded', 'rowsChanged', 'rowsDeleted', 'objects'] as const).map(
      (kind): Field => ({
        kind: 'line',
        name: `mayChange.${kind}`,
        label: p(kind),
        codec: commaList,
        optional,
        quarter,
      }),
    ),
    {
      kind: 'heading',
      name: 'steps',
      label: d('draft.steps'),
      hint: file.recipe ? undefined : d('draft.productFile'),
    },
    ...(manualFieldsOf(file) ?? (file.recipe ? recipe : [])),
  ];
  return (
    <DocumentEditor
      {...props}
      label={p('plan.upgrade')}
      form={{ fieldsOf, toModel: upgradeModel, toFile: upgradeFile }}
    />
  );
};

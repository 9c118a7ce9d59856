/** The form of a migration plan. */

import { Alert } from '@mantine/core';
import { exclusionKinds, verifyLevels } from '@perennial/domain/delivery/migration/plan/rules';
import { missingStaging } from '@perennial/domain/delivery/migration/plan/staging';
import { policyIds } from '@perennial/domain/platform/approval/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { type PlanFormTranslate, planFormMessages } from '@perennial/messages/delivery/plan-form';
import { documentEditorMessages } from '@perennial/messages/platform/document-editor';
import { CatchBoundary } from '@tanstack/react-router';
import { type Translate, useMessages, useT } from '../../../i18n/hooks.ts';
import { type Json, listAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { commaList, durationText } from '../../../parts/form/codecs.ts';
import { DocumentEditor, type EditorProps } from '../../../parts/form/document-editor.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { withIdsAt } from '../../../parts/form/with-ids.ts';
import { TableList } from './mapping/table-list.tsx';
import type { WrittenPlan } from './mapping/tables.ts';

const optional = true;
const half = true;
const quarter = true;

const policyField = (t: Translate, p: PlanFormTranslate, gate: 'load' | 'goNoGo'): Field => ({
  kind: 'pick',
  name: `approvals.${gate}`,
  label: p(`approval.${gate}`),
  choices: choicesOf(policyIds, (id) => t(`policy.${id}`)),
});

const cutoverFields = (t: Translate, p: PlanFormTranslate): Field[] => {
  const duration = { kind: 'line', codec: durationText, placeholder: '4h', optional, quarter } as const;
  return [
    { kind: 'heading', name: 'cutoverHeading', label: p('cutover') },
    { ...duration, name: 'cutover.countdownMs', label: p('countdown') },
    { ...duration, name: 'cutover.freezeMs', label: p('freeze'), optional: false },
    { ...duration, name: 'cutover.reverseWindowMs', label: p('reverseWindow') },
    { ...duration, name: 'hypercareMs', label: p('hypercare') },
    policyField(t, p, 'goNoGo'),
    { kind: 'flag', name: 'cutover.withinWindows', label: p('withinWindows') },
    {
      kind: 'rows',
      name: 'cutover.checklist',
      label: p('checklist'),
      add: p('addItem'),
      columns: [{ kind: 'line', name: 'title', label: t('common.title') }],
    },
    {
      kind: 'rows',
      name: 'cutover.smoke',
      label: p('smoke'),
      hint: p('smokeHint'),
      add: p('addCheck'),
      columns: [
        { kind: 'script', name: 'sql', label: p('query') },
        { kind: 'line', name: 'role', label: p('smokeRole'), optional },
      ],
    },
  ];
};

/** Totals whose source is no query are kept out of the form. */
const toModel = (file: Json): Json => {
  const { summed, totals } = Object.groupBy(listAt(file, 'verify.totals'), ({ source }) =>
    typeof source === 'object' ? 'summed' : 'totals',
  );
  return summed ? { ...file, summed, verify: { ...Object(file.verify), totals } } : file;
};

const toFile = ({ summed, ...model }: Json): Json =>
  withIdsAt(
    {
      ...model,
      ...(Array.isArray(summed) && {
        verify: { ...Object(model.verify), totals: [...listAt(model, 'verify.totals'), ...summed] },
      }),
      ...(model.source ? missingStaging(model as WrittenPlan) : {}),
      cutover: model.cutover && { checklist: [], ...Object(model.cutover) },
    },
    { 'cutover.checklist': 'item', 'cutover.smoke': 'smoke', 'verify.totals': 'total' },
  );

const Unreadable = () => <Alert color="orange">{useMessages(documentEditorMessages)('unreadable')}</Alert>;

/** `onMapped` gets the plan's text when a table has been mapped or excluded. */
export const MigrationEditor = ({
  onMapped,
  ...props
}: Omit<EditorProps, 'label'> & { onMapped?: (text: string) => void }) => {
  const [t, d, p] = [useT(), useMessages(deliveryMessages), useMessages(planFormMessages)];
  const fieldsOf = (file: Json): Field[] => [
    {
      kind: 'rows',
      name: 'exclude',
      label: p('exclusions'),
      add: p('addExclusion'),
      columns: [
        { kind: 'line', name: 'reason', label: t('common.reason') },
        ...exclusionKinds.map(
          (kind): Field => ({
            kind: 'line',
            name: kind,
            label: t(`databaseObject.${kind}`),
            codec: commaList,
            optional,
            // A row shows the lists that it has, and an empty one all of them.
            when: (row) => Boolean(row[kind]) || exclusionKinds.every((other) => !row[other]),
          }),
        ),
      ],
    },
    { kind: 'heading', name: 'verification', label: p('verification') },
    { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), half },
    { kind: 'line', name: 'name', label: t('common.name'), half },
    {
      kind: 'pick',
      name: 'verify.level',
      label: p('level'),
      choices: choicesOf(verifyLevels, (level) => p(`level.${level}`)),
      half,
    },
    { kind: 'number', name: 'rehearsals.count', label: p('rehearsals'), optional, quarter },
    { kind: 'number', name: 'quarantine.maxPercent', label: p('maxQuarantine'), optional, quarter },
    policyField(t, p, 'load'),
    {
      kind: 'flag',
      name: 'notInService',
      label: p('sheets.notInService'),
      hint: p('sheets.notInServiceHint'),
      when: () => file.loadOnly === true,
    },
    {
      kind: 'rows',
      name: 'verify.totals',
      label: p('totals'),
      add: p('addTotal'),
      // An edit is applied by position, so the totals in SQL must come first.
      when: () =>
        listAt(file, 'verify.totals').every(
          ({ source }, i, all) => typeof source === 'object' || typeof all[i - 1]?.source !== 'object',
        ),
      columns: [
        { kind: 'line', name: 'title.zh', label: d('title.zh') },
        { kind: 'line', name: 'title.en', label: d('title.en') },
        { kind: 'script', name: 'source', label: p('sourceQuery') },
        { kind: 'script', name: 'target', label: p('targetQuery') },
      ],
    },
    ...(file.loadOnly ? [] : cutoverFields(t, p)),
  ];
  return (
    <DocumentEditor
      {...props}
      label={p('plan.migration')}
      form={{ fieldsOf, toModel, toFile }}
      childrenPlace={{ name: 'tables', label: p('mapping') }}
    >
      {/* The tables of typed YAML can have any shape. */}
      <CatchBoundary getResetKey={() => props.value} errorComponent={Unreadable}>
        <TableList text={props.value} onChange={onMapped ?? props.onChange} />
      </CatchBoundary>
    </DocumentEditor>
  );
};

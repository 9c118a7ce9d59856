/** Maps the columns of one source table, beside its first rows. */
import { Alert, Select, Stack } from '@mantine/core';
import { missingStaging } from '@perennial/domain/delivery/migration/plan/staging';
import { type PlanFormTranslate, planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useMessages } from '../../../../i18n/hooks.ts';
import { Fold } from '../../../../parts/fold.tsx';
import { bind } from '../../../../parts/form/bind.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { FieldGrid } from '../../../../parts/form/field-grid.tsx';
import { type Field, type Form, initialValues, type Values } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { Section } from '../../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { columnFields, labelOf, namesIn } from './column-fields.ts';
import { ColumnPairs } from './column-pairs.tsx';
import { Preview, type Sample, SampleRows, sampleQuery } from './sample.tsx';
import { codeColumns } from './sheet-settings.ts';
import {
  entryName,
  type Pair,
  type TableModel,
  tableModel,
  unusedColumns,
  type WrittenPlan,
  withMapping,
  writtenColumns,
} from './tables.ts';

const optional = true;
const half = true;

/** The settings that few tables need. */
const moreFields = (p: PlanFormTranslate, { plan, from, to }: Pair, model: TableModel): Field[] => {
  const codes = codeColumns(plan.source, from.name);
  const list = { kind: 'many', choices: namesIn(to), optional, half } as const;
  const merges = ({ mergeOn }: Values): boolean => Boolean(mergeOn);
  const mayBeKeyless = (values: Values): boolean => to.primaryKey.length === 0 && !merges(values);
  return [
    { kind: 'script', name: 'where', label: p('where'), optional, half },
    { ...list, name: 'lossy', label: p('lossy') },
    { kind: 'line', name: 'lossyReason', label: p('lossyReason'), when: ({ lossy }) => Boolean(lossy) },
    { ...list, name: 'mergeOn', label: p('mergeOn'), hint: p('mergeOnHint') },
    { ...list, name: 'summed', label: p('summed'), hint: p('summedHint'), when: merges },
    {
      ...list,
      name: 'upsertKey',
      label: p('upsertKey'),
      hint: p('upsertKeyHint'),
      when: (values) => !(mayBeKeyless(values) && values.keyless),
    },
    { kind: 'flag', name: 'keyless', label: p('keyless'), when: mayBeKeyless },
    {
      kind: 'many',
      name: 'storedCodes',
      label: p('storedCodes'),
      hint: p('storedCodesHint'),
      choices: choicesOf(codes),
      optional,
      when: () => codes.length > 0,
    },
    {
      kind: 'flag',
      name: 'keepRows',
      label: p('keepRows'),
      when: () => Boolean(model.keepRows || to.existingKeys),
    },
  ];
};

const formOf = (p: PlanFormTranslate, pair: Pair, sample: Sample | undefined): Form<TableModel> => {
  const model = tableModel(pair);
  const details = columnFields(p, pair, model.columns ?? []);
  const more = moreFields(p, pair, model);
  const target: Field = { kind: 'line', name: 'to', label: '' };
  const columns: Field = { kind: 'rows', name: 'columns', label: '', add: '', columns: [target, ...details] };
  const unusedIn = (values: Values): string[] =>
    unusedColumns(pair, writtenColumns(bind([columns], model).bodyOf(values)));
  const hasUnused = (values: Values): boolean => unusedIn(values).length > 0;
  const reason: Field = {
    kind: 'line',
    name: 'unusedReason',
    label: p('unusedReason'),
    hint: p('excludeHint'),
    optional,
    when: hasUnused,
  };
  const listed: Field = {
    kind: 'flag',
    name: 'listed',
    label: p('listed'),
    hint: p('listedHint'),
    when: () => pair.plan.rollback?.strategy === 'reverse-delta',
  };
  const struck: Field = {
    kind: 'pick',
    name: 'struck',
    label: p('struck'),
    choices: choicesOf(['omit', 'keep'] as const, (choice) => p(`struck.${choice}`)),
    when: () => Boolean(model.struck || pair.from.sheet?.doubts?.some(({ kind }) => kind === 'struck')),
  };
  const { fields, bodyOf } = bind([columns, reason, listed, struck, ...more], model);
  const slot = (name: string, render: Extract<Field, { kind: 'slot' }>['render']): Field => ({
    kind: 'slot',
    name,
    label: '',
    render,
  });
  const isDrawnBySlot = ({ name }: Field): boolean =>
    [reason, listed, struck].every((one) => one.name !== name);
  return {
    bodyOf,
    fields: [
      ...fields.filter(isDrawnBySlot).map((field) => ({ ...field, when: () => false })),
      slot('pairs', (values, onChange) => (
        <ColumnPairs pair={pair} fields={details} sample={sample} values={values} onChange={onChange} />
      )),
      {
        ...slot('unused', (values) => (
          <Alert color="yellow" role="note" py="xs">
            {p('unused', { columns: unusedIn(values).join(', ') })}
          </Alert>
        )),
        when: hasUnused,
      },
      ...fields.filter((field) => !isDrawnBySlot(field)),
      slot('more', (values, onChange) => (
        <Fold label={p('moreSettings')}>
          <FieldGrid fields={more} values={values} faults={[]} onChange={onChange} />
        </Fold>
      )),
      slot('preview', (values) => {
        const plan = withMapping(pair, bodyOf(values));
        return <Preview plan={{ ...plan, ...missingStaging(plan) }} table={entryName(pair)} />;
      }),
    ],
  };
};

type Props = Omit<Pair, 'to'> & { onDone: (plan: WrittenPlan) => void; onBack: () => void };

export const TableForm = ({ onDone, onBack, ...given }: Props) => {
  const p = useMessages(planFormMessages);
  const { plan, entry, from, targets } = given;
  const [target, setTarget] = useState(entry?.to ?? null);
  const { data: sample, error, refetch } = useQuery(sampleQuery({ source: plan.source, table: from.name }));
  const to = targets.find(({ name }) => name === target);
  const pair = to && { ...given, to };
  const form = pair && formOf(p, pair, sample);
  return (
    <Stack>
      <Section title={p('sample')}>
        {sample ? (
          <SampleRows {...sample} />
        ) : error ? (
          <Failed error={error} retry={() => void refetch()} />
        ) : (
          <Loading />
        )}
      </Section>
      <Select
        label={p('targetTable')}
        searchable
        required
        limit={200}
        allowDeselect={false}
        data={targets.map((table) => ({ value: table.name, label: labelOf(table) }))}
        value={target}
        onChange={setTarget}
      />
      {pair && form ? (
        <FieldsForm
          key={target}
          draftName={JSON.stringify(initialValues(form.fields))}
          sticky
          form={form}
          button={p('apply')}
          send={async (model) => withMapping(pair, model)}
          onDone={onDone}
          onBack={onBack}
        />
      ) : null}
    </Stack>
  );
};

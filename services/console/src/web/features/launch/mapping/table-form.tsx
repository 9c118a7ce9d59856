/** Maps the columns of one source table, beside its first rows. */
import { Alert, Select, Stack } from '@mantine/core';
import type { DatabaseTable } from '@perennial/client/client';
import { fixes } from '@perennial/domain/migration/plan/column/rules';
import { type PlanFormTranslate, planFormMessages } from '@perennial/messages/plan-form';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { postForm } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { initialValues } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { valueKinds } from './columns.ts';
import { codeColumns } from './sheet-codes.ts';
import {
  entriesOf,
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

const Sample = (body: { source: object; table: string }) => {
  const p = useMessages(planFormMessages);
  const { data, error, refetch } = useQuery({
    queryKey: ['migration-sample', body],
    queryFn: () => postForm('/v1/migrations/sample', { body }),
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const rows = data.rows.map((row, i) => ({ key: `${i}`, cells: row.map((cell) => cell ?? p('null')) }));
  return (
    <div translate="no" style={{ whiteSpace: 'pre-wrap' }}>
      <Rows headings={data.columns} rows={rows} none={p('noRows')} minWidth={120 * data.columns.length} />
    </div>
  );
};

const namesIn = ({ columns }: DatabaseTable) => choicesOf(columns.map(({ name }) => name));

/** Each table has its own two fields, which offer its columns once it is chosen. */
const lookupFields = (p: PlanFormTranslate, tables: readonly DatabaseTable[]): Field[] => {
  const isLookup = ({ how }: Values): boolean => how === 'targetLookup';
  return [
    {
      kind: 'pick',
      name: 'lookupTable',
      label: p('lookupTable'),
      choices: choicesOf(tables.map(({ name }) => name)),
      when: isLookup,
    },
    ...tables.flatMap((table): Field[] => {
      const choices = namesIn(table);
      const when = (row: Values): boolean => isLookup(row) && row.lookupTable === table.name;
      return [
        { kind: 'many', name: 'lookupBy', label: p('lookupBy'), choices, when },
        { kind: 'pick', name: 'lookupValue', label: p('lookupValue'), choices, when },
      ];
    }),
  ];
};

const keyFields = (p: PlanFormTranslate, to: DatabaseTable): Field[] => {
  const list = { kind: 'many', choices: namesIn(to), optional, half } as const;
  const merges = ({ mergeOn }: Values): boolean => Boolean(mergeOn);
  return [
    { ...list, name: 'mergeOn', label: p('mergeOn'), hint: p('mergeOnHint') },
    { ...list, name: 'summed', label: p('summed'), hint: p('summedHint'), when: merges },
    {
      ...list,
      name: 'upsertKey',
      label: p('upsertKey'),
      hint: p('upsertKeyHint'),
      when: (values) => merges(values) || !values.keyless,
    },
    { kind: 'flag', name: 'keyless', label: p('keyless'), when: (values) => !merges(values) },
  ];
};

const columnsField = (
  p: PlanFormTranslate,
  { plan, from, to }: Pair,
  { columns = [] }: TableModel,
  targets: readonly DatabaseTable[],
): Field => {
  const searchable = targets.filter(
    ({ name, existingKeys }) => existingKeys || columns.some(({ lookupTable }) => lookupTable === name),
  );
  const is =
    (...kinds: string[]) =>
    ({ how = '' }: Values): boolean =>
      kinds.includes(how);
  const kinds = valueKinds.filter((kind) => kind !== 'other' || columns.some(({ how }) => how === kind));
  const isRequired = (row: Values): boolean =>
    to.columns.some((one) => one.name === row.to && !one.nullable && !one.hasDefault);
  return {
    kind: 'rows',
    name: 'columns',
    label: p('columnMapping'),
    add: p('addColumn'),
    unique: 'to',
    columns: [
      { kind: 'pick', name: 'to', label: p('targetColumn'), choices: namesIn(to) },
      {
        kind: 'pick',
        name: 'how',
        label: p('how'),
        choices: choicesOf(kinds, (how) => p(`how.${how}`)),
        initially: 'from',
      },
      {
        kind: 'pick',
        name: 'from',
        label: p('sourceColumn'),
        choices: namesIn(from),
        optional: (row) => !isRequired(row),
        when: is('from', 'codes', 'date', 'newId', 'idOf', 'targetLookup'),
      },
      {
        kind: 'many',
        name: 'moreFrom',
        label: p('moreFrom'),
        choices: namesIn(from),
        optional,
        when: is('newId', 'idOf', 'targetLookup'),
      },
      ...lookupFields(p, searchable),
      { kind: 'line', name: 'constant', label: p('how.constant'), optional, when: is('constant') },
      {
        kind: 'many',
        name: 'fixes',
        label: p('fixes'),
        choices: choicesOf(fixes, (fix) => p(`fix.${fix}`)),
        optional,
      },
      { kind: 'line', name: 'format', label: p('format'), placeholder: 'YYYYMMDD', when: is('date') },
      {
        kind: 'pick',
        name: 'table',
        label: p('idTable'),
        choices: choicesOf([...new Set(entriesOf(plan).map(({ name }) => name))]),
        when: is('idOf'),
      },
      {
        kind: 'rows',
        name: 'codes',
        label: p('how.codes'),
        add: p('addCode'),
        when: is('codes'),
        columns: [
          { kind: 'line', name: 'old', label: p('oldCode'), optional },
          { kind: 'line', name: 'new', label: p('newCode'), optional },
        ],
      },
    ],
  };
};

const formOf = (p: PlanFormTranslate, pair: Pair, targets: readonly DatabaseTable[]) => {
  const { plan, from, to } = pair;
  const codes = codeColumns(plan.source, from.name);
  const model = tableModel(pair);
  const columns = columnsField(p, pair, model, targets);
  const unusedIn = (values: Values): string[] =>
    unusedColumns(pair, writtenColumns(bind([columns], model).bodyOf(values)));
  const hasUnused = (values: Values): boolean => unusedIn(values).length > 0;
  return bind(
    [
      columns,
      {
        kind: 'slot',
        name: 'unused',
        label: '',
        when: hasUnused,
        render: (values) => (
          <Alert color="yellow" role="note" py="xs">
            {p('unused', { columns: unusedIn(values).join(', ') })}
          </Alert>
        ),
      },
      {
        kind: 'line',
        name: 'unusedReason',
        label: p('unusedReason'),
        hint: p('excludeHint'),
        optional,
        when: hasUnused,
      },
      { kind: 'script', name: 'where', label: p('where'), optional, half },
      { kind: 'many', name: 'lossy', label: p('lossy'), choices: namesIn(to), optional, half },
      { kind: 'line', name: 'lossyReason', label: p('lossyReason'), when: ({ lossy }) => Boolean(lossy) },
      ...keyFields(p, to),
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
      {
        kind: 'flag',
        name: 'listed',
        label: p('listed'),
        hint: p('listedHint'),
        when: () => plan.rollback?.strategy === 'reverse-delta',
      },
    ],
    model,
  );
};

type Props = Omit<Pair, 'to'> & {
  targets: readonly DatabaseTable[];
  onDone: (plan: WrittenPlan) => void;
  onBack: () => void;
};

export const TableForm = ({ plan, entry, from, targets, onDone, onBack }: Props) => {
  const p = useMessages(planFormMessages);
  const [target, setTarget] = useState(entry?.to ?? null);
  const to = targets.find(({ name }) => name === target);
  const pair = to && { plan, entry, from, to };
  return (
    <Stack>
      <Section title={p('sample')}>
        <Sample source={plan.source} table={from.name} />
      </Section>
      <Select
        label={p('targetTable')}
        searchable
        required
        limit={200}
        allowDeselect={false}
        data={targets.map(({ name }) => name)}
        value={target}
        onChange={setTarget}
      />
      {pair ? (
        <FieldsForm
          key={target}
          draftName={JSON.stringify(initialValues(formOf(p, pair, targets).fields))}
          sticky
          form={formOf(p, pair, targets)}
          button={p('apply')}
          send={async (model) => withMapping(pair, model)}
          onDone={onDone}
          onBack={onBack}
        />
      ) : null}
    </Stack>
  );
};

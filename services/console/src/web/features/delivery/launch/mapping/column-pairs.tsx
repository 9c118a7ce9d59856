/** Every column of the target table, each beside the source column that fills it and that column's first values. */
import { Anchor, Checkbox, Group, Select, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import type { DatabaseColumn } from '@perennial/client/client';
import { isAmountName } from '@perennial/domain/delivery/migration/reconciliation/amount-names';
import { type PlanFormTranslate, planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useState } from 'react';
import { useMessages } from '../../../../i18n/hooks.ts';
import { valuesOf } from '../../../../parts/form/bind.ts';
import { FieldGrid } from '../../../../parts/form/field-grid.tsx';
import {
  type Field,
  isOptional,
  linesOf,
  rowKey,
  rowsOf,
  shownOf,
  type Values,
} from '../../../../parts/form/fields.ts';
import { type ColumnRow, valueKinds } from './columns.ts';
import { inferRow } from './infer.ts';
import type { Sample } from './sample.tsx';
import { type Pair, surroundingsOf } from './tables.ts';

const constant = 'constant';
const other = 'other';
/** More tables than this are offered only in a column's details. */
const maxOtherTables = 20;

const optionOf = (table: string, column: string): string => JSON.stringify([table, column]);

const selectedIn = ({ how, from, lookupTable, lookupValue }: Values, table: string): string | null => {
  if (how === constant || how === other) return how;
  if (how === 'lookup' && lookupTable && lookupValue) return optionOf(lookupTable, lookupValue);
  return from ? optionOf(table, from) : null;
};

const optionsOf = (p: PlanFormTranslate, { from, sources }: Pair, row: Values) => {
  const others = sources.filter(
    ({ name }) => name !== from.name && (sources.length <= maxOtherTables || name === row.lookupTable),
  );
  return [
    ...from.columns.map(({ name }) => ({ value: optionOf(from.name, name), label: name })),
    { value: constant, label: p('how.constant') },
    ...(row.how === other ? [{ value: other, label: p('how.other') }] : []),
    ...others.flatMap((table) =>
      table.columns.map(({ name }) => ({
        value: optionOf(table.name, name),
        label: `${table.name} › ${name}`,
      })),
    ),
  ];
};

/** One line about what happens to the value, unless it is simply copied. */
const descriptionOf = (p: PlanFormTranslate, row: Values): string => {
  const key = [row.from, ...linesOf(row.moreFrom)].join(' + ');
  const lookup = {
    table: row.lookupTable ?? '',
    by: linesOf(row.lookupBy).join(' + '),
    value: row.lookupValue ?? '',
  };
  const how = valueKinds.find((kind) => kind === row.how);
  if (how === 'newId') return p('about.newId', { key });
  if (how === 'idOf') return p('about.idOf', { key, table: row.table ?? '' });
  if (how === 'targetLookup') return p('about.targetLookup', lookup);
  const times = row.factor ? ` × ${row.factor}` : '';
  if (how === 'lookup') return p(row.isSummed ? 'about.sum' : 'about.lookup', lookup) + times;
  if (how === 'from') return times;
  return how === 'codes' || how === 'date' || how === 'concat' ? p(`how.${how}`) : '';
};

type LineProps = {
  pair: Pair;
  column: DatabaseColumn;
  fields: readonly Field[];
  row: Values;
  sample: Sample | undefined;
  merges: boolean;
  onChange: (row: Values) => void;
  onMerge: (merges: boolean) => void;
};

const ColumnLine = ({ pair, column, fields, row, sample, merges, onChange, onMerge }: LineProps) => {
  const p = useMessages(planFormMessages);
  const [isOpen, setOpen] = useState(false);
  const { name, comment, nullable, hasDefault } = column;
  const selected = selectedIn(row, pair.from.name);
  const details = fields.filter((field) => !(row.how === constant && field.name === constant));
  const isIncomplete = (one: Values): boolean =>
    shownOf(details, one).some(
      (field) => field.kind !== 'flag' && !isOptional(field, one) && !one[field.name],
    );
  const pick = (option: string | null): void => {
    const [tableName, picked]: string[] = option?.startsWith('[') ? JSON.parse(option) : [];
    const table = pair.sources.find((one) => one.name === tableName);
    const model: ColumnRow =
      table && picked
        ? inferRow(surroundingsOf(pair), column, table, picked)
        : { to: name, how: option === constant ? constant : 'from' };
    // A new key, so that the rules of the earlier value are not kept.
    const next = { ...valuesOf(fields, model), to: name, [rowKey]: crypto.randomUUID() };
    onChange(next);
    setOpen(isIncomplete(next));
  };
  const examples = (option: string | null): string =>
    sample?.columns
      .flatMap((source, i) =>
        optionOf(pair.from.name, source) === option ? sample.rows.map((cells) => cells[i]) : [],
      )
      .filter(Boolean)
      .slice(0, 3)
      .join(' | ') ?? '';
  return (
    <Stack gap={4} role="group" aria-label={name} py={4} style={{ borderTop: '1px solid var(--hairline)' }}>
      <SimpleGrid cols={{ base: 1, sm: 3 }} spacing="xs" verticalSpacing={4} style={{ alignItems: 'center' }}>
        <Text size="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
          <b>{name}</b> {comment}
        </Text>
        <Select
          size="xs"
          aria-label={p('valueOf', { column: name })}
          placeholder={p(
            !nullable && !hasDefault ? 'mustBeMapped' : hasDefault ? 'leftToDefault' : 'leftEmpty',
          )}
          required={!nullable && !hasDefault}
          searchable
          clearable
          clearButtonProps={{ 'aria-label': p('unmap', { column: name }) }}
          allowDeselect={false}
          limit={200}
          data={optionsOf(p, pair, row)}
          renderOption={({ option }) => (
            <Text size="xs" truncate translate="no">
              {option.label}{' '}
              <Text span inherit c="dimmed" aria-hidden>
                {examples(option.value)}
              </Text>
            </Text>
          )}
          value={selected}
          onChange={pick}
        />
        <Group gap="xs" wrap="nowrap" justify="space-between">
          {row.how === constant ? (
            <TextInput
              size="xs"
              aria-label={p('constantOf', { column: name })}
              value={row.constant ?? ''}
              onChange={({ currentTarget }) => onChange({ ...row, constant: currentTarget.value })}
            />
          ) : (
            <Text size="xs" c="dimmed" truncate translate="no">
              {examples(selected)}
            </Text>
          )}
          {selected === null ? null : (
            <Anchor
              component="button"
              type="button"
              size="xs"
              py={4}
              miw="max-content"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              {p('adjust')}
            </Anchor>
          )}
        </Group>
      </SimpleGrid>
      {descriptionOf(p, row) ? <Text size="xs">{descriptionOf(p, row)}</Text> : null}
      {row.how === 'newId' ? (
        <Checkbox size="xs" label={p('isHeader')} checked={merges} onChange={() => onMerge(!merges)} />
      ) : null}
      {isOpen || isIncomplete(row) ? (
        <FieldGrid
          fields={details}
          values={row}
          faults={[]}
          onChange={(field, value) => {
            setOpen(true);
            onChange({ ...row, [field]: value });
          }}
        />
      ) : null}
    </Stack>
  );
};

type Props = Pick<LineProps, 'pair' | 'fields' | 'sample'> & {
  /** Of the table's form. */
  values: Values;
  onChange: (name: string, value: string) => void;
};

/** Quantities and amounts are added up when rows are merged, unless the user says otherwise. */
const amountsIn = (rows: readonly Values[]): string[] =>
  rows.flatMap(({ to = '', how, from = '' }) => (how === 'from' && isAmountName(from) ? to : []));

export const ColumnPairs = ({ values, onChange, ...shared }: Props) => {
  const rows = rowsOf(values.columns ?? '');
  const change = (before: Values, row: Values): void => {
    onChange('columns', JSON.stringify(rows.with(rows.indexOf(before), row)));
    if (!values.mergeOn || before.from === row.from) return;
    const others = linesOf(values.summed).filter((name) => name !== row.to);
    onChange('summed', [...others, ...amountsIn([row])].join('\n'));
  };
  const merge = (column: string, merges: boolean): void => {
    onChange('mergeOn', merges ? column : '');
    onChange('summed', merges ? amountsIn(rows).join('\n') : '');
  };
  return shared.pair.to.columns.flatMap((column) => {
    const row = rows.find(({ to }) => to === column.name);
    return row ? (
      <ColumnLine
        {...shared}
        key={column.name}
        column={column}
        row={row}
        merges={values.mergeOn === column.name}
        onChange={(next) => change(row, next)}
        onMerge={(merges) => merge(column.name, merges)}
      />
    ) : (
      []
    );
  });
};

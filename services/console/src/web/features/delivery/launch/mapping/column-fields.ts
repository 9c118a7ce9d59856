/** The fields that say how one target column gets its value. */
import type { DatabaseTable } from '@perennial/client/client';
import { fixes } from '@perennial/domain/delivery/migration/plan/column/rules';
import type { PlanFormTranslate } from '@perennial/messages/delivery/plan-form';
import { choicesOf } from '../../../../parts/form/choices.ts';
import type { Choice, Field, Values } from '../../../../parts/form/fields.ts';
import { type ColumnRow, valueKinds } from './columns.ts';
import { entriesOf, type Pair } from './tables.ts';

const optional = true;
const half = true;

/** A name, with the comment that the database has for it. */
export const labelOf = ({ name, comment }: { name: string; comment?: string }): string =>
  comment ? `${name} · ${comment}` : name;

export const namesIn = ({ columns }: DatabaseTable): Choice[] =>
  columns.map((column) => ({ value: column.name, label: labelOf(column) }));

const is =
  (...kinds: ColumnRow['how'][]) =>
  ({ how }: Values): boolean =>
    kinds.some((kind) => kind === how);

/** Each table has its own two fields, which offer its columns once it is chosen. */
const lookupFields = (
  p: PlanFormTranslate,
  how: 'lookup' | 'targetLookup',
  tables: readonly DatabaseTable[],
): Field[] => [
  {
    kind: 'pick',
    name: 'lookupTable',
    label: p('lookupTable'),
    choices: tables.map((table) => ({ value: table.name, label: labelOf(table) })),
    when: is(how),
    half,
  },
  ...tables.flatMap((table): Field[] => {
    const choices = namesIn(table);
    const when = (row: Values): boolean => is(how)(row) && row.lookupTable === table.name;
    return [
      { kind: 'many', name: 'lookupBy', label: p('lookupBy'), choices, when, half },
      { kind: 'pick', name: 'lookupValue', label: p('lookupValue'), choices, when, half },
    ];
  }),
];

/** `rows`: as the plan has them. */
export const columnFields = (p: PlanFormTranslate, pair: Pair, rows: readonly ColumnRow[]): Field[] => {
  const { plan, from, sources, targets } = pair;
  const searchable = targets.filter(
    ({ name, existingKeys }) => existingKeys || rows.some(({ lookupTable }) => lookupTable === name),
  );
  const kinds = valueKinds.filter((kind) => kind !== 'other' || rows.some(({ how }) => how === kind));
  const hasKey = is('newId', 'idOf', 'targetLookup', 'lookup', 'concat');
  const own = { choices: namesIn(from), half } as const;
  return [
    { kind: 'pick', name: 'how', label: p('how'), choices: choicesOf(kinds, (how) => p(`how.${how}`)), half },
    {
      ...own,
      kind: 'pick',
      name: 'from',
      label: p('sourceColumn'),
      optional: is('from'),
      when: (row) => !is('constant', 'other')(row),
    },
    { ...own, kind: 'many', name: 'moreFrom', label: p('moreFrom'), optional, when: hasKey },
    ...lookupFields(p, 'targetLookup', searchable),
    ...lookupFields(p, 'lookup', sources),
    { kind: 'flag', name: 'isSummed', label: p('isSummed'), when: is('lookup'), half },
    { kind: 'flag', name: 'orNull', label: p('orNull'), when: is('lookup', 'targetLookup'), half },
    { kind: 'line', name: 'factor', label: p('factor'), optional, when: is('from', 'lookup'), half },
    { kind: 'line', name: 'constant', label: p('how.constant'), optional, when: is('constant'), half },
    { kind: 'line', name: 'constant', label: p('prefix'), optional, when: is('concat'), half },
    { kind: 'line', name: 'format', label: p('format'), placeholder: 'YYYYMMDD', when: is('date'), half },
    {
      kind: 'pick',
      name: 'table',
      label: p('idTable'),
      hint: p('idTableHint'),
      choices: entriesOf(plan).map(({ name, from: sheet }) => ({ value: name, label: `${sheet} → ${name}` })),
      when: is('idOf'),
      half,
    },
    {
      kind: 'many',
      name: 'fixes',
      label: p('fixes'),
      choices: choicesOf(fixes, (fix) => p(`fix.${fix}`)),
      optional,
      half,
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
  ];
};

/** Everything in a .bacpac file's model besides its tables, for the list that a proof starts from. */
import type {
  DatabaseObject,
  Feature,
  ObjectKind,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import { type Element, lastName, relatedTo } from './elements.ts';
import { type Model, objectName, type Table } from './model.ts';
import { hasCheckableTotal } from './open.ts';
import { sequenceOptions, sequencesIn } from './sequences.ts';

const kinds: readonly [RegExp, ObjectKind][] = [
  [/^Sql(View|Synonym)$/, 'view'],
  [/^Sql(Procedure|Aggregate|Assembly|(Scalar|\w+TableValued)Function)$/, 'routine'],
  [/^Sql\w+Trigger$/, 'trigger'],
  [/^Sql(Rule|Default)$/, 'rule'],
  [/^SqlSecurityPolicy$/, 'policy'],
  [/^Sql(TableType|UserDefinedType|XmlSchemaCollection|FullText\w+|Partition\w+|\w+Index)$/, 'definition'],
];

/** Known elements that need no entry of their own: settings, storage, comments and accounts. */
const unlisted = [
  /^Sql(DatabaseOptions|Schema|Sequence|UserDefinedDataType|Filegroup|File|Statistic|ExtendedProperty)$/,
  /^Sql(User|Login|Role|ApplicationRole|RoleMembership|PermissionStatement|MasterKey|DatabaseCredential)$/,
];

const kindOf = ({ type }: Element): ObjectKind | undefined => kinds.find(([known]) => known.test(type))?.[1];

const sequenceOf = (sequence: Element, tables: readonly Table[]): DatabaseObject => ({
  kind: 'sequence',
  name: objectName(sequence),
  tables: tables
    .filter(({ columns }) => columns.some((column) => column.default?.includes(sequence.name)))
    .map(({ name }) => name),
  step: String(sequenceOptions(sequence).step),
});

/** The export has no identity counters. They are linked to no column, so that a plan has to exclude them by name. */
const identitiesOf = ({ name: table, columns }: Table): DatabaseObject[] =>
  columns
    .filter(({ properties }) => properties.IsIdentity === 'True')
    .map(({ name }) => ({ kind: 'sequence', name: `${table}.${name}`, tables: [table] }));

export const objectsOf = (model: Model): DatabaseObject[] => [
  ...model.others.flatMap((element) => {
    const [kind, parent] = [kindOf(element), relatedTo(element, 'Parent')];
    return kind ? { kind, name: objectName(element), tables: parent ? [objectName(parent)] : [] } : [];
  }),
  ...sequencesIn(model).map((sequence) => sequenceOf(sequence, model.tables)),
  ...model.tables.flatMap(identitiesOf),
];

const columnFeatures = ({ name: table, columns, computed }: Table): Feature[] => [
  ...computed.map(
    (column): Feature => ({
      kind: 'notExported',
      object: `${table}.${lastName(column)}`,
      detail: 'computed',
      table,
    }),
  ),
  ...columns.flatMap(({ name, declared, stored, properties }): Feature[] => {
    const feature = { kind: 'unrecognised', object: `${table}.${name}`, table } as const;
    if (!stored?.decode) return [{ ...feature, detail: declared.name, ...(stored && { column: name }) }];
    // A user without UNMASK exports the masked values.
    return properties.MaskingFunction ? [{ ...feature, detail: 'MASKED', column: name }] : [];
  }),
];

export const featuresOf = (model: Model): Feature[] => {
  const unknown = model.others.filter(
    (one) => !kindOf(one) && !unlisted.some((known) => known.test(one.type)),
  );
  const features: Feature[] = [
    ...model.tables.flatMap(columnFeatures),
    ...unknown.map((one): Feature => ({ kind: 'unrecognised', object: objectName(one), detail: one.type })),
  ];
  if (!hasCheckableTotal(model))
    features.push({ kind: 'unrecognised', object: 'Origin.xml', detail: 'row total cannot be checked' });
  return features;
};

/** Tells the signers where the new system will behave or print differently, although its rows are equal. */
import { planFinding } from '../message.ts';
import { textSettingsOf } from '../plan/encoding-of.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { columnOf, tableOf } from './find.ts';
import { type ExpressionDifference, expressionKinds, type Finding, type PlanFacts } from './rules.ts';

const maxExamples = 20;

const nameOf = ({ table, name }: ExpressionDifference): string => `${table}.${name}`;

type ListCode =
  | `target.expression.${'differOnRows' | 'differToo' | 'added' | 'untested'}`
  | 'target.note.zerosLost'
  | 'target.respelled';

const listing = (code: ListCode, names: readonly string[], path = '/target'): Finding[] =>
  names.length === 0 ? [] : [planFinding('warning', path, code, { objects: names.join(', ') }, 'notice')];

const expressionFindings = ({ expressions }: PlanFacts): Finding[] => {
  const { differences = [], postponed = 0 } = expressions ?? {};
  const {
    differs = [],
    missing = [],
    added = [],
    untested = [],
  } = Object.groupBy(differences, ({ outcome }) => outcome);
  const examples = differs.flatMap((one) =>
    one.example
      ? [{ ...one.example, input: one.example.input || '*', kind: one.kind, object: nameOf(one) }]
      : [],
  );
  return [
    ...examples
      .slice(0, maxExamples)
      .map((params) =>
        planFinding('warning', '/target', `target.expression.differs.${params.kind}`, params, 'notice'),
      ),
    ...listing(
      'target.expression.differToo',
      examples.slice(maxExamples).map(({ object }) => object),
    ),
    ...listing('target.expression.differOnRows', differs.filter(({ example }) => !example).map(nameOf)),
    ...expressionKinds.flatMap((kind) => {
      const objects = missing
        .filter((one) => one.kind === kind)
        .map(nameOf)
        .join(', ');
      return objects === ''
        ? []
        : [planFinding('warning', '/target', `target.expression.missing.${kind}`, { objects }, 'notice')];
    }),
    ...listing('target.expression.added', added.map(nameOf)),
    ...listing('target.expression.untested', untested.map(nameOf)),
    ...(postponed > 0
      ? [planFinding('warning', '/target', 'target.expression.postponed', { count: postponed })]
      : []),
  ];
};

const zerosLost = ({ tables }: Plan, source: SchemaInfo, target: SchemaInfo): string[] =>
  tables.flatMap((table) => {
    const [from, to] = [tableOf(source, table.from), tableOf(target, table.to)];
    return table.columns.flatMap(({ to: name, value }) => {
      if (!from || !to || !('from' in value)) return [];
      const isPadded = /(?<!\(1\)) unsigned zerofill$/.test(columnOf(from, value.from)?.type ?? '');
      return isPadded && columnOf(to, name)?.kind !== 'text' ? [`${from.name}.${value.from}`] : [];
    });
  });

export const behaviourFindings = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
  facts: PlanFacts,
): Finding[] => [
  ...expressionFindings(facts),
  ...listing('target.note.zerosLost', source.engine === 'mysql' ? zerosLost(plan, source, target) : []),
  ...listing('target.respelled', textSettingsOf(plan.source).parentSpelling ?? [], '/source/parentSpelling'),
];

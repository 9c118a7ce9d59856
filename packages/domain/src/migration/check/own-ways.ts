/** What a table of the target does with its rows that a copy of them would not get over. */
import type { TableInfo } from '../schema-info/rules.ts';
import { error, warning } from './find.ts';
import type { Finding } from './rules.ts';

/** What is read there would be theirs as well, and what is deleted. */
const inheritedFindings = ({ name, children = [] }: TableInfo, path: string): Finding[] =>
  children.length === 0
    ? []
    : [
        error(
          path,
          'inherited',
          `rows of ${children.join(', ')} count as rows of "${name}", from which they inherit`,
          `until the migration is over: ${children.map((child) => `ALTER TABLE "${child}" NO INHERIT "${name}"`).join('; ')}`,
        ),
      ];

const rewriteFindings = ({ name, rewrites = [] }: TableInfo, path: string): Finding[] =>
  rewrites.length === 0
    ? []
    : [
        error(
          path,
          'rewrites',
          `rules of "${name}" rewrite what is written to it (${rewrites.join(', ')}): a row that changes later cannot be written over`,
          'drop them until the migration is over, or make triggers of them',
        ),
      ];

/** Rows come in chunks, and what belongs together may lie in two of them. */
const lateFindings = ({ name, lateTriggers = [] }: TableInfo, path: string): Finding[] =>
  lateTriggers.map((trigger) =>
    warning(
      path,
      'trigger',
      `the trigger "${trigger}" of "${name}" looks at whole transactions, and rows that belong together may come in two`,
      `ALTER TABLE "${name}" DISABLE TRIGGER "${trigger}" until the cut-over, and ask the same by an invariant`,
    ),
  );

export const ownWaysFindings = (table: TableInfo, path: string): Finding[] => [
  ...inheritedFindings(table, path),
  ...rewriteFindings(table, path),
  ...lateFindings(table, path),
];

import { standaloneSequences } from '../check/accounting.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import type { Selection } from './rules.ts';

/** Every table of the source, and the sequences that no table uses. */
export const selectionOf = (source: SchemaInfo): Selection => ({
  tables: source.tables.filter(({ view }) => !view).map(({ name }) => name),
  sequences: standaloneSequences(source).map(({ name }) => name),
});

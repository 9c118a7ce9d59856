import { indexedBy } from '../indexed.ts';
import type { TableInfo } from './rules.ts';

const byName = indexedBy<TableInfo>(({ name }) => [name]);

export const tableNamed = (tables: readonly TableInfo[], name: string): TableInfo | undefined =>
  byName(tables, name)[0];

/** Columns of the old system that store a value in their own notation are compared by value. */

import { columnOf } from '../check/find.ts';
import type { MapperSpec } from '../row/mapper.ts';
import { fixOf } from '../rule/fix/fixes.ts';
import { jsonValue } from '../value/json.ts';

export type Normalize = (text: string) => string | null;

const withoutPadding: Normalize = (text) => text.replace(/^0+(?=\d)/, '');

/** By the target's column. */
export const normalForms = ({ table, source }: MapperSpec, isMysql = false): Map<string, Normalize> =>
  new Map(
    table.columns.flatMap(({ to, value }): [string, Normalize][] => {
      const column = 'from' in value ? columnOf(source, value.from) : undefined;
      if (column?.kind === 'json' && (isMysql || column.type === 'jsonb')) return [[to, jsonValue]];
      if (isMysql && column?.type.startsWith('char(')) return [[to, fixOf['trim-padding']]];
      return column?.type.endsWith(' zerofill') ? [[to, withoutPadding]] : [];
    }),
  );

/** Splits SHOW CREATE TABLE into objects. Unlike information_schema, it is complete on every server and needs only SELECT. */
import type { StoredObject } from '@perennial/domain/delivery/upgrade/data/schema';
import { digestOf } from './catalogue.ts';

/** Loading a dump gives the literals in an expression the character set of the loading session. */
export const withoutIntroducers = (text: string): string =>
  text.replace(/(?<![\w'`])_[a-z0-9]+(?=\\?')/g, '');

/** Loading a view adds brackets around joins that were written with commas. Those of expressions and subqueries stay. */
export const withoutJoinBrackets = (text: string): string => {
  const tokens = text.split(/('(?:[^'\\]|\\.)*'|`[^`]*`|[()])/s);
  const open: { at: number; words: string }[] = [];
  for (const [at, token] of tokens.entries()) {
    const group = open.at(-1);
    if (token === '(') open.push({ at, words: '' });
    else if (group && token === ')') {
      open.pop();
      if (!group.words.includes('join ') || group.words.includes('select ')) continue;
      tokens[group.at] = '';
      tokens[at] = '';
    } else if (group && at % 2 === 0) group.words += token;
  }
  return tokens.join('');
};

/** Whether the server prints a default depends on how the table was created. */
const withoutDefaults = (line: string): string =>
  line.replace(/ (?:CHARACTER SET|COLLATE) \w+| ON (?:DELETE|UPDATE) (?:RESTRICT|NO ACTION)|,$/g, '');

const nameIn = (line: string): string =>
  line.startsWith('PRIMARY KEY')
    ? 'PRIMARY'
    : (/`((?:[^`]|``)+)`/.exec(line)?.[1]?.replaceAll('``', '`') ?? '');

export const tableObjects = (
  table: string,
  statement: string,
  collationOf: (column: string) => string | null | undefined,
): StoredObject[] => {
  const [, ...lines] = statement.split('\n');
  const end = lines.findIndex((line) => line.startsWith(')'));
  const parts = lines.slice(0, end).map((line) => withoutDefaults(withoutIntroducers(line.trim())));
  const { columns = [], keys = [] } = Object.groupBy(parts, (line) =>
    line.startsWith('`') ? 'columns' : 'keys',
  );
  const options = lines.slice(end).join('\n');
  const counter = / AUTO_INCREMENT=(\d+)/;
  const objects: StoredObject[] = [
    {
      type: 'table',
      name: table,
      hash: digestOf(options.replace(counter, '')),
      columns: columns.map((line) => [nameIn(line), digestOf(line, collationOf(nameIn(line)))]),
    },
  ];
  // A foreign key and its index share a name.
  for (const [name, same] of Map.groupBy(keys, nameIn))
    objects.push({ type: 'key', name: `${table}.${name}`, parent: table, hash: digestOf(...same.sort()) });
  if (columns.some((line) => line.includes(' AUTO_INCREMENT')))
    objects.push({
      type: 'counter',
      name: table,
      parent: table,
      hash: digestOf(),
      next: counter.exec(options)?.[1] ?? '1',
    });
  return objects;
};

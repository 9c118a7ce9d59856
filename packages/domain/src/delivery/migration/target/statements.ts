/** Splits a DDL script into statements and reads the names in them. */

import { isBlank, lexSql, postgresName } from '../../../platform/sql/lexer.ts';
import { tableName } from '../schema-info/table-name.ts';
import { sqlName, sqlText } from './names.ts';

/** Without their semicolons and the comments before them. */
export const statementsOf = (script = ''): string[] => {
  const statements = [''];
  for (const lexeme of lexSql('postgresql', script)) {
    if (lexeme.text === ';') statements.push('');
    else if (statements.at(-1) || !isBlank(lexeme)) statements[statements.length - 1] += lexeme.text;
  }
  return statements.flatMap((statement) => statement.trimEnd() || []);
};

/** One space between tokens, so that patterns need not know about comments and line breaks. */
const spaced = (statement: string): string =>
  lexSql('postgresql', statement)
    .flatMap((lexeme) => (isBlank(lexeme) ? [] : lexeme.text))
    .join(' ');

const word = String.raw`(?:"(?:[^"]|"")*"|[^\s"(),.]+)`;
const path = String.raw`${word}(?: \. ${word})?`;
const list = String.raw`\( (${word}(?: , ${word})*) \)`;
const namesIn = (text = ''): string[] => (text.match(new RegExp(word, 'g')) ?? []).map(postgresName);
const pattern = (source: string): RegExp => new RegExp(`^${source}`, 'i');

const allowed = pattern(
  '(CREATE (OR REPLACE |UNIQUE |UNLOGGED )?(SCHEMA|EXTENSION|COLLATION|TYPE|DOMAIN|SEQUENCE|FUNCTION|TABLE|INDEX|VIEW|TRIGGER)|ALTER (TABLE|SEQUENCE|DOMAIN)|COMMENT ON|GRANT) ',
);

/** Anything else could end the transaction in which `migrate validate` tries the script, or change existing rows. */
export const isAllowed = (statement: string): boolean => allowed.test(spaced(statement));

/** A table as plans name it: with its schema unless that is the default one. */
const planName = (text: string | undefined, schema: string): string => {
  const [table = '', own = schema] = namesIn(text).reverse();
  return tableName(schema, { schema: own, table });
};

const createTable = pattern(`CREATE (?:UNLOGGED )?TABLE (?:IF NOT EXISTS )?(${path})( PARTITION OF )?`);

export const createdTable = (
  statement: string,
  schema: string,
): { name: string; isPartition: boolean } | undefined => {
  const [, name, partition] = createTable.exec(spaced(statement)) ?? [];
  return name === undefined
    ? undefined
    : { name: planName(name, schema), isPartition: partition !== undefined };
};

const createSchema = pattern(`CREATE SCHEMA (?:IF NOT EXISTS )?(${word})`);

export const createdSchema = (statement: string): string | undefined =>
  namesIn(createSchema.exec(spaced(statement))?.[1])[0];

export type KeyStatement = {
  name: string;
  table: string;
  columns: string[];
  /** Absent for a unique key. */
  parent?: { table: string; columns: string[] };
};

const addConstraint = `ALTER TABLE (?:ONLY )?(${path}) ADD (?:CONSTRAINT (${word}) )?`;
const foreignKey = pattern(`${addConstraint}FOREIGN KEY ${list} REFERENCES (${path}) ${list}`);
const uniqueKey = pattern(`${addConstraint}UNIQUE ${list}`);
const uniqueIndex = pattern(`CREATE UNIQUE INDEX (?:(${word}) )?ON (${path}) (?:USING btree )?${list}$`);
const notValid = pattern(`${addConstraint}.* NOT VALID$`);

/** The foreign key or unique key that a statement adds; undefined unless it is over plain columns. */
export const parseKeyStatement = (statement: string, schema: string): KeyStatement | undefined => {
  const text = spaced(statement);
  const index = uniqueIndex.exec(text);
  const [, table, name, columns, parent, references] = index
    ? [text, index[2], index[1], index[3]]
    : (foreignKey.exec(text) ?? uniqueKey.exec(text) ?? []);
  if (table === undefined) return undefined;
  return {
    name: namesIn(name ?? columns).join(', '),
    table: planName(table, schema),
    columns: namesIn(columns),
    ...(parent && { parent: { table: planName(parent, schema), columns: namesIn(references) } }),
  };
};

/** The name of the constraint that a statement adds as NOT VALID. */
export const unvalidatedBy = (statement: string): string | undefined =>
  namesIn(notValid.exec(spaced(statement))?.[2])[0];

/** Replaces the schemas of qualified names. Where `to` returns '', the name loses its schema. */
export const redirected = (statement: string, to: (schema: string) => string | undefined): string => {
  const lexemes = lexSql('postgresql', statement);
  const tokens = lexemes.map(({ text }) => text);
  const out = [...tokens];
  let previous = '';
  for (const [i, lexeme] of lexemes.entries()) {
    if (isBlank(lexeme)) continue;
    const token = lexeme.text;
    const isRelation =
      tokens.slice(i + 1, i + 4).join('') === '::regclass' || /^nextval$/i.test(tokens[i - 2] ?? '');
    // After these words, two parts are a table and its column.
    const isColumn = /^(column|by)$/i.test(previous) && tokens[i + 3] !== '.';
    if (token.startsWith("'") && isRelation)
      out[i] = sqlText(redirected(token.slice(1, -1).replaceAll("''", "'"), to));
    else if ((tokens[i + 1] === '.' && previous !== '.' && !isColumn) || /^schema$/i.test(previous)) {
      const schema = to(postgresName(token));
      if (schema === '' && tokens[i + 1] === '.') out.fill('', i, i + 2);
      else if (schema) out[i] = sqlName(schema);
    }
    previous = token;
  }
  return out.join('');
};

/** The tables that a script creates, without partitions. */
export const createdTables = (script: string | undefined, schema: string): string[] =>
  statementsOf(script).flatMap((statement) => {
    const table = createdTable(statement, schema);
    return table === undefined || table.isPartition ? [] : [table.name];
  });

/** The start of a statement on one line, for messages. */
export const headOf = (statement: string): string => {
  const line = statement.replaceAll(/\s+/g, ' ');
  return line.length > 90 ? `${line.slice(0, 90)}…` : line;
};

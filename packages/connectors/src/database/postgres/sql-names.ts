/** Finds the names in SQL that others wrote. */
import { isBlank, isName, lexSql, postgresName } from '@perennial/domain/platform/sql/lexer';

/** `name` or `prefix.name`, as the server reads them, with their place in the text. */
export type SqlName = { prefix?: string; name: string; from: number; to: number };

export const namesIn = (sql: string): SqlName[] => {
  const lexemes = lexSql('postgresql', sql).filter((one) => !isBlank(one));
  const names: SqlName[] = [];
  for (const [at, first] of lexemes.entries()) {
    if (!isName(first) || first.start < (names.at(-1)?.to ?? 0)) continue;
    const second = lexemes[at + 2];
    const last = lexemes[at + 1]?.text === '.' && isName(second) ? second : first;
    names.push({
      ...(last !== first && { prefix: postgresName(first.text) }),
      name: postgresName(last.text),
      from: first.start,
      to: last.start + last.text.length,
    });
  }
  return names;
};

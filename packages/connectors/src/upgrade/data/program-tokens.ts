/** Splits the body of a trigger, routine or event into statements, and finds the tables of each. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { isOneOf, type Token, tokensOf } from '@perennial/domain/platform/sql/tokens';

export const statementsOf = (engine: DatabaseEngine, body: string): Token[][] => {
  const statements: Token[][] = [[]];
  for (const token of tokensOf(engine, body))
    if (token.text === ';') statements.push([]);
    else statements.at(-1)?.push(token);
  return statements;
};

export type Source = {
  at: number;
  path: string[];
  alias: string | undefined;
  use: 'insert' | 'update' | 'read';
};

export const sourcesIn = (tokens: Token[]): Source[] => {
  const sources: Source[] = [];
  const add = (after: number, use: Source['use']): void => {
    let at = after + 1;
    while (isOneOf(tokens[at], 'into ignore only table low_priority')) at++;
    const path = tokens[at]?.path ?? [];
    const alias = tokens[at + (isOneOf(tokens[at + 1], 'as') ? 2 : 1)]?.path[0];
    if (path.length > 0) sources.push({ at, path, alias, use });
  };
  // The current clause at each depth of brackets. The FROM of EXTRACT or FETCH follows none.
  const clauses = [''];
  for (const [at, token] of tokens.entries()) {
    const [previous, depth] = [tokens[at - 1], clauses.length - 1];
    const startsList = isOneOf(token, 'from') && clauses[depth] && !isOneOf(previous, 'distinct');
    const isUpdate = isOneOf(token, 'update') && !isOneOf(previous, 'for key do on');
    if (token.text === '(') clauses.push('');
    else if (token.text === ')' && depth > 0) clauses.pop();
    else if (isOneOf(token, 'insert replace')) add(at, 'insert');
    else if (startsList || isUpdate) {
      clauses[depth] = 'tables';
      add(at, isUpdate ? 'update' : 'read');
    } else if (
      isOneOf(token, 'join straight_join using truncate merge') ||
      (token.text === ',' && clauses[depth] === 'tables')
    ) {
      if (token.text !== 'using' || clauses[depth] === 'tables') add(at, 'read');
    } else if (isOneOf(token, 'select perform delete update set where group order limit into returning loop'))
      clauses[depth] = 'other';
  }
  return sources;
};

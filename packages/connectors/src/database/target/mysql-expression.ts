/**
 * Translates MySQL's checks, defaults and generated columns. A translation is a proposal: the draft keeps it only if both
 * servers compute the same results. Source: MySQL reference manual, "Operator Precedence".
 */
import { sqlName, sqlText } from '@perennial/domain/delivery/migration/target/names';
import type { ColumnDefinition } from '@perennial/domain/delivery/migration/target/rules';
import { repaired } from '../encoding/codec.ts';
import { type Declare, folded, padsSpaces } from './mysql-collation.ts';
import {
  asBoolean,
  asNumber,
  asText,
  functions,
  isNumber,
  numberTypeOf,
  oneOf,
  type Term,
  textColumnOf,
  Untranslatable,
  untranslatable,
} from './mysql-functions.ts';
import type { MysqlColumn } from './mysql-table.ts';
import { identifierOf, isString, stringOf, tokensOf } from './mysql-tokens.ts';

/** `from` and `to` have the same order. `owner` is the column that stores the result. */
export type Context = {
  from: readonly MysqlColumn[];
  to: readonly ColumnDefinition[];
  declare: Declare;
  owner?: MysqlColumn | undefined;
};

const types: readonly [RegExp, Term['type']][] = [
  [/^(smallint|integer|bigint)$/, 'integer'],
  [/^numeric\(/, 'decimal'],
  [/^(real|double precision)$/, 'float'],
  [/^(text$|varchar\()/, 'text'],
  [/^boolean$/, 'boolean'],
  [/^(date$|time(stamp(tz)?)?\()/, 'time'],
];
const termType = (type: string): Term['type'] =>
  types.find(([pattern]) => pattern.test(type))?.[1] ?? 'other';

/** The columns that an expression reads. */
export const columnsIn = (expression: string, columns: readonly MysqlColumn[]): MysqlColumn[] => {
  const names = new Set(tokensOf(expression).map((token) => identifierOf(token)?.toLowerCase()));
  return columns.filter(({ name }) => names.has(name.toLowerCase()));
};

const condition = (sql: string): Term => ({ sql: `(${sql})`, type: 'boolean' });

/** MySQL computes with 64 bits, signed or not. Division is missing: its precision depends on the session. */
const arithmetic = (left: Term, operator: string, right: Term): Term => {
  const [a, b] = [asNumber(left), asNumber(right)];
  const type = numberTypeOf([a, b]);
  return {
    sql: `(${a.sql}${type === 'integer' ? '::numeric' : ''} ${operator} ${operator === '%' ? `nullif(${b.sql}, 0)` : b.sql})`,
    type,
  };
};

/** No collation equates these characters with others. */
const isCaseless = ({ literal }: Term): boolean =>
  literal !== undefined && /^\p{Script=Han}*$/u.test(literal);

class Parser {
  readonly #tokens: string[];
  readonly #context: Context;
  readonly #encoding: MysqlColumn['encoding'];

  constructor(expression: string, context: Context) {
    this.#tokens = tokensOf(expression);
    this.#context = context;
    this.#encoding = [context.owner, ...columnsIn(expression, context.from)].find(
      (column) => column?.encoding,
    )?.encoding;
  }

  parse(): Term {
    const term = this.#or();
    return this.#tokens.length === 0 ? term : untranslatable();
  }

  #take(...words: string[]): string | undefined {
    return words.includes(this.#tokens[0]?.toLowerCase() ?? '')
      ? this.#tokens.shift()?.toUpperCase()
      : undefined;
  }

  #expect(...words: string[]): string {
    return this.#take(...words) ?? untranslatable();
  }

  #joined(word: string, operand: () => Term): Term {
    const first = operand();
    const terms = [first];
    while (this.#take(word)) terms.push(operand());
    return terms.length === 1 ? first : condition(terms.map(asBoolean).join(` ${word.toUpperCase()} `));
  }

  #or(): Term {
    return this.#joined('or', () => this.#joined('and', () => this.#not()));
  }

  #not(): Term {
    return this.#take('not') ? condition(`NOT ${asBoolean(this.#not())}`) : this.#predicate(this.#sum());
  }

  /** The operands of a comparison, in forms that PostgreSQL compares as MySQL would. */
  #comparable(terms: readonly Term[], operator: string): string[] {
    if (terms.some((term) => isNumber(term) || term.type === 'boolean'))
      return terms.map((term) => asNumber(term).sql);
    const column = textColumnOf(terms);
    // An enum is compared as text. Its cast is not immutable, as a generated column requires.
    const isText = ({ type }: Term): boolean =>
      type === 'text' || type === 'null' || (type === 'label' && !this.#context.owner);
    if (column === undefined || !terms.every(isText)) return terms.map(({ sql }) => sql);
    const trims = operator !== 'LIKE' && padsSpaces(column);
    const folds = !terms.slice(1).every(isCaseless);
    const collate = /^([<>]=?|BETWEEN)$/.test(operator) ? ' COLLATE "C"' : '';
    return terms.map((term) => {
      const [sql, literal] = [asText(term), term.literal];
      if (literal !== undefined && /^[!-`\p{Script=Han}]*$/u.test(literal)) return sql;
      const trimmed = trims && literal?.endsWith(' ') !== false ? `rtrim(${sql})` : sql;
      return (folds ? folded(trimmed, column, this.#context.declare) : trimmed) + collate;
    });
  }

  #predicate(left: Term): Term {
    const is = this.#take('is');
    const not = this.#take('not') ? 'NOT ' : '';
    if (is) return this.#predicate(condition(`${left.sql} IS ${not}${this.#expect('null')}`));
    const operator = this.#take('=', '<>', '!=', '<', '>', '<=', '>=', '<=>', 'in', 'like', 'between');
    if (operator === undefined) return not ? untranslatable() : left;
    const operands = operator === 'IN' ? this.#list() : [this.#sum()];
    if (operator === 'BETWEEN' && this.#expect('and')) operands.push(this.#sum());
    const [value, ...others] = this.#comparable([left, ...operands], operator);
    const right = operator === 'IN' ? `(${others.join(', ')})` : others.join(' AND ');
    return this.#predicate(
      condition(`${value} ${not}${operator === '<=>' ? 'IS NOT DISTINCT FROM' : operator} ${right}`),
    );
  }

  #sum(): Term {
    let term = this.#product();
    for (let sign = this.#take('+', '-'); sign; sign = this.#take('+', '-'))
      term = this.#take('interval')
        ? { sql: `(${term.sql} ${sign} ${this.#interval()})`, type: 'time' }
        : arithmetic(term, sign, this.#product());
    return term;
  }

  #interval(): string {
    const count = asNumber(this.#primary()).sql;
    return `${count} * INTERVAL '1 ${this.#expect('year', 'month', 'week', 'day', 'hour', 'minute', 'second')}'`;
  }

  #product(): Term {
    let term = this.#primary();
    for (let sign = this.#take('*', '%', 'mod'); sign; sign = this.#take('*', '%', 'mod'))
      term = arithmetic(term, sign === '*' ? '*' : '%', this.#primary());
    return term;
  }

  #list(): Term[] {
    this.#expect('(');
    if (this.#take(')')) return [];
    const terms = [this.#or()];
    while (this.#expect(',', ')') === ',') terms.push(this.#or());
    return terms;
  }

  #case(): Term {
    const subject = this.#tokens[0]?.toLowerCase() === 'when' ? undefined : this.#or();
    const tests: string[] = [];
    const results: Term[] = [];
    while (this.#take('when')) {
      const test = this.#or();
      tests.push(subject ? this.#comparable([subject, test], '=').join(' = ') : asBoolean(test));
      this.#expect('then');
      results.push(this.#or());
    }
    if (this.#take('else')) results.push(this.#or());
    this.#expect('end');
    const branch = (value: string, i: number): string =>
      tests[i] ? `WHEN ${tests[i]} THEN ${value}` : `ELSE ${value}`;
    return oneOf(results, (values) => `(CASE ${values.map(branch).join(' ')} END)`);
  }

  #column(name: string): Term {
    const at = this.#context.to.findIndex(({ source }) => source.toLowerCase() === name.toLowerCase());
    const target = this.#context.to[at] ?? untranslatable();
    const column = this.#context.from[at];
    const type = termType(target.type);
    // In PostgreSQL, a generated column cannot read another one.
    const isInlined = column?.generation && this.#context.owner;
    const value = isInlined
      ? `(${target.generated ?? untranslatable()})::${target.type}`
      : sqlName(target.name);
    const sql = value + (target.type === 'real' ? '::float8' : '');
    return { sql, type: type === 'other' && column?.dataType === 'enum' ? 'label' : type, column };
  }

  #primary(): Term {
    if (this.#tokens[0] === '(') {
      const [term, second] = this.#list();
      return term && !second ? term : untranslatable();
    }
    if (this.#take('!')) return condition(`NOT ${asBoolean(this.#primary())}`);
    if (this.#take('-')) {
      const { sql, type, literal } = asNumber(this.#primary());
      return { sql: `(-${sql}${type === 'integer' && literal === undefined ? '::numeric' : ''})`, type };
    }
    if (this.#take('case')) return this.#case();
    const word = this.#take('null', 'true', 'false');
    if (word) return { sql: word, type: word === 'NULL' ? 'null' : 'boolean' };
    const token = this.#tokens.shift() ?? '';
    if (/^\d+(\.\d+)?$/.test(token))
      return { sql: token, type: token.includes('.') ? 'decimal' : 'integer', literal: token };
    if (/^[\d.]+e[-+]?\d+$/.test(token)) return { sql: `${token}::float8`, type: 'float' };
    if (isString(token)) {
      const literal = repaired(stringOf(token) ?? untranslatable(), this.#encoding);
      return literal.includes('\0') ? untranslatable() : { sql: sqlText(literal), type: 'text', literal };
    }
    const name = identifierOf(token);
    return name === undefined
      ? (functions.get(token.toLowerCase()) ?? untranslatable())(this.#list())
      : this.#column(name);
  }
}

/** `type` is the PostgreSQL type of the result. Undefined if any part is unknown. */
export const translate = (expression: string, type: string, context: Context): string | undefined => {
  try {
    const term = new Parser(expression, context).parse();
    if (type === 'boolean') return asBoolean(term);
    if (termType(type) === 'text') return asText(term);
    return term.type === 'boolean' ? asNumber(term).sql : term.sql;
  } catch (error) {
    if (error instanceof Untranslatable) return undefined;
    throw error;
  }
};

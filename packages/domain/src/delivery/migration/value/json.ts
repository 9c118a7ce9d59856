/** JSON as text. Numbers keep every digit, so `jsonb` is read without JSON.parse. */

import { msg } from '@perennial/messages/message';
import { printNumber, readNumber } from './number-text.ts';
import type { Canonical } from './trace.ts';

/** Limits the parser's recursion; far deeper than any ERP document. */
const maxDepth = 500;

const numberShape = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const stringShape = /"[^"\\]*(?:\\.[^"\\]*)*"/sy;
const space = /[ \t\n\r]*/y;

class NotJson extends Error {}

/** As jsonb sorts the members of an object: the shorter name first, then by bytes. */
const byName = ([a]: readonly [string, string], [b]: readonly [string, string]): number => {
  const [one, other] = [Buffer.from(a), Buffer.from(b)];
  return one.length - other.length || one.compare(other);
};

const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    throw new NotJson();
  }
};

class Reader {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  #match(shape: RegExp): string {
    shape.lastIndex = this.#at;
    const found = shape.exec(this.#text)?.[0];
    if (found === undefined) throw new NotJson();
    this.#at += found.length;
    return found;
  }

  #take(token: string): boolean {
    this.#match(space);
    if (!this.#text.startsWith(token, this.#at)) return false;
    this.#at += token.length;
    return true;
  }

  #expect(token: string): void {
    if (!this.#take(token)) throw new NotJson();
  }

  #string(): string {
    this.#match(space);
    const value = parsed(this.#match(stringShape));
    if (typeof value !== 'string') throw new NotJson();
    return value;
  }

  #list(close: string, one: () => void): void {
    if (this.#take(close)) return;
    do one();
    while (this.#take(','));
    this.#expect(close);
  }

  /** The value from here on as jsonb prints it. */
  value(depth: number): string {
    if (depth > maxDepth) throw new NotJson();
    for (const word of ['true', 'false', 'null']) if (this.#take(word)) return word;
    if (this.#take('[')) {
      const items: string[] = [];
      this.#list(']', () => void items.push(this.value(depth + 1)));
      return `[${items.join(', ')}]`;
    }
    if (this.#take('{')) {
      // For duplicate keys the last value wins.
      const members = new Map<string, string>();
      this.#list('}', () => {
        const name = this.#string();
        this.#expect(':');
        members.set(name, this.value(depth + 1));
      });
      const sorted = [...members].sort(byName);
      return `{${sorted.map(([name, value]) => `${JSON.stringify(name)}: ${value}`).join(', ')}}`;
    }
    if (this.#text[this.#at] === '"') return JSON.stringify(this.#string());
    const number = readNumber(this.#match(numberShape));
    if (number === undefined) throw new NotJson();
    return printNumber(number);
  }

  end(): void {
    this.#match(space);
    if (this.#at !== this.#text.length) throw new NotJson();
  }
}

/** Undefined if the text is not valid jsonb. */
const printed = (text: string): string | undefined => {
  try {
    const reader = new Reader(text);
    const value = reader.value(0);
    reader.end();
    return value;
  } catch (error) {
    if (error instanceof NotJson) return undefined;
    throw error;
  }
};

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

/** Matches an escaped NUL or lone surrogate, unless its backslash is itself escaped. */
const unstorable = /(?<!\\)(?:\\\\)*\\u(?:0000|d[89a-f])/;

/** The text as it is. */
const plainJson: Canonical = (text, trace) => {
  if (!isJson(text)) return trace.refuse('value.json', msg('row.notJson'));
  return text.isWellFormed() ? text : trace.refuse('value.text', msg('row.loneSurrogate'));
};

/** Source: PostgreSQL documentation, "JSON Types"; members in the order and numbers in the form it prints. */
const binaryJson: Canonical = (text, trace) => {
  const value = printed(text);
  if (value === undefined)
    return trace.refuse(
      'value.json',
      isJson(text) ? msg('row.jsonLimits', { levels: maxDepth }) : msg('row.notJson'),
    );
  return unstorable.test(value) ? trace.refuse('value.json', msg('row.jsonb')) : value;
};

export const jsonOf = (type: string): Canonical => (type === 'json' ? plainJson : binaryJson);

/** The same text for all documents with one value: spacing, member order and the notation of numbers do not count. */
export const jsonValue = (text: string): string =>
  printed(text)?.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|\.\d+/gs, (token) =>
    token.startsWith('"') ? token : token.replace(/\.?0+$/, ''),
  ) ?? text;

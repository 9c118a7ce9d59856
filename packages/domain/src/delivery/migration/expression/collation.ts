/** Lets a lookup find what the source's own join would, such as `pcs` for `PCS`. */
import type { ColumnInfo } from '../schema-info/rules.ts';
import { amountText, parseAmount } from '../value/amount.ts';
import { addLookupEntry, lookupKey } from './lookup.ts';

type Fold = (text: string) => string;

const asNumber: Fold = (text) => {
  const amount = parseAmount(text);
  return amount ? amountText(amount).replace(/\.0*$|(\.\d*?)0+$/, '$1') : text;
};

/** `collation` is MySQL's or SQL Server's name, whose suffixes say what it ignores. */
export const foldOf = (column: ColumnInfo | undefined, collation = ''): Fold => {
  if (column?.kind === 'integer' || column?.kind === 'decimal') return asNumber;
  const type = column?.type ?? '';
  const ignoresCase = /_ci(_|$)/i.test(collation) || type.endsWith('citext');
  const ignoresAccents = /_ai_?|^utf8\w*_(general|unicode)\w*_ci$/i.test(collation);
  const ignoresPadding =
    collation === '' ? type.startsWith('character(') : !/nopad|0900|^binary$/.test(collation);
  return (text) => {
    const trimmed = ignoresPadding ? text.replace(/(?<! ) +$/, '') : text;
    const plain = ignoresAccents ? trimmed.normalize('NFD').replace(/[\u0300-\u036f]/g, '') : trimmed;
    return ignoresCase ? plain.toLowerCase() : plain;
  };
};

/** An exact match wins. `folds` has one function for each column of the key. */
export class CollatedMap extends Map<string, string | null> {
  readonly #folds: readonly Fold[];
  #folded: Map<string, string | null> | undefined;

  constructor(folds: readonly Fold[]) {
    super();
    this.#folds = folds;
  }

  #fold(key: string): string {
    return lookupKey(key.split('\0').map((part, i) => this.#folds[i]?.(part) ?? part));
  }

  /** The first miss indexes the entries, so add none afterwards. */
  override get(key: string): string | null | undefined {
    if (this.has(key)) return super.get(key);
    if (!this.#folded) {
      this.#folded = new Map();
      for (const [exact, value] of this) addLookupEntry(this.#folded, this.#fold(exact), value);
    }
    return this.#folded.get(this.#fold(key));
  }
}

import type { Field } from '@perennial/domain/delivery/migration/row/rules';

export type ColumnFacts = {
  column: string;
  nulls: number;
  empty: number;
  /** In characters, or in bytes for binary values. */
  longest: number;
  /** Range of the decodable values in code unit order. Absent if all are NULL. */
  least?: string;
  greatest?: string;
  undecodable: number;
  /** Range of a numeric column. */
  low?: number;
  high?: number;
  /** Values with NUL or other control characters but tab and line ends. */
  control: number;
  /** Values that name a file. */
  paths?: number;
};

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is looked for
const controls = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f]/;

const fileName =
  /\.(pdf|ofd|jpe?g|png|gif|bmp|tiff?|webp|docx?|xlsx?|pptx?|wps|txt|csv|xml|zip|rar|7z|dwg|dcm|mp4)(?:$|[,;|"?])/i;
const folder = /^(?:[a-z]:[\\/]|\\\\\w|file:|\/?(?:uploads?|attachments?|files)\/)/i;

/** Kept short: a profile shows what kind of values there are, not whole texts. */
const shown = 40;

export class ColumnProfile {
  readonly #column: string;
  readonly #isNumber: boolean;
  #nulls = 0;
  #empty = 0;
  #longest = 0;
  #undecodable = 0;
  #control = 0;
  #paths = 0;
  #least: string | undefined;
  #greatest: string | undefined;

  #low = Number.POSITIVE_INFINITY;
  #high = Number.NEGATIVE_INFINITY;

  constructor(column: string, isNumber = false) {
    this.#column = column;
    this.#isNumber = isNumber;
  }

  add(field: Field): void {
    if (field === null) {
      this.#nulls += 1;
      return;
    }
    if (typeof field !== 'string') {
      if (field.undecodable) this.#undecodable += 1;
      this.#longest = Math.max(this.#longest, field.bytes.length);
      return;
    }
    if (field === '') this.#empty += 1;
    this.#longest = Math.max(this.#longest, field.length);
    if (controls.test(field)) this.#control += 1;
    if (this.#least === undefined || field < this.#least) this.#least = field;
    if (this.#greatest === undefined || field > this.#greatest) this.#greatest = field;
    if (this.#isNumber) this.#addNumber(Number(field));
    else if (fileName.test(field) || folder.test(field)) this.#paths += 1;
  }

  /** Ignores Infinity and NaN. */
  #addNumber(value: number): void {
    if (!Number.isFinite(value)) return;
    this.#low = Math.min(this.#low, value);
    this.#high = Math.max(this.#high, value);
  }

  facts(): ColumnFacts {
    return {
      column: this.#column,
      nulls: this.#nulls,
      empty: this.#empty,
      longest: this.#longest,
      undecodable: this.#undecodable,
      control: this.#control,
      ...(this.#paths > 0 && { paths: this.#paths }),
      ...(this.#least === undefined ? {} : { least: this.#least.slice(0, shown) }),
      ...(this.#greatest === undefined ? {} : { greatest: this.#greatest.slice(0, shown) }),
      ...(this.#low <= this.#high ? { low: this.#low, high: this.#high } : {}),
    };
  }
}

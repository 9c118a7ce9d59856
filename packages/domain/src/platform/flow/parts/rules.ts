/**
 * Keeps history payloads under 64 KB. A larger record is split losslessly: its long lists are sent as separate parts,
 * and items that the receiver already has are sent as references.
 */

/** Maximum JSON bytes per payload. Leaves room for encryption and the server's own fields. */
export const maxPayloadBytes = 56_000;

/** Refers to the range `[from, to)` of the list's earlier revision. */
type RangeRef = { same: [from: number, to: number] };

/**
 * Consecutive items of the list at the property path `at`. For a map of primitives, items are key-value pairs.
 * `since` is the revision that references point into.
 */
export type Part = { at: string[]; items: unknown[]; since?: number };

/** The revision that the receiver already has. */
export type Known<T> = { rev: number; whole: T };

const utf8Length = (text: string): number => {
  let bytes = text.length;
  // Adds what `length` has not counted. It counts two of a surrogate pair's four bytes.
  for (const [run] of text.matchAll(/[\u0080-\uffff]+/g))
    for (const character of run) bytes += character < '\u0800' ? 1 : 2;
  return bytes;
};

/** Size as UTF-8 JSON. */
export const bytesOf = (value: unknown): number => utf8Length(JSON.stringify(value) ?? '');

type Found = { at: string[]; items: unknown[]; bytes: number };

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Finds arrays and maps of primitives in nested objects. Does not descend into arrays. */
const listsIn = (value: object, at: string[] = []): Found[] => {
  if (Array.isArray(value)) return [{ at, items: value, bytes: bytesOf(value) }];
  const members = Object.entries(value);
  return at.length > 0 && !members.some(([, one]) => isObject(one))
    ? [{ at, items: members, bytes: bytesOf(value) }]
    : members.flatMap(([name, one]) => (isObject(one) ? listsIn(one, [...at, name]) : []));
};

const valueAt = (whole: object, at: readonly string[]): object | undefined => {
  let value: unknown = whole;
  for (const name of at)
    value = isObject(value) ? Object.entries(value).find(([one]) => one === name)?.[1] : undefined;
  return isObject(value) ? value : undefined;
};

const itemsAt = (whole: object, at: readonly string[]): unknown[] => {
  const place = valueAt(whole, at);
  if (Array.isArray(place)) return place;
  return place === undefined ? [] : Object.entries(place);
};

const empty = (place: object | undefined): void => {
  if (Array.isArray(place)) place.length = 0;
  else if (place) for (const name of Object.keys(place)) Reflect.deleteProperty(place, name);
};

const fill = (place: object, items: readonly unknown[]): void => {
  if (Array.isArray(place)) for (const item of items) place.push(item);
  else for (const item of items) if (Array.isArray(item)) Reflect.set(place, String(item[0]), item[1]);
};

/** Replaces items found in `before` with references, merging adjacent ones. */
const withRangeRefs = (items: readonly unknown[], before: readonly unknown[]): unknown[] => {
  const places = new Map(before.map((item, i) => [JSON.stringify(item), i]));
  const found: unknown[] = [];
  let last: RangeRef | undefined;
  for (const item of items) {
    const place = places.get(JSON.stringify(item));
    if (place !== undefined && last?.same[1] === place) last.same[1] += 1;
    else {
      last = place === undefined ? undefined : { same: [place, place + 1] };
      found.push(last ?? item);
    }
  }
  return found;
};

const partsOf = ({ at, items }: Omit<Found, 'bytes'>, since: number | undefined): Part[] => {
  const head = { at, ...(since === undefined ? {} : { since }) };
  const parts: Part[] = [];
  let room = 0;
  for (const item of items) {
    const bytes = bytesOf(item) + 1;
    const last = parts.at(-1);
    if (last === undefined || bytes > room) {
      parts.push({ ...head, items: [item] });
      room = maxPayloadBytes - bytesOf(head) - 20 - bytes;
    } else {
      last.items.push(item);
      room -= bytes;
    }
  }
  return parts;
};

/** Minimum size of a list, in bytes, for references to pay off. */
const minBytesForRefs = 2_000;

/** Splits the longest lists and maps off a record that exceeds the payload limit. */
export const inParts = <T extends object>(whole: T, known?: Known<T>): [T, ...Part[]] => {
  const text = JSON.stringify(whole);
  // Fast path: a UTF-16 code unit takes at most three bytes.
  if (text.length * 3 <= maxPayloadBytes) return [whole];
  let left = utf8Length(text);
  if (left <= maxPayloadBytes) return [whole];
  const rest: T = JSON.parse(text);
  const parts: Part[] = [];
  for (const { at, items, bytes } of listsIn(rest).sort((a, b) => b.bytes - a.bytes)) {
    // References are cheap, so large lists are split off even once the rest fits.
    if (left <= maxPayloadBytes && (!known || bytes < minBytesForRefs)) break;
    const sent = known ? withRangeRefs(items, itemsAt(known.whole, at)) : [...items];
    parts.push(...partsOf({ at, items: sent }, known?.rev));
    empty(valueAt(rest, at));
    left -= bytes - 2;
  }
  return [rest, ...parts];
};

/** The base revision needed to join the parts, or undefined if they are self-contained. */
export const sinceOf = (parts: readonly Part[]): number | undefined =>
  parts.find(({ since }) => since !== undefined)?.since;

const isRangeRef = (item: unknown): item is RangeRef =>
  isObject(item) && 'same' in item && Array.isArray(item.same);

/** Inverse of `inParts`. `known` must be the same base record. */
export const joined = <T extends object>(whole: T, parts: readonly Part[], known?: T): T => {
  if (parts.length === 0) return whole;
  const all: T = JSON.parse(JSON.stringify(whole));
  for (const { at, items, since } of parts) {
    const place = valueAt(all, at);
    if (!place) throw new Error(`there is nothing at ${at.join('.')} to put a part into`);
    if (since !== undefined && !known) throw new Error(`revision ${since} is needed to join the parts`);
    const before = since === undefined || !known ? [] : itemsAt(known, at);
    fill(
      place,
      since === undefined
        ? items
        : items.flatMap((item) => (isRangeRef(item) ? before.slice(...item.same) : [item])),
    );
  }
  return all;
};

/** Edits YAML text by value. Comments, order and notation stay wherever the value is unchanged. */
import { type Document, isMap, isNode, isScalar, isSeq, parseDocument, stringify, visit } from 'yaml';
import { isObject } from '../is-object.ts';
import { nameNulls } from './name-nulls.ts';

type Members = Record<string, unknown>;

const options = { lineWidth: 0, aliasDuplicateObjects: false };

/** Deep equality of JSON values. An undefined member counts as absent. */
export const isSameValue = (a: unknown, b: unknown): boolean => {
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isSameValue(item, b[i]));
  if (isObject(a) && isObject(b))
    return Object.keys({ ...a, ...b }).every((key) => isSameValue(a[key], b[key]));
  return Object.is(a, b);
};

const documentOf = (text: string): Document => {
  const doc = parseDocument(text, { logLevel: 'error' });
  if (doc.errors[0]) throw doc.errors[0];
  nameNulls(doc);
  return doc;
};

export const yamlOf = (value: object): string => stringify(value, options);

/** @throws Error if the text is not a YAML mapping. */
export const readYaml = (text: string): Members => {
  const value: unknown = documentOf(text).toJS() ?? {};
  if (!isObject(value)) throw new TypeError('The document is not a mapping.');
  return value;
};

const identityOf = (item: unknown): unknown => (isObject(item) ? (item.id ?? item.name ?? item.to) : item);

/** For each item of `after`, its index in `before`, or -1 if it is new. */
const originsOf = (before: readonly unknown[], after: readonly unknown[]): number[] => {
  const origins = after.map(() => -1);
  const taken = new Set<number>();
  const pair = (fits: (from: number, to: number) => boolean): void => {
    for (const to of after.keys()) {
      if (origins[to] !== -1) continue;
      const origin = before.findIndex((_, from) => !taken.has(from) && fits(from, to));
      origins[to] = origin;
      taken.add(origin);
    }
  };
  pair((from, to) => isSameValue(before[from], after[to]));
  pair((from, to) => isSameValue(identityOf(before[from]), identityOf(after[to])));
  pair((from, to) => from === to);
  return origins;
};

const edited = (doc: Document, node: unknown, before: unknown, after: unknown): unknown => {
  if (isSameValue(before, after)) return node;
  if (isMap(node) && isObject(before) && isObject(after)) {
    if (node.items.length === 0) node.flow = false;
    for (const name of Object.keys({ ...before, ...after })) {
      if (isSameValue(before[name], after[name])) continue;
      // The key of `1: a` is a number.
      const pair = node.items.find(({ key }) => isScalar(key) && String(key.value) === name);
      if (after[name] === undefined) node.items = node.items.filter((one) => one !== pair);
      else if (pair) pair.value = edited(doc, pair.value, before[name], after[name]);
      else node.add(doc.createPair(name, after[name], options));
    }
    return node;
  }
  if (isSeq(node) && Array.isArray(before) && Array.isArray(after) && node.items.length === before.length) {
    if (node.items.length === 0) node.flow = false;
    node.items = originsOf(before, after).map((from, to) =>
      edited(doc, node.items[from], before[from], after[to]),
    );
    return node;
  }
  const { comment, commentBefore } = isNode(node) ? node : {};
  return Object.assign(doc.createNode(after, options), { comment, commentBefore });
};

/**
 * Applies the difference between `before` and `after`. `before` is the text's value, or an equivalent with defaults
 * filled in. Aliases are expanded, so that a change in one place does not reach another.
 */
export const editYaml = (text: string, before: object, after: object): string => {
  if (isSameValue(before, after)) return text;
  const doc = documentOf(text);
  visit(doc, { Alias: (_, alias) => doc.createNode(alias.resolve(doc)?.toJS(doc), options) });
  const contents = edited(doc, doc.contents, before, after);
  if (isNode(contents)) doc.contents = contents;
  return doc.toString(options);
};

/** Turns an HTML mail into plain text, with `html-to-text`. No markup survives, so nothing in it can run or load later. */

import { compile, type DomNode, type FormatCallback } from 'html-to-text';
import { Parser } from 'htmlparser2';
import {
  type Attributes,
  isHidden,
  isQuote,
  isRaised,
  type Look,
  lookOf,
  type StyleSheet,
  shownText,
  styleSheetOf,
} from './html-style.ts';
import { type Cell, spanOf, tableLines } from './html-table.ts';
import { historyMark } from './quotes.ts';

const blocks =
  'address article aside blockquote center dd div dl dt fieldset figure footer form h1 h2 h3 h4 h5 h6 header hr li main nav ol p pre section table td th tr ul'.split(
    ' ',
  );

/** The parser slows down with the depth, and no real mail comes near it. */
const maxDepth = 500;
/** Each quote or table copies the lines inside it. Deeper ones become plain lines. */
const maxCopies = 20;

/** Noncharacters, which mark struck-out pieces and the end of an exponent until their neighbours are known. */
const [strike, exponentEnd] = ['\uffff', '\ufffe'];

/** What an element passes on to its children. `rows` are those of the innermost table. */
type Place = Look & {
  copies: number;
  isPre?: boolean;
  isLink?: boolean;
  rows?: Cell[][] | undefined;
  list?: { last: number } | undefined;
};

type Conversion = {
  image: (src: string) => string | undefined;
  sheet: StyleSheet;
  hasBlockquotes: boolean;
  hasSymbols: boolean;
  place: Place;
};

const wordsIn = ({ type, data = '', children = [] }: DomNode): string =>
  type === 'text' ? data : children.map(wordsIn).join('');

/** Ordinals and trade marks are raised too, but are no exponents. */
const asExponent = (text: string): string => {
  if (/^(?:st|nd|rd|th|tm|[®™©]|)$/i.test(text)) return text;
  return `${/^[-+−–]?[\w.]+$/.test(text) ? `^${text}` : `^(${text})`}${exponentEnd}`;
};

const withoutScheme = (url: string): string => url.replace(/^https?:\/\/|\/$/g, '');

/** The reader must see where a link leads, which its text may hide. */
const linkTarget = (label: string, { href = '' }: Attributes): string =>
  /^https?:\/\//i.test(href) && label && withoutScheme(href) !== withoutScheme(label) ? ` (${href})` : '';

/** Outlook shows a reaction as a remote picture, with one of these names. */
const reactionNames = /^(?:like|heart|celebrate|laugh|surprised|sad)$/;

/** The text that stands for the element itself. */
const leadOf = (tag: string, { src = '', alt = '' }: Attributes, { image, place }: Conversion): string => {
  if (tag === 'hr') return '________________________________';
  if (tag === 'li') return place.list ? `${++place.list.last}. ` : '- ';
  const name = tag === 'img' ? (image(src) ?? reactionNames.exec(alt)?.[0]) : undefined;
  return name === undefined ? '' : `[${name}]`;
};

const quoted = (text: string): string =>
  text
    .trim()
    .replace(/^(?!>)/gm, ' ')
    .replace(/^/gm, '>');

/** Enters a table, row or cell, and returns what becomes of its text. */
const tablePart = (
  tag: string,
  attributes: Attributes,
  place: Place,
): ((text: string) => string) | undefined => {
  const { rows } = place;
  if (tag === 'table') {
    const outer = rows?.at(-1)?.at(-1);
    if (outer) outer.hasTable = true;
    const own = ++place.copies <= maxCopies ? [[]] : undefined;
    place.rows = own;
    return own && ((outsideCells) => [outsideCells.trim() || [], tableLines(own)].flat().join('\n'));
  }
  if (tag === 'tr') rows?.push([]);
  if ((tag !== 'td' && tag !== 'th') || !rows) return undefined;
  const cell: Cell = { lines: [], colspan: spanOf(attributes.colspan), rowspan: spanOf(attributes.rowspan) };
  rows.at(-1)?.push(cell);
  return (text) => {
    cell.lines = text === '' ? [] : text.split('\n');
    return '';
  };
};

const formatElement: FormatCallback = (element, walk, builder) => {
  const conversion: Conversion = Object(builder).metadata;
  const { name: tag = '', attribs: attributes = {}, children = [] } = element;
  if (isHidden(tag, attributes)) return;
  const { place: parent, sheet, hasBlockquotes } = conversion;
  const place: Place = { ...parent, ...lookOf(tag, attributes, sheet, parent) };
  const marked = (text: string): string => {
    const shown = shownText(text, place);
    conversion.hasSymbols ||= shown !== text;
    return place.struck ? shown.replace(/\S(?:.*\S)?/g, `${strike}$&${strike}`) : shown;
  };
  if (isRaised(tag, attributes)) return builder.addInline(marked(asExponent(wordsIn(element).trim())));
  if (tag === 'ol') place.list = { last: (Number.parseInt(attributes.start ?? '', 10) || 1) - 1 };
  if (tag === 'ul') place.list = undefined;
  const isQuoted = isQuote(tag, attributes, hasBlockquotes) && ++place.copies <= maxCopies;
  const layOut = tablePart(tag, attributes, place) ?? ((text: string) => text);
  const isPre = !parent.isPre && (tag === 'pre' || /white-space\s*:\s*pre/i.test(attributes.style ?? ''));
  const isBlock = isQuoted || blocks.includes(tag) || (isPre && wordsIn(element).includes('\n'));
  const target = tag === 'a' && !parent.isLink ? linkTarget(wordsIn(element).trim(), attributes) : '';
  place.isPre ||= isPre;
  place.isLink ||= tag === 'a';

  if (isBlock) builder.openBlock({ leadingLineBreaks: 1, isPre });
  if (/^(x_)?divRplyFwdMsg$/.test(attributes.id ?? '')) {
    builder.addInline(historyMark);
    builder.addLineBreak();
  }
  builder.addInline(leadOf(tag, attributes, conversion));
  for (const child of children) if (child.type === 'text') child.data = marked(child.data ?? '');
  conversion.place = place;
  walk(children, builder);
  conversion.place = parent;
  builder.addInline(target);
  // A line break at the end of a block shows nothing.
  const blockTransform = (text: string): string => {
    const own = layOut(text.length > 1 && text.endsWith('\n') ? text.slice(0, -1) : text);
    return isQuoted ? quoted(own) : own;
  };
  if (isBlock) builder.closeBlock({ trailingLineBreaks: 1, blockTransform });
};

/** The library's types lack the second parameter, which formatters read as `metadata`. */
const convert: (html: string, metadata: Conversion) => string = compile({
  wordwrap: false,
  // Mail programs put text after the body, and nest whole documents.
  baseElements: { selectors: [] },
  formatters: { element: formatElement },
  selectors: ['*', 'a', 'img', ...blocks].map((selector) => ({ selector, format: 'element' })),
});

/** The start of the HTML, up to an element that is nested too deeply. */
const shallowPart = (html: string): string => {
  let [depth, end] = [0, html.length];
  const parser: Parser = new Parser({
    onopentagname() {
      if (++depth <= maxDepth) return;
      end = parser.startIndex;
      parser.pause();
    },
    onclosetag: () => depth--,
  });
  parser.end(html);
  return html.slice(0, end);
};

/**
 * Quoted lines start with `>`, as in a text mail. Struck-out text is put between `~~`, and an exponent after `^`.
 * `image` returns the name under which an image is attached, if it is.
 */
export const htmlToText = (
  html: string,
  image: Conversion['image'],
): { text: string; isCut: boolean; hasSymbols: boolean } => {
  const read = shallowPart(html);
  const conversion: Conversion = {
    image,
    sheet: styleSheetOf(read),
    hasBlockquotes: /<blockquote/i.test(read),
    hasSymbols: false,
    place: { struck: false, font: '', copies: 0 },
  };
  // Word splits one exponent where its font changes.
  const text = convert(read.replace(/<\/sup><sup>/gi, ''), conversion)
    .replace(/\ufffe(\uffff*)(?=\w)/g, '$1 ')
    .replaceAll(exponentEnd, '')
    .replace(/\uffff( ?)\uffff/g, '$1')
    .replaceAll(strike, '~~');
  return { text, isCut: read.length < html.length, hasSymbols: conversion.hasSymbols };
};

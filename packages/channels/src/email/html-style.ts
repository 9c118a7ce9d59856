/** What the markup of an HTML mail says about an element's text. */
import { isSymbolFont, symbolText } from '@perennial/domain/text/symbol-fonts';

export type Attributes = Partial<Record<string, string>>;

/** Inherited by the element's children. */
export type Look = { struck: boolean; font: string };

/** The declarations of each class. Excel and Word format text through a style sheet. */
export type StyleSheet = ReadonlyMap<string, string>;

export const styleSheetOf = (html: string): StyleSheet =>
  new Map(
    Array.from(html.matchAll(/\.([\w-]{1,40})\s{0,20}\{([^{}]{0,1000})/g), ([, name = '', rule = '']) => [
      name,
      rule,
    ]),
  );

export const lookOf = (
  tag: string,
  { class: classes = '', style = '', face }: Attributes,
  sheet: StyleSheet,
  parent: Look,
): Look => {
  const rules = [style, ...classes.split(' ').map((name) => sheet.get(name) ?? '')].join(';');
  const families = /(?:^|[\s;])font-family\s*:([^;]+)/i.exec(rules)?.[1] ?? face;
  return {
    struck: parent.struck || ['s', 'strike', 'del'].includes(tag) || /line-through/i.test(rules),
    font: families?.split(',')[0]?.replace(/["']/g, '').trim() ?? parent.font,
  };
};

/** A picture that is not known becomes U+FFFD, never the letter with its code. */
export const shownText = (text: string, { font }: Look): string =>
  isSymbolFont(font) ? [...text].map((one) => symbolText(font, one) ?? '\ufffd').join('') : text;

const invisible = new Set(['script', 'style', 'title', 'template', 'svg', 'object', 'iframe', 'xml']);

export const isHidden = (tag: string, { style = '', hidden }: Attributes): boolean =>
  invisible.has(tag) || hidden !== undefined || /display\s*:\s*none/i.test(style);

export const isRaised = (tag: string, { style = '' }: Attributes): boolean =>
  tag === 'sup' || /vertical-align\s*:\s*super/i.test(style);

/** The ids and classes with which mail programs mark the message that is answered, and the line that introduces it. */
const quoteMarks =
  /(?:^|\s)(?:x_)?(?:isReplyContent|ntes-mailmaster-quote|ntes-pcmail-quote|reply139content|gmail_attr|yahoo_quoted|protonmail_quote|zmail_extra|history-quote-wrapper)(?:\s|$)/;

/** A blockquote without a border is only an indent. */
export const isQuote = (
  tag: string,
  { id = '', class: classes = '', type, style = '' }: Attributes,
  hasBlockquotes: boolean,
): boolean =>
  quoteMarks.test(`${id} ${classes}`) ||
  // Gmail puts inline answers into this element too, between the blockquotes.
  (classes.includes('gmail_quote') && !hasBlockquotes) ||
  (tag === 'blockquote' &&
    (type === 'cite' || classes.includes('gmail_quote') || /border-left/i.test(style)));

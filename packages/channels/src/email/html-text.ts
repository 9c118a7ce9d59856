/** Turns an HTML mail into plain text. No markup survives, so nothing in it can run or load later. */
import { Parser } from 'htmlparser2';
import { historyMark } from './quotes.ts';

type Attributes = Record<string, string>;

const invisible = new Set(['script', 'style', 'title', 'template', 'svg', 'object', 'iframe', 'xml']);
const blocks = new Set(
  'address article aside blockquote center dd div dl dt fieldset figure footer form h1 h2 h3 h4 h5 h6 header hr li ol p pre section table tr ul'.split(
    ' ',
  ),
);

/** The ids and classes with which mail programs mark the message that is answered, and the line that introduces it. */
const quoteMarks =
  /(?:^|\s)(?:x_)?(?:isReplyContent|ntes-mailmaster-quote|ntes-pcmail-quote|reply139content|gmail_attr|yahoo_quoted|protonmail_quote|zmail_extra|history-quote-wrapper)(?:\s|$)/;

/** A blockquote without a border is only an indent. */
const isQuote = (
  tag: string,
  { id = '', class: classes = '', type, style = '' }: Attributes,
  hasBlockquotes: boolean,
): boolean =>
  quoteMarks.test(`${id} ${classes}`) ||
  // Gmail puts inline answers into this element too, between the blockquotes.
  (classes.includes('gmail_quote') && !hasBlockquotes) ||
  (tag === 'blockquote' &&
    (type === 'cite' || classes.includes('gmail_quote') || /border-left/i.test(style)));

const isHidden = (tag: string, { style = '', hidden }: Attributes): boolean =>
  invisible.has(tag) || hidden !== undefined || /display\s*:\s*none/i.test(style);

/** The parser slows down with the depth, and no real mail comes near it. */
const maxDepth = 1_000;

type Element = {
  hidden: boolean;
  quotes: number;
  pre: boolean;
  cell: boolean;
  href?: string;
  from?: number;
  items?: number;
};

/**
 * Quoted lines start with `>`, as in a text mail. `image` returns the name under which an image is attached, if it is.
 * Stops soon after `maxLength` characters.
 */
export const htmlToText = (
  html: string,
  image: (src: string) => string | undefined,
  maxLength: number,
): string => {
  const lines: string[] = [];
  const hasBlockquotes = /<blockquote/i.test(html);
  const root: Element = { hidden: false, quotes: 0, pre: false, cell: false };
  const open: Element[] = [];
  const current = (): Element => open.at(-1) ?? root;
  let [line, length, cellEnded] = ['', 0, false];
  const endLine = (evenIfEmpty = false): void => {
    const { quotes } = current();
    if (evenIfEmpty || /[^ ]/.test(line))
      lines.push(`${'>'.repeat(Math.min(quotes, 9))}${quotes ? ' ' : ''}${line}`.trimEnd());
    [line, cellEnded] = ['', false];
  };
  const write = (text: string): void => {
    const added = line === '' || line.endsWith(' ') ? text.replace(/^ /, '') : text;
    if (added === '') return;
    line += cellEnded && added.trim() ? `${line.endsWith(' ') ? '' : ' '}| ${added.trimStart()}` : added;
    cellEnded &&= !added.trim();
    length += added.length;
    if (length > maxLength) parser.pause();
  };
  const writeLines = (text: string): void =>
    text.split('\n').forEach((part, i) => {
      if (i > 0) endLine(true);
      write(part.replaceAll(' ', '\u00a0'));
    });
  /** Word wraps the text of every cell in a paragraph, which must not split the row. */
  const breaksLine = (tag: string, parent: Element): boolean =>
    blocks.has(tag) && !(tag === 'p' && parent.cell);
  const start = (tag: string, attributes: Attributes, parent: Element): void => {
    if (tag === 'br' || (tag === 'p' && parent.cell && line !== '' && !cellEnded)) endLine(true);
    if (/^(x_)?divRplyFwdMsg$/.test(attributes.id ?? '')) writeLines(`${historyMark}\n`);
    if (tag === 'hr') writeLines('________________________________');
    if (tag === 'li') write(parent.items === undefined ? '- ' : `${++parent.items}. `);
    const name = tag === 'img' ? image(attributes.src ?? '') : undefined;
    if (name !== undefined) write(`[${name}]`);
  };
  const parser: Parser = new Parser({
    onopentag(tag, attributes) {
      const parent = current();
      const hidden = parent.hidden || isHidden(tag, attributes);
      const quote = isQuote(tag, attributes, hasBlockquotes);
      if (!hidden && (quote || breaksLine(tag, parent))) endLine();
      open.push({
        hidden,
        cell: tag === 'td' || tag === 'th',
        quotes: parent.quotes + Number(quote),
        pre: parent.pre || tag === 'pre' || /white-space\s*:\s*pre/i.test(attributes.style ?? ''),
        ...(tag === 'a' && /^https?:\/\//i.test(attributes.href ?? '')
          ? { href: attributes.href ?? '', from: line.length }
          : {}),
        ...(tag === 'ol' ? { items: 0 } : {}),
      });
      if (open.length > maxDepth) parser.pause();
      if (!hidden) start(tag, attributes, parent);
    },
    ontext(text) {
      if (current().hidden) return;
      if (current().pre) writeLines(text);
      else write(text.replace(/[ \t\r\n\f]+/g, ' '));
    },
    onclosetag(tag) {
      const { hidden, href, from, quotes } = current();
      // The reader must see where a link leads, which its text may hide.
      const label = href === undefined ? '' : line.slice(from).trim();
      if (
        !hidden &&
        label &&
        href?.replace(/^https?:\/\/|\/$/g, '') !== label.replace(/^https?:\/\/|\/$/g, '')
      )
        write(` (${href})`);
      if (!hidden && (breaksLine(tag, open.at(-2) ?? root) || quotes > (open.at(-2)?.quotes ?? 0))) endLine();
      if (tag === 'td' || tag === 'th') cellEnded = line !== '';
      open.pop();
    },
  });
  parser.end(html);
  endLine();
  return lines.join('\n');
};

/** Hides the quoted lines of a reply that its ticket already contains. Everything else is shown. */
import { knownLines, lineKey } from './known-lines.ts';
import { type Correspondence, headerLines } from './quote-header.ts';
import { fieldIn, quotedLines, simplified } from './quotes.ts';

/** `texts`: the ticket's messages, and the mails that we sent about it. */
export type Conversation = Correspondence & { texts: readonly string[] };

export type Folded = {
  /** The new lines, each inline answer below the line that it answers. */
  text: string;
  /** The new lines alone. */
  added: string;
  quoted?: string;
};

type Line = { text: string; kind: 'new' | 'known' | 'context' | 'header' | 'empty'; isSubject: boolean };

const joined = (lines: readonly string[]): string =>
  lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .replace(/^\n+/, '')
    .trimEnd();

/** A line that is only one of our personal links, as `maskLinks` leaves it. */
const isOwnLink = (line = ''): boolean => /^[\s>]*(?:[<(]?https?:\/\/[!-~]*\.x{20}[!-~]*\s*)+$/.test(line);

const classify = (text: string, conversation: Conversation): Line[] => {
  const lines = text.split('\n');
  const simple = lines.map(simplified);
  const isQuoted = quotedLines(lines, simple);
  const isHeader = headerLines(lines, simple, conversation);
  const keys = lines.map(lineKey);
  const isMarked = (at: number): boolean => lines[at]?.startsWith('>') ?? false;
  const opensQuote = (at: number): boolean => {
    let before = at - 1;
    while (keys[before] === '') before--;
    return isHeader[before] || fieldIn(simple[before]) !== undefined || (isMarked(at) && !isMarked(before));
  };
  const isKnown = knownLines(
    keys.map((key, at) => (isQuoted[at] ? key : '')),
    conversation.texts,
    opensQuote,
  );
  const kindOf = (at: number): Line['kind'] => {
    if (keys[at] === '') return 'empty';
    if (isQuoted[at] && isHeader[at]) return 'header';
    if (isQuoted[at] && isOwnLink(lines[at])) return 'known';
    return isKnown[at] ? 'known' : 'new';
  };
  return lines.map((line, at) => ({
    text: line,
    kind: kindOf(at),
    isSubject: isHeader[at] === true && fieldIn(simple[at])?.name === 'subject',
  }));
};

/**
 * A header is shown unless it introduces a mail that the ticket has. It may belong to a pasted mail or a delivery note,
 * whose text would otherwise read as the sender's own.
 */
const showForeignHeaders = (lines: readonly Line[]): void => {
  let below: Line['kind'] = 'new';
  let hasKnownText = false;
  let isOurs = false;
  for (const line of lines.toReversed()) {
    const { kind, isSubject } = line;
    if (kind === 'header') {
      isOurs ||= isSubject && hasKnownText;
      if (!isOurs) line.kind = 'new';
    } else {
      isOurs = kind === 'known';
      hasKnownText = isOurs || (hasKnownText && below !== 'header');
    }
    below = kind;
  }
};

/** An inline answer makes no sense without its question. */
const markContext = (lines: readonly Line[]): void => {
  const lastKnown = lines.findLastIndex(({ kind }) => kind === 'known');
  let isInline = false;
  for (const [at, line] of lines.entries()) {
    if (line.kind !== 'known' || lines[at + 1]?.kind !== 'new') continue;
    isInline ||= at < lastKnown || /[?？]$/.test(line.text);
    if (isInline && !isOwnLink(line.text)) line.kind = 'context';
  }
};

const printed = ({ kind, text }: Line): string => {
  if (kind === 'empty') return '';
  return kind === 'context' && !text.startsWith('>') ? `> ${text}` : text;
};

/** Nothing is folded if no text would remain. */
export const foldQuotes = (text: string, conversation: Conversation): Folded => {
  const lines = classify(text, conversation);
  const filled = lines.filter(({ kind }) => kind !== 'empty');
  showForeignHeaders(filled);
  markContext(filled);
  const print = (...kinds: Line['kind'][]): string =>
    joined(lines.filter(({ kind }) => kind === 'empty' || kinds.includes(kind)).map(printed));
  const added = print('new');
  const quoted = print('known', 'header');
  return added === '' || quoted === '' ? { text, added } : { text: print('new', 'context'), added, quoted };
};

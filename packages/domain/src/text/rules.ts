/** Users' text is stored as it was entered. Each output makes it inert with one of these functions. */

/** Embeddings, overrides and isolates reorder the text around them, such as a ticket's number or a file's extension. */
const bidiControls = /[\u202a-\u202e\u2066-\u2069]/g;

/** Keeps line breaks (as `\n`) and tabs. Other control characters become a space. */
export const withoutControls = (text: string): string =>
  text
    .toWellFormed()
    .replace(bidiControls, '')
    .replace(/\r\n?|[\u2028\u2029]/g, '\n')
    .replace(/[^\P{Cc}\n\t]+/gu, ' ');

/** One line of at most `max` characters, never cut inside a surrogate pair. */
export const oneLine = (text: string, max = Number.POSITIVE_INFINITY): string => {
  const line = withoutControls(text)
    .replace(/ *[\n\t][\n\t ]*/g, ' ')
    .trim();
  if (line.length <= max) return line;
  const characters = [...line];
  return characters.length <= max ? line : `${characters.slice(0, max - 1).join('')}…`;
};

/** Some Markdown renderers link these even when they are escaped, but none does inside a code span. */
const autolink = /(?:(?:\b[a-z]+:\/\/|www\.|mailto:)[\w./:?=&%#~+@-]*|[\w.+-]+@[\w.-]+)+/;
/** An underscore inside a word (`order_line`) is not markup. */
const markup = /[\\`*[\]<>&|~$]|(?<![a-z\d])_|_(?![a-z\d])|^[#+-]|(?<=^\d+)[.)]/;
/** Temporal UI turns `--`, `...`, `(c)` and `1/2` into typographic signs. It also curls quotes, which no escape prevents. */
const typography = /-(?=-)|\.(?=\.\.)|\((?=(?:c|r|tm)\))|(?<=(?<![\d/])\d+)\/(?=\d+(?![\d/]))/;
const markdownSyntax = new RegExp(`(${autolink.source})|${markup.source}|${typography.source}`, 'gi');

const escapeMarkdown = (found: string, link?: string): string => {
  if (link) return `\`${link}\``;
  return found === '/' ? '&#47;' : `\\${found}`;
};

/** One line of Markdown that renders as `text` itself, also in a table cell. `max` counts characters before escaping. */
export const markdownText = (text: string, max = 200): string =>
  oneLine(text, max).replace(markdownSyntax, escapeMarkdown);

/** The label of an activity or a timer. Temporal UI's timeline shows it as plain text. */
export const timelineLabel = (...parts: readonly string[]): string =>
  oneLine(parts.filter(Boolean).join(' · '), 120);

/** A workflow's summary. Temporal UI renders it as Markdown. */
export const summaryLine = (...parts: readonly string[]): string => markdownText(timelineLabel(...parts));

/** At most `max` UTF-16 units, ending with an ellipsis where text was cut. Never splits a surrogate pair. */
export const shorten = (text: string, max: number): string =>
  text.length <= max ? text : `${text.slice(0, max - 1).replace(/[\ud800-\udbff]$/, '')}…`;

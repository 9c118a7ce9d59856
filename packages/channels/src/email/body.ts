/** The text of a mail and its files. */

import { inboundLimits } from '@perennial/domain/desk/inbound/rules';
import { oneLine, shorten, withoutControls } from '@perennial/domain/text/rules';
import { isReaction } from './automatic.ts';
import { decodeHeader, first, idsIn, topHeaders } from './headers.ts';
import { htmlToText } from './html-text.ts';
import { contentOf, fileNameOf, isText, leavesOf, type Part, textOf } from './mime.ts';
import { quotedLines } from './quotes.ts';

/** `content` decodes it on each call, so that only one file is in memory at a time. */
export type MailFile = { name: string; inline: boolean; content: () => Uint8Array };

/** Characters, with room for our notes. The original has the rest. */
const maxText = inboundLimits.mailCharacters - 10_000;
const maxMarkup = 3_000_000;
const maxEmbedded = 50;

const dataUrl = /(?<=src=["'])data:image\/(png|jpeg|gif|webp|bmp);base64,([^"'<>]+)/gi;

const extensions: Record<string, string> = {
  'application/ms-tnef': 'dat',
  'application/pdf': 'pdf',
  'image/jpeg': 'jpg',
  'text/calendar': 'ics',
  'text/html': 'html',
  'text/plain': 'txt',
};

const isSignature = ({ type }: Part): boolean => /^application\/(x-)?(pkcs7|pgp)-signature$/.test(type);

/** A shortened name keeps its extension. */
const tidyName = (name: string): string => {
  const [, stem = name, extension = ''] = /^(.*)(\.\w{1,10})$/s.exec(name) ?? [];
  return `${oneLine(stem, 90)}${extension}`;
};

const nameOf = (part: Part, index: number, charset?: string): string => {
  const given = tidyName(fileNameOf(part, charset));
  if (given) return given;
  if (/^message\/(rfc822|global)$/.test(part.type)) {
    const subject = decodeHeader(first(topHeaders(contentOf(part)).headers, 'subject'), charset);
    return `${oneLine(subject, 90).replace(/[/\\:*?"<>|]/g, '_') || 'message'}.eml`;
  }
  const image = /^image\/(\w+)/.exec(part.type)?.[1];
  return `${image ? 'image' : 'attachment'}-${index + 1}.${extensions[part.type] ?? image ?? 'bin'}`;
};

/** The text parts in reading order, with one of each set of alternatives. */
const textParts = (part: Part, preferred: string): Part[] => {
  if (part.children.length === 0) return isText(part) ? [part] : [];
  const all = part.children.map((child) => textParts(child, preferred));
  if (part.type !== 'multipart/alternative') return all.flat();
  return (
    all.find((parts) => parts.some(({ type }) => type === preferred)) ??
    all.find((parts) => parts.length > 0) ??
    []
  );
};

const tidy = (text: string): string =>
  withoutControls(shorten(text, maxText))
    .replaceAll('\u00a0', ' ')
    .replace(/[\u200b\ufeff]/g, '')
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .replace(/^\n+/, '')
    .trimEnd();

/** QQ Mail leaves these entities in its text part. */
const withoutEntities = (text: string): string =>
  /&nbsp;/.test(text)
    ? text.replaceAll('&nbsp;', ' ').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&')
    : text;

const looksLikeHtml = (text: string): boolean => /^\s*<(!doctype html|html)[\s>]/i.test(text);

/** A mail program's own text part drops what this markup says. */
const meaningfulMarkup = /<(?:s|strike|del|sup|table)[\s>]|line-through|vertical-align\s*:\s*super/i;

const withoutSpaces = (text: string): string => text.replace(/[\s>]+/g, '');

/** `isCut`: the mail has more text than is read. */
type Text = { text: string; isCut: boolean };

/** The sender saw the HTML. The text part may be a stub, lack some of its words, or not show where the quote starts. */
const saysMore = (html: string, plain: string): boolean => {
  const hasQuote = (text: string): boolean => quotedLines(text.split('\n', 500)).includes(true);
  return (
    withoutSpaces(html).length > withoutSpaces(plain).length ||
    (/html/i.test(plain) && !/html/i.test(html)) ||
    (hasQuote(html) && !hasQuote(plain))
  );
};

export const readBody = (root: Part, charset?: string): Text & { files: MailFile[] } => {
  const parts = leavesOf(root).filter((part) => !isText(part) && !isSignature(part) && !isReaction(part));
  const files: (MailFile & { id?: string | undefined })[] = parts.map((part, i) => {
    const [id] = idsIn(first(part.headers, 'content-id'));
    const inline = id !== undefined && part.type.startsWith('image/');
    return { id, name: nameOf(part, i, charset), inline, content: () => contentOf(part) };
  });
  const image = (src: string): string | undefined =>
    files.find(({ id }) => id === src.replace(/^cid:/i, ''))?.name;
  const embedded = new Map<string, string>();
  /** Makes a file of an image that is embedded in the HTML, and returns its `cid:` URL. */
  const extract = (_: string, kind: string, data: string): string => {
    const id = embedded.get(data) ?? `image-${files.length + 1}.${kind.toLowerCase()}`;
    if (!embedded.has(data) && embedded.size < maxEmbedded) {
      embedded.set(data, id);
      files.push({ id, name: id, inline: true, content: () => Buffer.from(data, 'base64') });
    }
    return `cid:${id}`;
  };
  let hasMeaningfulMarkup = false;
  const render = (chosen: Part[]): Text => {
    let room = maxMarkup;
    let isCut = false;
    const texts = chosen.map((part) => {
      const text = textOf(part);
      if (part.type !== 'text/html' && !looksLikeHtml(text)) return withoutEntities(text);
      const whole = text.replace(dataUrl, extract);
      const markup = whole.slice(0, room);
      room -= markup.length;
      const converted = htmlToText(markup, image);
      hasMeaningfulMarkup ||= converted.hasSymbols || meaningfulMarkup.test(markup);
      isCut ||= converted.isCut || markup.length < whole.length;
      return converted.text;
    });
    // `winmail.dat` repeats the text part.
    const distinct =
      texts.length > 1 ? [...new Map(texts.map((text) => [withoutSpaces(text), text])).values()] : texts;
    const joined = distinct.join('\n\n');
    return { text: tidy(joined), isCut: isCut || joined.length > maxText };
  };
  const [plainParts, htmlParts] = [textParts(root, 'text/plain'), textParts(root, 'text/html')];
  const plain = render(plainParts);
  if (htmlParts.every((part) => plainParts.includes(part))) return { ...plain, files };
  const html = render(htmlParts);
  const isBetter = html.text !== '' && (hasMeaningfulMarkup || saysMore(html.text, plain.text));
  return { ...(isBetter ? html : plain), files };
};

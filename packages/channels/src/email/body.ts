/** The text of a mail and its files. */
import { oneLine, shorten, withoutControls } from '@perennial/domain/text/rules';
import { decodeHeader, first, idsIn } from './headers.ts';
import { htmlToText } from './html-text.ts';
import { contentOf, fileNameOf, leavesOf, type Part, splitHeaders, textOf } from './mime.ts';
import { type Folded, foldQuotes } from './quotes.ts';

/** `content` decodes it on each call, so that only one file is in memory at a time. */
export type MailFile = { name: string; inline: boolean; content: () => Uint8Array };

/** Characters. The original has the rest. */
const maxText = 100_000;

const extensions: Record<string, string> = {
  'application/ms-tnef': 'dat',
  'application/pdf': 'pdf',
  'image/jpeg': 'jpg',
  'text/calendar': 'ics',
  'text/html': 'html',
  'text/plain': 'txt',
};

const isText = (part: Part): boolean =>
  /^text\/(plain|html)$/.test(part.type) &&
  !/^\s*attachment/i.test(first(part.headers, 'content-disposition')) &&
  fileNameOf(part) === '';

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
    const subject = decodeHeader(first(splitHeaders(contentOf(part)).headers, 'subject'), charset);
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

export const readBody = (root: Part, fold: boolean, charset?: string): Folded & { files: MailFile[] } => {
  const parts = leavesOf(root).filter((part) => !isText(part) && !isSignature(part));
  const files: (MailFile & { id?: string | undefined })[] = parts.map((part, i) => {
    const [id] = idsIn(first(part.headers, 'content-id'));
    const inline = id !== undefined && part.type.startsWith('image/');
    return { id, name: nameOf(part, i, charset), inline, content: () => contentOf(part) };
  });
  const image = (src: string): string | undefined => {
    const [prefix, kind] = /^data:image\/(png|jpeg|gif|webp|bmp);base64,/i.exec(src) ?? [];
    const id = src.replace(/^cid:/i, '');
    const known = files.find((file) => file.id === id);
    if (known || !prefix || files.length >= 100) return known?.name;
    const name = `image-${files.length + 1}.${kind}`;
    files.push({ id, name, inline: true, content: () => Buffer.from(src.slice(prefix.length), 'base64') });
    return name;
  };
  const render = (chosen: Part[]): Folded => {
    const texts = chosen.map((part) => {
      const text = textOf(part);
      return part.type === 'text/html' || looksLikeHtml(text)
        ? htmlToText(text, image, maxText)
        : withoutEntities(text);
    });
    const text = tidy(texts.join('\n\n'));
    return fold ? foldQuotes(text) : { text };
  };
  const [plainParts, htmlParts] = [textParts(root, 'text/plain'), textParts(root, 'text/html')];
  const plain = render(plainParts);
  if (htmlParts.every((part) => plainParts.includes(part))) return { ...plain, files };
  const html = render(htmlParts);
  // The text part may be a stub that points to the HTML, or lack the marks that show where the quote starts.
  const pointsToHtml = /html/i.test(plain.text) && !/html/i.test(html.text) && html.text !== '';
  const isStub = pointsToHtml || plain.text.length * 4 < html.text.length;
  const better = plain.quoted === undefined && (html.quoted !== undefined || isStub);
  return { ...(better ? html : plain), files };
};

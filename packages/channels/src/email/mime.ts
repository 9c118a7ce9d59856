/**
 * The MIME parts of a message, as `mailsplit` finds them. Unlike a whole parser it leaves each part's bytes undecoded:
 * a wrong charset label can be repaired only from those, and only one file is in memory at a time.
 */
import { decodeLabelled } from '@perennial/tabular/decode';
import mailsplit, { type MimeNode, type SplitterChunk } from '@zone-eu/mailsplit';
import { decode as fromBase64 } from 'libbase64';
import libmime from 'libmime';
import { decode as fromQuotedPrintable } from 'libqp';
import { first, type Headers, headersOf, maxHeaderBytes, parameterOf } from './headers.ts';

export type Part = {
  headers: Headers;
  /** In lower case, without parameters. */
  type: string;
  /** Still in its transfer encoding. */
  chunks: Buffer[];
  /** Empty unless it is a multipart. An attached message is not split. */
  children: Part[];
};

const limits = {
  depth: 20,
  parts: 1_000,
  // More than the longest text that is kept, in any encoding.
  textBytes: 10 * 1024 * 1024,
};

export class UnreadableMail extends Error {}

/** Without what editors put before the first header, and with line feeds if it has only carriage returns. */
export const messageBytes = (raw: Uint8Array): Buffer => {
  const bytes = Buffer.from(raw.buffer, raw.byteOffset, raw.byteLength);
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return Buffer.from(decodeLabelled(bytes));
  if (!bytes.includes('\n') && bytes.includes('\r'))
    return Buffer.from(bytes.toString('latin1').replaceAll('\r', '\n'), 'latin1');
  const [lead = ''] =
    /^(?:\xef\xbb\xbf)?\s*(?:From [^:\s].*\r?\n)?/.exec(bytes.toString('latin1', 0, 1_024)) ?? [];
  return bytes.subarray(lead.length);
};

const partOf = ({ headers, contentType }: MimeNode): Part => ({
  headers: headers ? headersOf(headers) : new Map(),
  // Until it proves to have parts, a multipart is text.
  type: /^(?!multipart\/)[\w.+-]+\/[\w.+-]+/.exec(contentType || '')?.[0] ?? 'text/plain',
  chunks: [],
  children: [],
});

const depthOf = ({ parentNode }: MimeNode): number => (parentNode ? depthOf(parentNode) + 1 : 0);

/** @throws UnreadableMail if it has too many parts or headers, or they are nested too deeply. */
export const parseMime = async (message: Buffer): Promise<Part> => {
  const splitter = new mailsplit.Splitter({
    ignoreEmbedded: true,
    maxHeadSize: maxHeaderBytes,
    maxChildNodes: limits.parts,
  });
  const parts = new Map<MimeNode, Part>();
  const add = (node: MimeNode): void => {
    if (depthOf(node) > limits.depth) throw new UnreadableMail('the MIME parts are nested too deeply');
    const part = partOf(node);
    parts.set(node, part);
    const parent = node.parentNode && parts.get(node.parentNode);
    if (!node.parentNode || !parent) return;
    parent.type = node.parentNode.contentType || 'multipart/mixed';
    parent.children.push(part);
  };
  const found: AsyncIterable<SplitterChunk> = splitter.end(message);
  try {
    for await (const chunk of found)
      if (chunk.type === 'node') add(chunk);
      else parts.get(chunk.node)?.chunks.push(chunk.value);
  } catch (cause) {
    throw Object(cause).code === 'EMAXLEN'
      ? new UnreadableMail('too many parts or headers', { cause })
      : cause;
  }
  const [root] = parts.values();
  if (!root) throw new UnreadableMail('the mail is empty');
  return root;
};

/** Some programs label plain text as base64. */
const isMostlyBase64 = (body: Buffer): boolean => {
  const sample = body
    .toString('latin1', 0, 200)
    .replace(/\s*\n\s*/g, '')
    .trim();
  return sample.replace(/[\w+/=-]/g, '').length * 10 <= sample.length;
};

export const contentOf = ({ headers, type, chunks }: Part, maxBytes?: number): Buffer => {
  const body = (chunks.length === 1 && chunks[0] ? chunks[0] : Buffer.concat(chunks)).subarray(0, maxBytes);
  const encoding = first(headers, 'content-transfer-encoding');
  if (/quoted-printable/i.test(encoding)) return fromQuotedPrintable(body);
  const isBase64 = /base64/i.test(encoding) && (!type.startsWith('text/') || isMostlyBase64(body));
  return isBase64 ? fromBase64(body.toString('latin1')) : body;
};

export const typeParameter = ({ headers }: Part, name: string): string =>
  parameterOf(first(headers, 'content-type'), name).split(/\s/)[0] ?? '';

export const textOf = (part: Part): string => {
  // HTML may be long because it embeds images.
  const bytes = contentOf(part, part.type === 'text/html' ? undefined : limits.textBytes);
  const inHtml = () =>
    /<meta[^<>]{1,200}charset=["']?([\w-]+)/i.exec(bytes.toString('latin1', 0, 2_048))?.[1];
  const text = decodeLabelled(bytes, typeParameter(part, 'charset') || inHtml()).replace(/\r{1,2}\n?/g, '\n');
  const flowed = part.type === 'text/plain' && /flowed/i.test(typeParameter(part, 'format'));
  return flowed ? libmime.decodeFlowed(text, /yes/i.test(typeParameter(part, 'delsp'))) : text;
};

/** Without the folders that some programs include. Empty if the part has no name. */
export const fileNameOf = ({ headers }: Part, bodyCharset?: string): string => {
  const name =
    parameterOf(first(headers, 'content-disposition'), 'filename', bodyCharset) ||
    parameterOf(first(headers, 'content-type'), 'name', bodyCharset);
  return name.split(/[/\\]/).at(-1)?.trim() ?? '';
};

export const leavesOf = (part: Part): Part[] =>
  part.children.length > 0 ? part.children.flatMap(leavesOf) : [part];

/** Whether it is text of the mail itself, and not an attached file. */
export const isText = (part: Part): boolean =>
  /^text\/(plain|html)$/.test(part.type) &&
  !/^\s*attachment/i.test(first(part.headers, 'content-disposition')) &&
  fileNameOf(part) === '';

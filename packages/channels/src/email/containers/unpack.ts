/** Replaces the containers among a mail's parts by their content. */
import { decodeHeader, first } from '../headers.ts';
import { contentOf, fileNameOf, isText, type Part, parseMime, typeParameter } from '../mime.ts';
import { ClosedContainer, type Packed } from './port.ts';
import { signedContent } from './smime.ts';
import { readTnef } from './tnef.ts';
import { splitUuencoded } from './uuencode.ts';

/** A container that stays an attachment. */
export type Unopened = { name: string; reason: ClosedContainer['reason'] | 'nested' };

const maxDepth = 3;
const maxParts = 1_000;

const partOf = ({ name, type, contentId, bytes }: Packed): Part => {
  const contentType = type || 'application/octet-stream';
  const headers = new Map([['content-type', [contentType]]]);
  if (name)
    headers.set('content-disposition', [
      `attachment; filename*=utf-8''${encodeURIComponent(name.toWellFormed())}`,
    ]);
  if (contentId) headers.set('content-id', [contentId]);
  return { headers, type: contentType.replace(/;.*/s, '').toLowerCase(), chunks: [bytes], children: [] };
};

const openSigned = async (part: Part): Promise<Part[]> => {
  const bytes = signedContent(contentOf(part));
  // A signed document, such as `order.pdf.p7m`, holds no MIME entity.
  if (!/^content-type:/im.test(bytes.toString('latin1', 0, 8_192))) throw new ClosedContainer();
  return [await parseMime(bytes)];
};

const openTnef = async (part: Part): Promise<Part[]> => readTnef(contentOf(part)).map(partOf);

const openerOf = (part: Part): ((container: Part) => Promise<Part[]>) | undefined => {
  const name = fileNameOf(part).toLowerCase();
  if (/^application\/(x-)?pkcs7-mime$/.test(part.type) || name === 'smime.p7m') return openSigned;
  return /^application\/(vnd\.)?ms-tnef$/.test(part.type) || name === 'winmail.dat' ? openTnef : undefined;
};

const withChildren = (part: Part, children: Part[]): Part => ({ ...part, type: 'multipart/mixed', children });

const withUuencodedFiles = (part: Part): Part => {
  const isEncoded = /uue/i.test(first(part.headers, 'content-transfer-encoding'));
  if (!isEncoded && !(part.type === 'text/plain' && isText(part))) return part;
  const { rest, files } = splitUuencoded(contentOf(part));
  if (files.length === 0) return part;
  const charset = typeParameter(part, 'charset');
  const text = {
    type: isEncoded ? 'text/plain' : first(part.headers, 'content-type') || part.type,
    bytes: rest,
  };
  const named = files.map(({ name = '', bytes }) => ({ name: decodeHeader(name, charset), bytes }));
  return withChildren(part, [text, ...named].map(partOf));
};

export const unpack = async (root: Part): Promise<{ root: Part; unopened: Unopened[] }> => {
  const unopened: Unopened[] = [];
  let parts = 0;
  const visit = async (given: Part, depth: number): Promise<Part> => {
    const part = parts < maxParts && depth < maxDepth ? withUuencodedFiles(given) : given;
    if (part.children.length > 0) {
      const below = part === given ? depth : depth + 1;
      parts += part.children.length;
      const children: Part[] = [];
      for (const child of part.children) children.push(await visit(child, below));
      return { ...part, children };
    }
    const open = openerOf(part);
    if (!open) return part;
    const keep = (reason: Unopened['reason']): Part => {
      unopened.push({ name: fileNameOf(part) || part.type, reason });
      return part;
    };
    if (depth >= maxDepth || parts >= maxParts) return keep('nested');
    try {
      return await visit(withChildren(part, await open(part)), depth + 1);
    } catch (error) {
      // The parsers throw errors of their own on malformed input.
      return keep(error instanceof ClosedContainer ? error.reason : 'damaged');
    }
  };
  return { root: await visit(root, 0), unopened };
};

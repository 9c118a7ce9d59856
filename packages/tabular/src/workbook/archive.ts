/** The XML parts of an .xlsx file, inflated and parsed as streams. */

import { type Message, msg } from '@perennial/messages/message';
import { Parser } from 'htmlparser2';
import yauzl from 'yauzl';
import { TableError } from '../error.ts';

export type ArchiveLimits = {
  /** Of all parts together, inflated. A sheet's empty cells and rows count a fifth. */
  totalBytes: number;
  /** Inflated size to packed size, for a part larger than `ratioFromBytes`. */
  ratio: number;
  ratioFromBytes: number;
  entries: number;
};

export const uploadLimits: ArchiveLimits = {
  totalBytes: 100_000_000,
  ratio: 200,
  ratioFromBytes: 10_000_000,
  entries: 1_000,
};

/** Element names come without their namespace prefix, which only some programs write. */
export type XmlHandler = {
  open?: (name: string, attributes: Readonly<Record<string, string>>) => void;
  text?: (text: string) => void;
  close?: (name: string) => void;
};

export type Archive = {
  has: (part: string) => boolean;
  /** Yields after each chunk, so that the caller can take what `handler` has collected, or stop. */
  stream: (part: string, handler: XmlHandler) => AsyncGenerator<void>;
  /** A missing part counts as empty. */
  read: (part: string, handler: XmlHandler) => Promise<void>;
};

export const unreadable = (message: Message): TableError => new TableError('xlsx', message);

const damaged = (cause: unknown): TableError =>
  cause instanceof TableError
    ? cause
    : unreadable(msg('table.damaged', { detail: cause instanceof Error ? cause.message : String(cause) }));

const tooLarge = ({ totalBytes }: ArchiveLimits): TableError =>
  unreadable(msg('table.unpacksTooLarge', { megabytes: Math.round(totalBytes / 1_000_000) }));

const isSheet = (part: string): boolean => /worksheets\/[^/]+$/i.test(part);

/** Formatting a column down to the last row writes a million of these. The next one names its own place. */
const withoutEmptyCells = (xml: string): string =>
  xml
    .replaceAll(/<c r="\w+" s="\d+" ?(?:\/>|><\/c>)(?=<c r=|<\/row>)/g, '')
    .replaceAll(/<row r="[^<>]{1,300}(?:\/>|><\/row>)(?=<row r=)/g, '');

/** The declared sizes can be trusted: yauzl fails a stream that inflates to any other size. */
const listEntries = async (zip: yauzl.ZipFile, limits: ArchiveLimits): Promise<Map<string, yauzl.Entry>> => {
  if (zip.entryCount > limits.entries)
    throw unreadable(msg('table.tooManyEntries', { count: zip.entryCount, limit: limits.entries }));
  const entries = new Map<string, yauzl.Entry>();
  let total = 0;
  for await (const entry of zip.eachEntry()) {
    const { fileName, uncompressedSize, compressedSize } = entry;
    if (entry.isEncrypted()) throw unreadable(msg('table.password'));
    total += isSheet(fileName) ? uncompressedSize / 5 : uncompressedSize;
    if (total > limits.totalBytes) throw tooLarge(limits);
    if (uncompressedSize > limits.ratioFromBytes && uncompressedSize > limits.ratio * compressedSize)
      throw unreadable(msg('table.packedTooTightly', { fileName, ratio: limits.ratio }));
    entries.set(fileName.toLowerCase(), entry);
  }
  return entries;
};

const localName = (name: string): string => name.slice(name.indexOf(':') + 1);

/** @throws TableError `xlsx`, also from the returned functions. */
export const openArchive = async (bytes: Uint8Array, limits: ArchiveLimits): Promise<Archive> => {
  const fail = (error: unknown): never => {
    throw damaged(error);
  };
  const zip = await yauzl
    .fromBufferPromise(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
    .catch(fail);
  const entries = await listEntries(zip, limits).catch(fail);
  /** The most that has been parsed of each part. */
  const parsed = new Map<string, number>();
  async function* stream(part: string, { open, text, close }: XmlHandler): AsyncGenerator<void> {
    const entry = entries.get(part.toLowerCase());
    if (entry === undefined) return;
    let depth = 0;
    const parser = new Parser(
      {
        onopentag: (name, attributes) => {
          depth += 1;
          // No workbook nests this deep, and the parser's cost grows with the square of the depth.
          if (depth > 100) throw new Error(`${part} is nested too deeply`);
          open?.(localName(name), attributes);
        },
        ontext: (piece) => text?.(piece),
        onclosetag: (name) => {
          depth -= 1;
          close?.(localName(name));
        },
      },
      { xmlMode: true, decodeEntities: true },
    );
    try {
      const decoder = new TextDecoder('utf-8', { fatal: true });
      let length = 0;
      for await (const chunk of await zip.openReadStreamPromise(entry)) {
        const xml = withoutEmptyCells(decoder.decode(chunk, { stream: true }));
        length += xml.length;
        parsed.set(part, Math.max(length, parsed.get(part) ?? 0));
        if ([...parsed.values()].reduce((sum, one) => sum + one) > limits.totalBytes) throw tooLarge(limits);
        parser.write(xml);
        yield;
      }
      if (depth !== 0) throw new Error(`${part} is cut off`);
    } catch (error) {
      fail(error);
    }
  }
  return {
    has: (part) => entries.has(part.toLowerCase()),
    stream,
    read: async (part, handler) => {
      for await (const _ of stream(part, handler));
    },
  };
};

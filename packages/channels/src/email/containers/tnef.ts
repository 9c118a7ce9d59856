/** Outlook's `winmail.dat` ([MS-OXTNEF]). */

import { decompressRTF } from '@kenjiuno/decompressrtf';
import { decodeLabelled } from '@perennial/tabular/decode';
import { deEncapsulateSync } from 'rtf-stream-parser';
import { ClosedContainer, type Packed } from './port.ts';

const signature = 0x223e9f78;
const attribute = {
  body: 0x800c,
  fileData: 0x800f,
  fileTitle: 0x8010,
  fileStart: 0x9002,
  messageProperties: 0x9003,
  fileProperties: 0x9005,
  codePage: 0x9007,
};
const property = {
  body: 0x1000,
  rtf: 0x1009,
  html: 0x1013,
  data: 0x3701,
  longName: 0x3707,
  mediaType: 0x370e,
  contentId: 0x3712,
};
const valueType = { object: 0x0d, string: 0x1e, unicode: 0x1f, binary: 0x102 };
const multiValued = 0x1000;
const guidType = 0x48;
const guidBytes = 16;
const eightByteTypes = [0x05, 0x06, 0x07, 0x14, 0x40];
const firstNamedProperty = 0x8000;

const maxFiles = 200;
/** The library holds each byte as a number, and the text expands up to eightfold. */
const maxRtfBytes = 512 * 1024;

const readerOf = (bytes: Buffer) => {
  let at = 0;
  const take = (length: number): Buffer => {
    if (length > bytes.length - at) throw new ClosedContainer();
    at += length;
    return bytes.subarray(at - length, at);
  };
  const uint = (length: number): number => take(length).readUIntLE(0, length);
  /** A value with its length in front, padded to four bytes. */
  const sized = (): Buffer => {
    const value = take(uint(4));
    take(-value.length & 3);
    return value;
  };
  return { take, uint, sized, left: () => bytes.length - at };
};

type Value = { type: number; bytes: Buffer };

/** Returns the strings and binary values; the others are skipped. */
const readProperties = (bytes: Buffer | undefined): Map<number, Value> => {
  const values = new Map<number, Value>();
  if (!bytes) return values;
  const { take, uint, sized } = readerOf(bytes);
  for (let left = uint(4); left > 0; left--) {
    const flaggedType = uint(2);
    const id = uint(2);
    const type = flaggedType & ~multiValued;
    if (id >= firstNamedProperty) {
      take(guidBytes);
      if (uint(4) === 0) take(4);
      else sized();
    }
    const isSized = Object.values(valueType).includes(type);
    const count = isSized || flaggedType & multiValued ? uint(4) : 1;
    if (isSized) for (let i = 0; i < count; i++) values.set(id, { type, bytes: sized() });
    else if (type === guidType) take(count * guidBytes);
    else take(count * (eightByteTypes.includes(type) ? 8 : 4));
  }
  return values;
};

type Attributes = Map<number, Buffer>;

const readAttributes = (bytes: Buffer): { message: Attributes; files: Attributes[] } => {
  const { take, uint, left } = readerOf(bytes);
  if (uint(4) !== signature) throw new ClosedContainer();
  take(2);
  const message: Attributes = new Map();
  const files: Attributes[] = [];
  // Some writers end with a line break.
  while (left() > 2) {
    const isOfFile = uint(1) === 2;
    const id = uint(4) & 0xffff;
    const data = take(uint(4));
    const checksum = uint(2);
    // Old writers get the checksums of other attributes wrong.
    if (id === attribute.fileData && data.reduce((sum, byte) => (sum + byte) & 0xffff, 0) !== checksum)
      throw new ClosedContainer();
    if (id === attribute.fileStart) files.push(new Map());
    const owner = isOfFile ? files.at(-1) : message;
    if (!owner || files.length > maxFiles) throw new ClosedContainer();
    owner.set(id, data);
  }
  return { message, files };
};

const asText = (subtype: 'plain' | 'html', text: string): Packed => ({
  type: `text/${subtype}; charset=utf-8`,
  bytes: Buffer.from(text),
});

/** Rich text that Outlook made from HTML or plain text is converted back. Any other becomes a file. */
const readRtf = (packed: Buffer): Packed => {
  // The library trusts the stated length.
  if (packed.readUInt32LE(0) > packed.length) throw new ClosedContainer();
  const bytes = Buffer.from(decompressRTF([...packed]));
  if (!/\\from(html1|text)/.test(bytes.toString('latin1', 0, 200))) return { name: 'message.rtf', bytes };
  const warnings: string[] = [];
  const { mode, text } = deEncapsulateSync(bytes, {
    decode: decodeLabelled,
    warn: (warning: string) => warnings.push(warning),
  });
  return warnings.length > 0
    ? { name: 'message.rtf', bytes }
    : asText(mode === 'html' ? 'html' : 'plain', text.toString());
};

/** Returns the text, if it has one, and the files. @throws if it is damaged. */
export const readTnef = (bytes: Buffer): Packed[] => {
  const { message, files } = readAttributes(bytes);
  const charset = `windows-${message.get(attribute.codePage)?.readUInt32LE(0)}`;
  const textOf = (value: Value | undefined, legacy?: Buffer): string => {
    const raw = value?.bytes ?? legacy ?? Buffer.alloc(0);
    return decodeLabelled(raw, value?.type === valueType.unicode ? 'utf-16le' : charset).replaceAll('\0', '');
  };
  const bodyOf = (values: Map<number, Value>): Packed[] => {
    if (values.has(property.html)) return [asText('html', textOf(values.get(property.html)))];
    const plain = asText('plain', textOf(values.get(property.body), message.get(attribute.body)));
    const rtf = values.get(property.rtf);
    if (!rtf) return [plain];
    // The files must not be lost to a text with large pictures.
    return [
      plain,
      rtf.bytes.length > maxRtfBytes
        ? { name: 'message.dat', bytes: Buffer.from(bytes) }
        : readRtf(rtf.bytes),
    ];
  };
  const fileOf = (attributes: Attributes, index: number): Packed => {
    const values = readProperties(attributes.get(attribute.fileProperties));
    const stored = values.get(property.data);
    const content =
      stored?.bytes.subarray(stored.type === valueType.object ? guidBytes : 0) ??
      attributes.get(attribute.fileData);
    if (!content) throw new ClosedContainer();
    const isMessage = content.length > 4 && content.readUInt32LE(0) === signature;
    return {
      name:
        textOf(values.get(property.longName), attributes.get(attribute.fileTitle)) ||
        `attachment-${index + 1}`,
      type: isMessage ? 'application/ms-tnef' : textOf(values.get(property.mediaType)),
      contentId: textOf(values.get(property.contentId)),
      bytes: content,
    };
  };
  return [...bodyOf(readProperties(message.get(attribute.messageProperties))), ...files.map(fileOf)];
};

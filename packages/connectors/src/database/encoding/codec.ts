/** Reads and writes the columns whose encoding only the plan knows. */
import type { ColumnEncoding, Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { decoderOf, type StrictDecoder } from '../text-decoder.ts';
import { encoderOf, newTextEncoder, Unwritable } from '../text-encoder.ts';
import { type Detected, detectEncodings } from './detect.ts';

const decoders = new Map<Encoding, StrictDecoder>();
const cachedDecoder = (encoding: Encoding): StrictDecoder => {
  const decoder = decoders.get(encoding) ?? decoderOf(encoding);
  decoders.set(encoding, decoder);
  return decoder;
};

export const familyOf = (encoding: Encoding): Detected => (encoding === 'gb18030' ? 'gbk' : encoding);

/** The listed encoding in which a value is read. The list's order decides only if both are as likely. */
export const chooseEncoding = (
  listed: readonly Encoding[],
  detected: readonly Detected[],
): Encoding | undefined =>
  listed.find((one) => one !== 'utf-8' && familyOf(one) === detected[0]) ??
  listed.find((one) => detected.includes(familyOf(one)));

export const columnDecoder = (encoding: ColumnEncoding): StrictDecoder => {
  if (typeof encoding === 'string') return cachedDecoder(encoding);
  return {
    decode: (bytes) => {
      const detected = detectEncodings(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
      const chosen =
        detected.length === 0 && encoding.length === 1 ? encoding[0] : chooseEncoding(encoding, detected);
      if (chosen === undefined) throw new RangeError(`the value is not in ${encoding.join(' or ')}`);
      return cachedDecoder(chosen).decode(bytes);
    },
  };
};

/** Of a list, uses the first encoding that has all the characters. @throws Unwritable */
export const encodeColumn = (text: string, encoding: ColumnEncoding, encoder = encoderOf): Uint8Array => {
  if (isAscii(text)) return Buffer.from(text);
  const [first = 'utf-8', ...others] = [encoding].flat();
  try {
    return encoder(first)(text);
  } catch (error) {
    if (!(error instanceof Unwritable) || others.length === 0) throw error;
    return encodeColumn(text, others, encoder);
  }
};

export const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

const toLatin1 = encoderOf('latin1');

/** The bytes of text that was decoded as Windows-1252 or ISO 8859-1. @throws Unwritable for any other text */
export const latin1Bytes = (text: string): Buffer =>
  Buffer.from(
    text.replaceAll(/[\u0100-\uffff]/g, (character) => String.fromCharCode(...toLatin1(character))),
    'latin1',
  );

/** Decodes again a field that was read as latin1. */
export const recode = (field: Field, encoding: ColumnEncoding): Field => {
  if (typeof field !== 'string' || encoding === 'latin1' || isAscii(field)) return field;
  const bytes = latin1Bytes(field);
  try {
    return columnDecoder(encoding).decode(bytes);
  } catch {
    return { bytes, undecodable: true };
  }
};

/** Repairs a default, literal or comment that a client stored through latin1. Any other text is returned as it is. */
export const repaired = (text: string, encoding: ColumnEncoding | undefined): string => {
  if (encoding === undefined) return text;
  try {
    const field = recode(text, encoding);
    return typeof field === 'string' ? field : text;
  } catch (error) {
    if (error instanceof Unwritable) return text;
    throw error;
  }
};

export const fitsEncoding = (
  text: string,
  encoding: ColumnEncoding,
  maxBytes = Number.POSITIVE_INFINITY,
): boolean => {
  try {
    return encodeColumn(text, encoding, newTextEncoder).length <= maxBytes;
  } catch (error) {
    if (error instanceof Unwritable) return false;
    throw error;
  }
};

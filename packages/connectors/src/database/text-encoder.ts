/** Encodes text in the old system's encoding; the inverse of `text-decoder.ts`. */
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { toGbk } from './gbk.ts';

/** The encoding has no form for a character; the message names it. */
export class Unwritable extends Error {
  constructor(encoding: Encoding, why: string) {
    super(`cannot be written in ${encoding}: ${why}`);
    this.name = 'Unwritable';
  }
}

/** Node calls it latin1 and means windows-1252, as browsers do. */
const latin1 = (): ((text: string) => Uint8Array) => {
  const decoder = new TextDecoder('latin1');
  const bytes = new Map(
    Array.from({ length: 256 }, (_, byte) => [decoder.decode(Uint8Array.of(byte)), byte]),
  );
  return (text) =>
    Uint8Array.from([...text], (character) => {
      const byte = bytes.get(character);
      if (byte === undefined) throw new Unwritable('latin1', `it has no ${character}`);
      return byte;
    });
};

const gb =
  (encoding: Encoding): ((text: string) => Uint8Array) =>
  (text) => {
    try {
      return toGbk(text);
    } catch (error) {
      throw error instanceof RangeError ? new Unwritable(encoding, error.message) : error;
    }
  };

/** The returned function throws `Unwritable`. */
export const encoderOf = (encoding: Encoding): ((text: string) => Uint8Array) => {
  if (encoding === 'latin1') return latin1();
  if (encoding === 'gbk' || encoding === 'gb18030') return gb(encoding);
  const utf8 = new TextEncoder();
  return (text) => utf8.encode(text);
};

/**
 * Like `encoderOf`, for new values. Rejects four-byte GB18030 characters, which a GBK application would
 * misread.
 */
export const newTextEncoder = (encoding: Encoding): ((text: string) => Uint8Array) => {
  const encode = encoderOf(encoding);
  if (encoding !== 'gbk') return encode;
  return (text) => {
    const rare = [...text].find((character) => encode(character).length > 2);
    if (rare !== undefined) throw new Unwritable('gbk', `it has no ${rare}`);
    return encode(text);
  };
};

import { encodings } from '@perennial/domain/delivery/migration/plan/rules';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decoderOf } from './text-decoder.ts';
import { encoderOf, newTextEncoder, Unwritable } from './text-encoder.ts';

/** Excludes surrogates and private-use characters. */
const assigned = fc
  .integer({ min: 1, max: 0x10ffff })
  .filter((point) => (point < 0xd800 || point > 0xf8ff) && point < 0xf0000 && (point & 0xfffe) !== 0xfffe);
const byEncoding = {
  'utf-8': assigned,
  'gb18030': assigned,
  'gbk': assigned,
  'latin1': fc.integer({ min: 1, max: 127 }),
};

test.each(encodings)('what is written in %s reads back as it was', async (encoding) => {
  const [encode, decoder] = [encoderOf(encoding), decoderOf(encoding)];
  await fc.assert(
    fc.property(fc.array(byEncoding[encoding], { maxLength: 20 }), (points) => {
      const text = String.fromCodePoint(...points);
      expect(decoder.decode(encode(text))).toBe(text);
    }),
    { seed: 7, numRuns: 2_000 },
  );
});

test('every byte of latin1 goes both ways', () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
  expect(encoderOf('latin1')(decoderOf('latin1').decode(bytes))).toEqual(bytes);
});

test.each([
  ['latin1', '无菌'],
  ['gb18030', '\ue000'],
  ['gbk', '\ud800'],
] as const)('%s refuses what it has no form for', (encoding, text) => {
  expect(() => encoderOf(encoding)(text)).toThrow(Unwritable);
});

test('what GBK has no two bytes for is not written where only GBK is read', () => {
  expect(newTextEncoder('gbk')('导管 A')).toEqual(encoderOf('gbk')('导管 A'));
  expect(() => newTextEncoder('gbk')('导管😀')).toThrow('it has no 😀');
  expect(newTextEncoder('gb18030')('😀')).toHaveLength(4);
});

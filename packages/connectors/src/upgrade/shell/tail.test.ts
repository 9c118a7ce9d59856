import { expect, test } from 'vitest';
import { textTail } from './tail.ts';

const read = (...chunks) => {
  const tail = textTail();
  for (const chunk of chunks) tail.add(Buffer.from(chunk));
  return tail.read();
};
const inGbk = [0xb4, 0xed, 0xce, 0xf3];

test('each line is read as UTF-8 or as GBK, wherever the chunks end', () => {
  const utf8 = Buffer.from('客户😀\n');
  expect(read(utf8.subarray(0, 4), utf8.subarray(4), 'E1: ', inGbk, '\n好')).toBe('客户😀\nE1: 错误\n好');
});

test('UTF-8 that the limit cuts inside a character is not taken for GBK', () => {
  expect(read('客户'.repeat(500_000), '.')).toMatch(/^[客户]+\.$/);
});

test('a stray byte does not swallow the start of a secret', () => {
  expect(read([0xe9], 's3cret')).toBe('\ufffds3cret');
});

test('long output keeps at least its last 400,000 characters', () => {
  const text = read(...Array.from({ length: 30 }, () => '客'.repeat(50_000)), '终');
  expect([text.length >= 400_000, text.length < 1_500_000, text.at(-1)]).toEqual([true, true, '终']);
});

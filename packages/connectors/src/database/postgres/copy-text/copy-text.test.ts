import type { SourceRow, TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import * as fc from 'fast-check';
import iconv from 'iconv-lite';
import { expect, test } from 'vitest';
import { decodeCopy } from './decode.ts';
import { encodeLine } from './encode.ts';
import { LineWriter } from './line-writer.ts';
import { RowReader } from './row-reader.ts';

const message = (code: string, content: Buffer): Buffer => {
  const head = Buffer.alloc(5);
  head.write(code);
  head.writeUInt32BE(content.length + 4, 1);
  return Buffer.concat([head, content]);
};
/** As a server sends them, each line in a message of its own. */
const messagesOf = (lines: Buffer): Buffer[] => {
  const all: Buffer[] = [];
  for (let at = 0, end = 0; at < lines.length; at = end) {
    end = lines.indexOf(10, at) + 1;
    all.push(message('d', lines.subarray(at, end)));
  }
  return all;
};
const blocksOf = async function* (messages: Buffer, size: number, others: Buffer[] = []) {
  const reader = new RowReader((bytes) => void others.push(bytes));
  for (let at = 0; at < messages.length; at += size) {
    reader.feed(Buffer.from(messages.subarray(at, at + size)));
    if (reader.size < 64 && at + size < messages.length) continue;
    const lines = reader.take();
    if (lines !== undefined) yield lines;
  }
  expect(reader.size + reader.rest().length).toBe(0);
};
const read = async (bytes: Buffer, encoding: 'utf-8' | 'gb18030' = 'utf-8', size = 7) => {
  const all: { row: SourceRow; raw: Buffer }[] = [];
  for await (const batch of decodeCopy(blocksOf(Buffer.concat(messagesOf(bytes)), size), encoding)) {
    batch.each((row, i) => void all.push({ row, raw: Buffer.from(batch.raw(i)) }));
    // Random access after iteration returns the same rows.
    for (let i = batch.length - 1; i >= 0; i--) expect(batch.row(i)).toEqual(all.at(i - batch.length)?.row);
  }
  return all;
};

test('any rows survive writing and reading, cut into pieces anywhere', async () => {
  const field = fc.option(fc.string({ unit: 'binary' }).filter((s) => s.isWellFormed() && !s.includes('\0')));
  const table = fc
    .integer({ min: 1, max: 4 })
    .chain((n) => fc.array(fc.array(field, { minLength: n, maxLength: n })));
  await fc.assert(
    fc.property(table, fc.integer({ min: 1, max: 50 }), async (rows, size) => {
      const bytes = Buffer.from(rows.map(encodeLine).join(''));
      expect((await read(bytes, 'utf-8', size)).map((r) => r.row)).toEqual(rows);
    }),
    { seed: 11 },
  );
});

test('NULL and the texts that look like it stay apart', async () => {
  const row: TargetRow = [null, '\\N', 'N', ''];
  expect(encodeLine(row)).toBe('\\N\t\\\\N\tN\t\n');
  expect((await read(Buffer.from(encodeLine(row))))[0]?.row).toEqual(row);
});

test('GBK bytes with 0x5C as second byte, which the server doubles, are one character', async () => {
  // 乗 is 81 5C in GBK.
  const line = Buffer.concat([
    Buffer.from([0x81, 0x5c, 0x5c, 0x09]),
    iconv.encode('无菌包', 'gbk'),
    Buffer.from('\n'),
  ]);
  const [first] = await read(line, 'gb18030', 1);
  expect(first?.row).toEqual(['乗', '无菌包']);
  expect(first?.raw.equals(line.subarray(0, -1))).toBe(true);
});

test('four-byte GB18030 is read', async () => {
  const [first] = await read(Buffer.from([0x95, 0x32, 0x82, 0x36, 0x0a]), 'gb18030');
  expect(first?.row).toEqual(['\u{20000}']);
});

test('a field that cannot be decoded keeps its bytes; its neighbours are read', async () => {
  const [broken, clean] = await read(
    Buffer.from([0x41, 0x09, 0xff, 0x0a, 0x42, 0x09, 0x43, 0x0a]),
    'utf-8',
    99,
  );
  expect(broken?.row).toEqual(['A', { bytes: Buffer.from([0xff]), undecodable: true }]);
  expect(clean?.row).toEqual(['B', 'C']);
});

test('a byte order mark inside a column is kept', async () => {
  expect((await read(Buffer.from('\ufeffA\n')))[0]?.row).toEqual(['\ufeffA']);
});

test('messages other than rows reach the parser whole and in their order, wherever they are cut', async () => {
  const other = fc
    .tuple(fc.constantFrom(...'HNSAcCZ'), fc.uint8Array({ maxLength: 9 }))
    .map(([code, content]) => message(code, Buffer.from(content)));
  const row = fc.string().map((text) => message('d', Buffer.from(encodeLine([text]))));
  await fc.assert(
    fc.property(fc.array(fc.oneof(other, row)), fc.integer({ min: 1, max: 30 }), async (messages, size) => {
      const others: Buffer[] = [];
      const rows: Buffer[] = [];
      for await (const { bytes } of blocksOf(Buffer.concat(messages), size, others)) rows.push(bytes);
      const [theirs, ours] = [messages.filter((m) => m[0] !== 0x64), messages.filter((m) => m[0] === 0x64)];
      expect(Buffer.concat(others)).toEqual(Buffer.concat(theirs));
      expect(Buffer.concat(rows)).toEqual(Buffer.concat(ours.map((m) => m.subarray(5))));
    }),
    { seed: 12 },
  );
});

test('fields written as bytes are the line that is written as a text', async () => {
  const field = fc.option(
    fc.string({
      unit: fc.oneof(
        fc.constantFrom('\\', '\t', '\n', '\b', 'N', '\ud800', '\udc00'),
        fc.string({ unit: 'binary' }),
      ),
    }),
  );
  await fc.assert(
    fc.property(fc.array(fc.array(field, { minLength: 1 })), (rows) => {
      const written: Buffer[] = [];
      const writer = new LineWriter(({ bytes }) => void written.push(Buffer.from(bytes)));
      for (const row of rows) {
        for (const [i, value] of row.entries()) {
          const source = Buffer.from(`x${encodeLine([value])}`);
          if (i % 2 === 0) writer.text(value);
          else writer.fields(source, 1, source.length);
        }
        writer.end();
      }
      writer.flush();
      expect(Buffer.concat(written).toString()).toBe(Buffer.from(rows.map(encodeLine).join('')).toString());
    }),
    { seed: 13 },
  );
});

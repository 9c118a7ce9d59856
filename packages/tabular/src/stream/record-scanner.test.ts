import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { autoTerminator } from './dialect.ts';
import { RecordScanner } from './record-scanner.ts';

const newScanner = () =>
  new RecordScanner({ encoding: 'utf-8', separator: ',', terminator: autoTerminator, quote: '"' });

const recordsOf = (bytes, scannerOf) => {
  const records = [];
  for (let at = 0; at < bytes.length;) {
    const scanner = scannerOf();
    at = scanner.scan(bytes, at, bytes.length, true);
    records.push({ end: at, fault: scanner.fault, fields: scanner.fault ? undefined : scanner.count });
  }
  return records;
};

test('a record does not depend on what its scanner has read before', async () => {
  const texts = fc.array(fc.constantFrom('a', ',', '"', '\n', 'a","b\n'), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(texts, (parts) => {
      const [bytes, shared] = [Buffer.from(parts.join('')), newScanner()];
      expect(recordsOf(bytes, () => shared)).toEqual(recordsOf(bytes, newScanner));
    }),
    { numRuns: 2_000 },
  );
});

test('lines that each leave a quote open are not each scanned to the end of the file', () => {
  const text = Buffer.from('a","b\n'.repeat(300));
  let reads = 0;
  const counted = new Proxy(text, {
    get: (target, key) => {
      reads += 1;
      return target[key];
    },
  });
  const scanner = newScanner();
  expect(recordsOf(counted, () => scanner).map(({ fault }) => fault)).toEqual(Array(300).fill('quotes'));
  expect(reads).toBeLessThan(10 * text.length);
});

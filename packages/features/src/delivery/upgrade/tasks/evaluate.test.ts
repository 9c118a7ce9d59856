import { expect, test } from 'vitest';
import { evaluateReport } from './evaluate.ts';

const texts = { before: 'lot,qty\nA,120\nB,35\n', reordered: 'lot,qty\nB,35\nA,120\n' };
const attachments = {
  exists: async (_, hashes) => hashes,
  describe: async (_, hashes) => hashes.map((sha256) => ({ sha256 })),
  get: async (_, hash) => ({ bytes: Buffer.from(texts[hash]) }),
};

test.each([
  ['before', true],
  ['reordered', false],
])('a file with a new name and time, and the bytes of %s: pointed out is %s', async (sha256, isSame) => {
  const baseline = { sha256: 'before', name: 'before.csv', modifiedAt: 1 };
  const task = { number: 2, id: 'stock', kind: 'compare', stage: 'verify' };
  const { report } = await evaluateReport({
    store: { attachments },
    task,
    record: { task, uploads: { stock: baseline } },
    earlier: [{ results: [{ id: 'stock', reported: { files: [baseline] } }] }],
    body: { result: 'passed', file: { sha256, name: 'after.csv', modifiedAt: 2 } },
  });
  expect(report.verdict).toBe('passed');
  for (const text of [report.evidence, report.summary.message])
    expect(text.includes('same bytes as the earlier upload before.csv')).toBe(isSame);
});

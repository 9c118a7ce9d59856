/** How long each test file took in its latest run on this machine. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';

const fileTime = z.object({
  /** Mostly imports, which only a worker's first files pay for. */
  setUpMs: z.number(),
  /** The tests and their hooks. */
  testMs: z.number(),
  /** Of the whole machine, while the file ran. */
  idleCpuPct: z.number(),
});

export type FileTime = z.infer<typeof fileTime>;
export type Times = Record<string, FileTime>;

const fileIn = (root: string): string => join(root, '.devstack', 'test-times.json');

export const readTimes = (root: string): Times =>
  existsSync(fileIn(root))
    ? z.record(z.string(), fileTime).parse(JSON.parse(readFileSync(fileIn(root), 'utf8')))
    : {};

export const addTimes = (root: string, times: Times): void => {
  const file = fileIn(root);
  const partial = `${file}.${process.pid}`;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(partial, JSON.stringify({ ...readTimes(root), ...times }, null, 1));
  renameSync(partial, file);
};

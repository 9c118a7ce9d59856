/** What a failed test leaves behind for its reader, in `.devstack/failures`. */
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { dirOf, rootOf } from '@perennial/devstack/here';

export type SaveEvidence = (folder: string) => Promise<void>;

const sources = new Set<SaveEvidence>();

export const fileNameOf = (text: string): string => text.replaceAll(/[^\w.]+/g, '-').slice(0, 150);

/** Has `save` called when a test fails, until the returned function is called. */
export const keepOnFailure = (save: SaveEvidence): (() => void) => {
  sources.add(save);
  return () => void sources.delete(save);
};

/** Replaces the evidence of an earlier failure of that name. A source that fails is reported, and stops no other. */
export const saveEvidence = async (
  name: string,
  errors: unknown,
  from: SaveEvidence[] = [...sources],
): Promise<void> => {
  if (from.length === 0) return;
  const folder = join(dirOf(rootOf()), 'failures', fileNameOf(name));
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'errors.txt'), inspect(errors, { depth: 4, maxStringLength: null }));
  const results = await Promise.allSettled(from.map((save) => save(folder)));
  const gaps = results.flatMap((one) => (one.status === 'rejected' ? [`  Not saved: ${one.reason}\n`] : []));
  process.stderr.write(`The evidence of "${name}" is in ${folder}\n${gaps.join('')}`);
};

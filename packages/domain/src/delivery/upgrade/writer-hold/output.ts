import { z } from 'zod';
import {
  distinctWriters,
  maxWriters,
  unheldReasons,
  type WriterReport,
  writerKinds,
  writerStates,
} from './rules.ts';

export const writer = z.object({
  state: z.enum(writerStates),
  kind: z.enum(writerKinds),
  name: z.string(),
  why: z.enum(unheldReasons).optional(),
});

/** Reads the lines `writer STATE KIND NAME [WHY]` and `writer released TIME`, whose fields are separated by tabs. */
export const writersIn = (output: string): WriterReport => {
  const writers = [...output.matchAll(/^writer\t(\w+)\t(\w+)\t([^\t\n]{1,400})(?:\t(\w+))?$/gm)].flatMap(
    ([, state, kind, name, why]) => writer.safeParse({ state, kind, name, ...(why && { why }) }).data ?? [],
  );
  const sessionsLast = writers.toSorted(
    (a, b) => Number(a.kind === 'session') - Number(b.kind === 'session'),
  );
  const releasedAt = /^writer\treleased\t(\d{13})$/m.exec(output)?.[1];
  return {
    // One more than a record keeps, so that it notes the cut.
    writers: distinctWriters(sessionsLast).slice(0, maxWriters + 1),
    ...(releasedAt && { releasedAt: Number(releasedAt) }),
  };
};

/** The bundle's manifest. Signed with the log's key, so that its range and customer cannot be altered. */
import { z } from 'zod';
import { canonicalize } from '../../signature/canonicalize.ts';
import { openNote, type Verifier } from '../note.ts';

const count = z.int().min(0);
const hash = z.string().regex(/^[0-9a-f]{64}$/);

const statement = z.strictObject({
  tenant: z.string().min(1),
  /** Only this customer's events are in it. */
  customer: z.strictObject({ id: z.string().min(1), tag: hash }).optional(),
  /** `[from, to)`. The leaf range covers every event in this period. */
  period: z.strictObject({ name: z.string(), from: z.string(), to: z.string() }),
  leaves: z.strictObject({ from: count, to: count }),
  /** Log size at the last checkpoint. */
  size: count,
  checkpoints: count,
  events: count,
  /** Leaves of the events that name restores from a backup. */
  restores: z.array(count).min(1).optional(),
  /** SHA-256 of each human-readable file. */
  files: z.record(z.string(), hash),
});
export type Statement = z.infer<typeof statement>;

/** Cannot be confused with a checkpoint's first line, which is a log origin. */
const heading = 'perennial audit bundle v1\n';

export const statementText = (s: Statement): string => `${heading}${canonicalize(s)}\n`;

/** Undefined if the signature or content is invalid. Returns `version` for an unsupported format. */
export const readStatement = (
  note: string,
  verifier: Verifier,
): { statement: Statement } | { version: string } | undefined => {
  const text = openNote(note, verifier);
  const [, version] = /^perennial audit bundle (v[0-9]+)\n/.exec(text ?? '') ?? [];
  if (text === undefined || version === undefined) return;
  if (!text.startsWith(heading)) return { version };
  const parsed = statement.safeParse(JSON.parse(text.slice(heading.length)));
  return parsed.success ? { statement: parsed.data } : undefined;
};

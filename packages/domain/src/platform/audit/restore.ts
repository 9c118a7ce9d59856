/**
 * After a restore from an older backup, the log continues with an `audit.restored` event. It names the lost leaf
 * range and proves that it existed with an externally saved checkpoint. Later checkpoints include the restore count.
 */
import { z } from 'zod';
import { type Checkpoint, checkpointText, parseCheckpoint } from './checkpoint.ts';
import { sameHash } from './merkle.ts';
import { keysOf, noteOf, openNote, openSigned, type Verifier } from './note.ts';
import type { AuditEvent, Change } from './rules.ts';

export const restoredAction = 'audit.restored';
export const restoreStream = (tenant: string): string => `audit-log/${tenant}`;

const path = '/lost';
const count = z.int().min(0);
const hex = z.string().regex(/^[0-9a-f]{64}$/);
/** The signature is split in two, because longer strings would be replaced by commitments. */
const content = z.strictObject({
  restore: count.min(1),
  from: count,
  to: count,
  checkpoint: z.strictObject({ restored: count, root: hex, signature: z.tuple([hex, hex]) }),
  after: z.string().nullable(),
  until: z.string(),
});

/** Leaves `[from, to)` were lost. `leaf` is the index of the restore event. */
export type Restore = {
  readonly number: number;
  readonly leaf: number;
  readonly from: number;
  readonly to: number;
  /** The newest known checkpoint of the lost log. */
  readonly lost: Checkpoint;
  /** Times of the newest surviving event, if any, and of the acknowledgement. */
  readonly after: string | null;
  readonly until: string;
};

/** Builds the restore event's content. @throws TypeError unless the note is a checkpoint signed by the key. */
export const restoreChange = (
  note: string,
  verifier: Verifier,
  { number, from, after, until }: Pick<Restore, 'number' | 'from' | 'after' | 'until'>,
): Change => {
  const opened = openSigned(note, verifier);
  const lost = parseCheckpoint(opened?.text ?? '');
  if (!opened || !lost) throw new TypeError('it is no checkpoint signed by the key');
  const signature = Buffer.from(opened.signature).toString('hex');
  const checkpoint = {
    restored: lost.restored ?? 0,
    root: Buffer.from(lost.root).toString('hex'),
    signature: [signature.slice(0, 64), signature.slice(64)],
  };
  return { path, old: null, new: { restore: number, from, to: lost.size, checkpoint, after, until } };
};

/** Parses the restore event at `leaf`, given the earlier restores. Undefined if its proof is invalid. */
export const readRestore = (
  { action, changes }: Pick<AuditEvent, 'action' | 'changes'>,
  leaf: number,
  verifier: Verifier,
  before: readonly Restore[],
): Restore | undefined => {
  const parsed = content.safeParse(changes.find((c) => c.path === path)?.new);
  if (action !== restoredAction || !parsed.success) return;
  const { restore: number, from, to, checkpoint, after, until } = parsed.data;
  const { restored, root, signature } = checkpoint;
  const lost = { origin: verifier.name, size: to, root: Buffer.from(root, 'hex'), restored };
  // The event does not say which of the log's keys made the signature.
  const notes = keysOf(verifier).map((key) =>
    noteOf(checkpointText(lost), key, Buffer.from(signature.join(''), 'hex')),
  );
  const last = before.at(-1)?.number ?? 0;
  const follows = number === last + 1 || (number > last && number === restored + 1);
  if (!follows || restored >= number || from > leaf || from >= to) return;
  const isSigned = notes.some((note) => openNote(note, verifier) !== undefined);
  return isSigned ? { number, leaf, from, to, lost, after, until } : undefined;
};

/** The expected `restored` value of a checkpoint of this size. */
export const restoredBy = (restores: readonly Restore[], size: number): number =>
  restores.findLast(({ leaf }) => leaf < size)?.number ?? 0;

/** The restore that accounts for the loss of this checkpoint's events. */
export const restoreOf = (
  { size, root, restored = 0 }: Checkpoint,
  restores: readonly Restore[],
): Restore | undefined =>
  restores.find(
    ({ from, to, lost }) =>
      (lost.restored ?? 0) === restored &&
      size > from &&
      (size < to || (size === to && sameHash(root, lost.root))),
  );

/** A verified restore as reported to users. */
export type NamedRestore = Omit<Restore, 'lost'>;
export const nameRestore = ({ lost: _, ...named }: Restore): NamedRestore => named;

/** `from` is also 0 where it is unknown at which place the two logs diverge. */
export const restoreText = ({ from, to, leaf, after, until }: NamedRestore): string =>
  `restored from a backup: ${from === 0 ? 'at most ' : ''}places ${from} to ${to - 1} of the log were lost, events after ${after ?? 'its beginning'} and before ${until}, as the event at leaf ${leaf} says`;

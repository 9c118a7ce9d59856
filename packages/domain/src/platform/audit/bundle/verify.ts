/** Verifies a bundle with nothing but its files; `verify.py` beside it does the same, step by step. */
import { createHash } from 'node:crypto';
import { withRotations } from '../key-rotation.ts';
import { keysOf, parseVerifier, verifierText } from '../note.ts';
import { type NamedRestore, nameRestore, restoreText } from '../restore.ts';
import { paths } from './layout.ts';
import { decoded, linesOf } from './lines.ts';
import type { ReadFile, Violation } from './ports.ts';
import { readStatement } from './statement.ts';
import { checkEvents } from './verify-events.ts';
import { checkLeaves } from './verify-leaves.ts';
import { checkTree } from './verify-tree.ts';

export type Verdict =
  | {
      verdict: 'good';
      tenant: string;
      customer?: string;
      period: string;
      events: number;
      size: number;
      key: string;
      /** Restores from a backup that the log names. */
      restores?: NamedRestore[];
      /** The restore that lost events covered by the reader's checkpoint. */
      lostWith?: NamedRestore;
    }
  | ({ verdict: 'bad' } & Violation)
  /** Not a bundle, or one that cannot be verified. */
  | { verdict: 'unknown'; why: string };

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('utf8');

/** What the reader got from elsewhere: the log's public key as text, and a checkpoint kept from before. */
export type Trusted = { readonly key?: string | undefined; readonly checkpoint?: string | undefined };

const bad = ({ what, why }: Violation): Verdict => ({ verdict: 'bad', what, why });
const unknown = (why: string): Verdict => ({ verdict: 'unknown', why });

const rotationsIn = (read: ReadFile): string[] =>
  (linesOf(read(paths.rotations) ?? new Uint8Array()) ?? []).map((line) => decoded(line) ?? '');

const verifyFiles = (read: ReadFile, { key: pinned, checkpoint }: Trusted): Verdict => {
  const keyFile = read(paths.key);
  const [, key = ''] = /^(.*)\n$/.exec(keyFile ? textOf(keyFile) : '') ?? [];
  const current = parseVerifier(key);
  if (!current) return unknown(`${paths.key} holds no key to judge by`);
  const note = read(paths.statement);
  const stated = readStatement(note ? textOf(note) : '', current);
  const wasRotated = stated && 'statement' in stated && paths.rotations in stated.statement.files;
  const verifier = wasRotated ? withRotations(current, rotationsIn(read)) : current;
  if (!verifier) return bad({ what: paths.rotations, why: 'it is not a signed chain of keys' });
  if (pinned !== undefined && !keysOf(verifier).map(verifierText).includes(pinned.trim()))
    return bad({ what: paths.key, why: 'it is not the key you trust' });
  if (!stated) return bad({ what: paths.statement, why: 'it is not signed by the key' });
  if ('version' in stated) return unknown(`it is a bundle of another version, ${stated.version}`);
  const { statement } = stated;
  for (const [path, hash] of Object.entries(statement.files).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const bytes = read(path);
    if (!bytes || createHash('sha256').update(bytes).digest('hex') !== hash)
      return bad({ what: path, why: 'it is not the file that was made' });
  }
  const tree = checkTree(read, verifier, statement, checkpoint);
  if ('why' in tree) return bad(tree);
  const leaves = checkLeaves(read, statement, tree.hashes);
  if ('why' in leaves) return bad(leaves);
  const wrong = checkEvents(read, statement, leaves.leaves);
  if (wrong) return bad(wrong);
  const { tenant, customer, period, events, size } = statement;
  return {
    verdict: 'good',
    tenant,
    ...(customer ? { customer: customer.id } : {}),
    period: period.name,
    events,
    size,
    key,
    ...(tree.restores.length > 0 ? { restores: tree.restores.map(nameRestore) } : {}),
    ...(tree.lostWith ? { lostWith: nameRestore(tree.lostWith) } : {}),
  };
};

/** Restores must be reported even for a valid bundle. */
export const restoreLines = ({
  restores = [],
  lostWith,
}: {
  restores?: readonly NamedRestore[] | undefined;
  lostWith?: NamedRestore | undefined;
}): string[] => [
  ...restores.map(restoreText),
  ...(lostWith
    ? [`the checkpoint kept before covers some of what was lost there, leaf ${lostWith.leaf}`]
    : []),
];

/** Trusts the bundle's own key unless one is supplied. A missing file gives `unknown`. */
export const verifyBundle = (read: ReadFile, trusted: Trusted = {}): Verdict => {
  let missing: string | undefined;
  const verdict = verifyFiles((path) => {
    const bytes = read(path);
    if (!bytes) missing ??= path;
    return bytes;
  }, trusted);
  return missing === undefined ? verdict : unknown(`${missing} is not there`);
};

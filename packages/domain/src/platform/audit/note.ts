/**
 * Signed notes as C2SP `signed-note` lays them down, with Ed25519 keys (type 0x01): text, an empty line, then one line
 * `— name base64(key id || signature)` per signature. Names have no spaces and no `+`.
 */
import { createHash, createPublicKey, type KeyObject, sign, verify } from 'node:crypto';
import { parseCheckpoint } from './checkpoint.ts';

const ed25519 = 1;
/** SPKI prefix of a raw 32-byte key. */
const spki = Buffer.from('302a300506032b6570032100', 'hex');
const dash = '— ';

/** `key` is the raw public key, 32 bytes. */
export type Verifier = {
  readonly name: string;
  readonly key: Uint8Array;
  /** The log's earlier keys, oldest first. */
  readonly retired?: readonly RetiredVerifier[];
};

/** `size` and `restored` are those of the log when the key was retired. */
export type RetiredVerifier = {
  readonly name: string;
  readonly key: Uint8Array;
  readonly size: number;
  readonly restored: number;
};

export const keyIdOf = ({ name, key }: Verifier): Buffer =>
  createHash('sha256').update(`${name}\n`).update(Uint8Array.of(ed25519)).update(key).digest().subarray(0, 4);

/** The key exchange format: `name+hex key id+base64 key`. */
export const verifierText = (verifier: Verifier): string =>
  `${verifier.name}+${keyIdOf(verifier).toString('hex')}+${Buffer.of(ed25519, ...verifier.key).toString('base64')}`;

/** Undefined if the text is malformed or its key id does not match. */
export const parseVerifier = (text: string): Verifier | undefined => {
  const [, name, id, encoded] = /^([^\s+]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/=]+)$/.exec(text) ?? [];
  if (!name || !id || !encoded) return;
  const bytes = Buffer.from(encoded, 'base64');
  if (bytes.length !== 33 || bytes[0] !== ed25519 || bytes.toString('base64') !== encoded) return;
  const verifier = { name, key: bytes.subarray(1) };
  return keyIdOf(verifier).toString('hex') === id ? verifier : undefined;
};

/** `text` ends with a line break. @throws TypeError when it does not, or holds control characters. */
export const signNote = (text: string, verifier: Verifier, privateKey: KeyObject): string => {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is refused
  if (!text.endsWith('\n') || /[\u0000-\u0009\u000b-\u001f]/.test(text))
    throw new TypeError('a note is text without control characters that ends with a line break');
  return noteOf(text, verifier, sign(null, Buffer.from(text), privateKey));
};

/** Rebuilds a note from its text and an existing 64-byte signature. */
export const noteOf = (text: string, verifier: Verifier, signature: Uint8Array): string =>
  `${text}\n${dash}${verifier.name} ${Buffer.concat([keyIdOf(verifier), signature]).toString('base64')}\n`;

export type Opened = { readonly text: string; readonly signature: Uint8Array };

const openWithKey = (note: string, verifier: Verifier): Opened | undefined => {
  const end = note.lastIndexOf('\n\n');
  if (end < 0 || !note.endsWith('\n')) return;
  const text = note.slice(0, end + 1);
  const lines = note.slice(end + 2, -1).split('\n');
  if (!lines.every((l) => /^— [^\s+]+ [A-Za-z0-9+/]+=*$/.test(l))) return;
  const id = keyIdOf(verifier);
  const ours = lines
    .filter((l) => l.startsWith(`${dash}${verifier.name} `))
    .map((l) => l.slice(dash.length + verifier.name.length + 1))
    .map((encoded) => ({ encoded, bytes: Buffer.from(encoded, 'base64') }))
    .filter(({ bytes }) => bytes.subarray(0, 4).equals(id));
  const [one, ...more] = ours;
  if (!one || more.length > 0 || one.bytes.length !== 68 || one.bytes.toString('base64') !== one.encoded)
    return;
  const key = createPublicKey({ key: Buffer.concat([spki, verifier.key]), format: 'der', type: 'spki' });
  const signature = one.bytes.subarray(4);
  return verify(null, Buffer.from(text), key, signature) ? { text, signature } : undefined;
};

const isEarlierCheckpoint = (text: string, limit: RetiredVerifier): boolean => {
  const checkpoint = parseCheckpoint(text);
  if (!checkpoint) return false;
  const { size, restored = 0 } = checkpoint;
  // A log that was lost in a restore may have been longer.
  return restored < limit.restored || (restored === limit.restored && size <= limit.size);
};

/**
 * Returns the text and signature if this verifier signed the note. Other signatures are ignored. A retired key is
 * accepted only on a checkpoint from before its retirement.
 */
export const openSigned = (note: string, verifier: Verifier): Opened | undefined => {
  for (const retired of verifier.retired ?? []) {
    const opened = openWithKey(note, retired);
    if (opened && isEarlierCheckpoint(opened.text, retired)) return opened;
  }
  return openWithKey(note, verifier);
};

/** Every key that the log has had, oldest first. */
export const keysOf = (verifier: Verifier): Verifier[] => [...(verifier.retired ?? []), verifier];

/** The text of a note that the verifier signed. */
export const openNote = (note: string, verifier: Verifier): string | undefined =>
  openSigned(note, verifier)?.text;

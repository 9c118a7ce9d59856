/**
 * A key rotation is a note that the old and the new key both sign. It lets a reader who trusts one of them trust the
 * other, and states how long the log was: the old key is valid up to there.
 */
import { openNote, parseVerifier, type RetiredVerifier, type Verifier, verifierText } from './note.ts';

type Signer = { readonly verifier: Verifier; readonly sign: (text: string) => string };

const heading = 'perennial key rotation v1';
const form = new RegExp(`^${heading}\nfrom (\\S+)\nto (\\S+)\nsize (\\d{1,15})\nrestored (\\d{1,9})\n`);

export const rotationNote = (
  from: Signer,
  to: Signer,
  { size, restored }: Pick<RetiredVerifier, 'size' | 'restored'>,
): string => {
  const text = `${heading}\nfrom ${verifierText(from.verifier)}\nto ${verifierText(to.verifier)}\nsize ${size}\nrestored ${restored}\n`;
  return from.sign(text) + to.sign(text).slice(text.length + 1);
};

/** Adds the retired keys. Undefined unless the notes, oldest first, form a signed chain that ends with `current`. */
export const withRotations = (current: Verifier, notes: readonly string[]): Verifier | undefined => {
  const retired: RetiredVerifier[] = [];
  for (const note of notes.toReversed()) {
    const next = retired[0] ?? current;
    const [text, from = '', to, size, restored] = form.exec(note) ?? [];
    const old = parseVerifier(from);
    if (old?.name !== next.name || to !== verifierText(next)) return undefined;
    if (openNote(note, old) !== text || openNote(note, next) !== text) return undefined;
    retired.unshift({ ...old, size: Number(size), restored: Number(restored) });
  }
  return retired.length === 0 ? current : { ...current, retired };
};

/** What a form saves in the browser: the fields that the user has changed, and never a secret. */
import type { Field, Values } from './fields.ts';

/** `base` has the values that the user started from. `key` is the idempotency key, which a retry reuses. */
export type FormState = { values: Values; base: Values; key: string };

/** Besides secrets: a file input cannot be refilled, and confirmations must be ticked anew. */
const unsavedKinds: readonly Field['kind'][] = ['password', 'code', 'secret', 'file', 'files', 'checks'];

const isUnsaved = (field: Field): boolean =>
  field.sensitive ||
  unsavedKinds.includes(field.kind) ||
  (field.kind === 'rows' && field.columns.some(isUnsaved));

/** A URL with a password or a private key, pasted into an ordinary field. */
const credential = /:\/\/[^\s/:@]*:[^\s/@]+@|PRIVATE KEY-----/;

const pick = (values: Values, names: string[]): Values =>
  Object.fromEntries(names.map((name) => [name, values[name] ?? '']));

/** Returns undefined if there is nothing to save. */
export const draftOf = (
  fields: readonly Field[],
  { values, base, key }: FormState,
): FormState | undefined => {
  const names = Object.keys(values).filter((name) => {
    const named = fields.filter((field) => field.name === name);
    const texts = [values[name], base[name] ?? ''];
    return (
      texts[0] !== texts[1] && named.length > 0 && !named.some(isUnsaved) && !credential.test(texts.join(' '))
    );
  });
  return names.length === 0 ? undefined : { values: pick(values, names), base: pick(base, names), key };
};

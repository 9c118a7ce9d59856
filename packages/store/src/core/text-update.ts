import { type Coded, type Text, toField, trusted } from '@perennial/messages/message';

/** The update that replaces a stored text, leaving nothing of the previous one's code. */
export const textUpdate = <Field extends string>(
  field: Field,
  text: Text,
): { $set: Coded<Field>; $unset: Record<string, ''> } => {
  const $set = toField(field, trusted(text));
  const absent = [`${field}Code`, `${field}Params`].filter((name) => !(name in $set));
  return { $set, $unset: Object.fromEntries(absent.map((name) => [name, ''])) };
};

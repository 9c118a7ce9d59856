import type { ConnectionName } from '@perennial/domain/delivery/migration/plan/rules';
import { SourceError, sourceError } from './source-error.ts';

/** Returns the value behind a name. Rejects if there is none, or if it is wanted as a folder that is not allowed. */
export type ResolveSecret = (name: ConnectionName, as?: 'folder') => Promise<string>;

/** Resolves and opens a named connection. Errors show the name, never the secret. */
export const openNamed = async <T, Name extends string = ConnectionName>(
  name: Name,
  resolveSecret: (name: Name) => Promise<string>,
  open: (value: string) => Promise<T>,
): Promise<T> => {
  const value = await resolveSecret(name);
  try {
    return await open(value);
  } catch (error) {
    // Omit `cause`: the driver's error may contain the password.
    const { text, code } = sourceError(error, name, [value]);
    throw new SourceError(text, code, name);
  }
};

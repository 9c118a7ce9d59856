import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** Releases flag articles by module id, so a misspelt id on either side would silently flag nothing. */
export const requireModules = async (
  store: Store,
  scope: Scope,
  modules: readonly string[],
): Promise<void> => {
  const known = await store.registers.getMany(scope, 'modules', modules);
  for (const [i, id] of modules.entries())
    if (!known.has(id))
      throw invalidField(
        `/modules/${i}`,
        'unknown',
        msg('register.unknownReference', { id, register: 'modules' }),
      );
};

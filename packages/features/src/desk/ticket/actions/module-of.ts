import type { FieldSource } from '@perennial/domain/desk/ticket/context/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** The given module if the site runs it. Otherwise the site's first one as a default, whose group then gets the ticket. */
export const moduleOf = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  site: string,
  given?: string,
): Promise<{ module: string; sources: { module: FieldSource } }> => {
  const own = (await registers.get(scope, 'sites', site))?.modules ?? [];
  if (given && (own.length === 0 || own.includes(given)))
    return { module: given, sources: { module: 'stated' } };
  const [module, other] =
    own.length > 0 ? own : (await registers.list(scope, 'modules', { limit: 2 })).items.map(({ id }) => id);
  if (!module) throw new DomainError('request.invalid', msg('site.noModules'));
  return { module, sources: { module: other ? 'unknown' : 'stated' } };
};

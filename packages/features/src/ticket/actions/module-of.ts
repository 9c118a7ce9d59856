import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../store.ts';

/** The module for a ticket about a whole site: its first one, whose group then gets the ticket. */
export const moduleOf = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  site: string,
): Promise<string> => {
  const own = (await registers.get(scope, 'sites', site))?.modules[0];
  if (own !== undefined) return own;
  const [first] = (await registers.list(scope, 'modules', { limit: 1 })).items;
  if (!first) throw new DomainError('request.invalid', msg('site.noModules'));
  return first.id;
};

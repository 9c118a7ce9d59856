import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import { ticketCheck } from '@perennial/domain/prevention/probe/ticket-check';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';

/** The HTTP and SQL checks of the site's modules, which verify the fix of a ticket. */
export const checksAt = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const checks = await Promise.all(
    site.modules.map(async (id) => {
      const module = await store.registers.get(scope, 'modules', id);
      return module?.checks.flatMap((check) => (check.how === 'command' ? [] : ticketCheck(id, check))) ?? [];
    }),
  );
  return checks.flat();
};

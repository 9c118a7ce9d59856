/** The sites and modules that a customer's ticket can be about. */
import type { Module, Site } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

export const choicesOf = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  customer: string,
): Promise<{ sites: Site[]; modulesAt: (site: string) => Module[] }> => {
  const [sites, modules] = await Promise.all([
    everyItem((page) => registers.list(scope, 'sites', { ...page, where: { customer } })),
    everyItem((page) => registers.list(scope, 'modules', page)),
  ]);
  const modulesAt = (site: string): Module[] => {
    const ids = sites.find(({ id }) => id === site)?.modules ?? [];
    return ids.length === 0 ? modules : ids.flatMap((id) => modules.find((one) => one.id === id) ?? []);
  };
  return { sites, modulesAt };
};

/** The master data that requirements refer to. */
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { folded } from '../rules/key.ts';
import type { Known, KnownModule } from '../rules/plan.ts';
import { visibleRequirements } from './in-force.ts';

/** A release can name only these. */
export const knownModules = async (store: Store, scope: Scope): Promise<KnownModule[]> =>
  (await everyItem((page) => store.registers.list(vendorOf(scope), 'modules', page))).map(
    ({ id, name, nameZh = name, shortNames = [] }) => ({
      id,
      name: { zh: nameZh, en: name },
      aliases: [name, nameZh, ...shortNames].map(folded),
    }),
  );

export const knownTo = async (store: Store, scope: Scope): Promise<Known> => {
  const [modules, customers, regulations] = await Promise.all([
    knownModules(store, scope),
    everyItem((page) => store.registers.list(vendorOf(scope), 'customers', page)),
    store.regulations.list(scope),
  ]);
  return {
    modules,
    customers: new Set(customers.map(({ id }) => id)),
    regulations: new Set(regulations.items.map(({ id }) => id)),
  };
};

/** The products that the caller can know of. Those with requirements come first. */
export const knownProducts = async (store: Store, scope: Scope): Promise<string[]> => {
  const [requirements, sites, releases, files] = await Promise.all([
    visibleRequirements(store, scope, {}),
    everyItem((page) => store.registers.list(scope, 'sites', page)),
    store.releases.list(scope),
    store.products.list(scope),
  ]);
  const named = [...requirements, ...sites.flatMap(({ installed = [] }) => installed), ...releases];
  return [...new Set([...named.map(({ product }) => product), ...files.items.map(({ id }) => id)])];
};

import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../../store.ts';

/** A customer cannot read the register of the vendor's people, but sees the names of those who work on its ticket. */
export const namesOf = async (
  { registers }: Pick<Store, 'registers'>,
  { tenant, requestId }: Scope,
  ids: readonly (string | undefined)[],
): Promise<Map<string, string>> => {
  const people = await Promise.all(
    [...new Set(ids)].map(
      (id) => id && registers.get({ tenant, requestId, actor: systemActor }, 'people', id),
    ),
  );
  return new Map(people.flatMap((one) => (one ? [[one.id, one.name]] : [])));
};

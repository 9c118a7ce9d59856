import type { RegisterName } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../store.ts';

export const rowsIn = <N extends RegisterName>(
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  name: N,
) => everyItem((page) => registers.list(scope, name, page));

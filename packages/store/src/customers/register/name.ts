import type { Scope } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from './repository.ts';

/** The name of a customer or a site, or its id if the register no longer has it. */
export const registeredName = async (
  { registers }: { registers: Pick<RegisterRepository, 'get'> },
  scope: Scope,
  register: 'customers' | 'sites',
  id: string,
): Promise<string> => (await registers.get(scope, register, id))?.name ?? id;

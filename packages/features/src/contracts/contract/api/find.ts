import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { Store } from '../../../store.ts';

export const version = z.coerce.number().int().positive();
export const versionQuery = z.strictObject({ version: version.optional() });

/** @throws DomainError `notFound`, also for what belongs to somebody else. */
export const findContract = async (
  { contracts }: Pick<Store, 'contracts'>,
  scope: Scope,
  id: string,
  of?: number,
): Promise<Contract> => {
  const contract = await contracts.get(scope, id, of);
  if (contract) return contract;
  throw new DomainError(
    'notFound',
    of === undefined
      ? msg('contract.notFound', { contract: id })
      : msg('contract.versionNotFound', { id, version: String(of) }),
  );
};

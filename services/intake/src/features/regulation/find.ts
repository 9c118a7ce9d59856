import { notFound } from '@perennial/domain/errors';
import type { Regulation } from '@perennial/domain/regulation/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '@perennial/store/ports';

/** @throws DomainError `notFound` when absent or of no concern to the caller's customer. */
export const findRegulation = async (
  { regulations }: Pick<Store, 'regulations'>,
  scope: Scope,
  id: string,
): Promise<Regulation> => {
  const regulation = await regulations.get(scope, id);
  if (!regulation) throw notFound(msg('regulation.notFound', { id }));
  return regulation;
};

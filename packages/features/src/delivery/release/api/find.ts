import type { Release, ReleaseRef } from '@perennial/domain/delivery/release/rules';
import { type DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

export const tag = 'Releases';

/** `erp@1.3.0`; whatever else names no release. */
export const refOf = (id: string): ReleaseRef => {
  const [product = '', version = ''] = id.split('@');
  return { product, version };
};

/** @throws DomainError `notFound` */
export const releaseMissing = (id: string): DomainError => notFound(msg('release.notFound', { id }));

/** @throws DomainError `notFound` */
export const findRelease = async (
  { releases }: Pick<Store, 'releases'>,
  scope: Scope,
  id: string,
): Promise<Release> => {
  const release = await releases.get(scope, refOf(id));
  if (!release) throw releaseMissing(id);
  return release;
};

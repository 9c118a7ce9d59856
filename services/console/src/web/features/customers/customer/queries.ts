import type { CustomerOverview } from '@perennial/client/client';
import type { WorkFor } from '@perennial/features/customers/contract-year/rules/start-link';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale } from '../../../i18n/hooks.ts';

export const useOverview = (id: string, site?: string) =>
  useQuery({
    queryKey: ['customers', 'one', id, site, useLocale()],
    queryFn: ({ signal }) => api.get('/v1/customers/{id}', { params: { id }, query: { site }, signal }),
    staleTime: 0,
  });

const onlyId = (all: readonly { id: string }[]): string | undefined =>
  all.length === 1 ? all[0]?.id : undefined;

/** A form is prefilled with a site or contract only if there is no choice. */
export const workFor = ({ id, sites, contracts }: CustomerOverview): WorkFor => ({
  customer: id,
  site: onlyId(sites.filter(({ staging }) => !staging)),
  contract: onlyId(contracts.filter(({ isInForce }) => isInForce)),
});

export const useVersionOf = (): ((site: CustomerOverview['sites'][number]) => string | undefined) => {
  const nameOf = useNameOf();
  return ({ installed, installedVersion }) =>
    installed?.map(({ product, version }) => `${nameOf('products', product)} ${version}`).join(', ') ||
    installedVersion;
};

/** A customer's sites in an upgrade that has other customers too. */

import { SimpleGrid, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { api, background } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed } from '../../../parts/state.tsx';
import type { UpgradeDetail } from './queries.ts';
import { SiteCard } from './site.tsx';

export const OwnPart = ({ run: { no, title } }: { run: UpgradeDetail }) => {
  const t = useT();
  const { data, error, refetch } = useQuery({
    queryKey: ['upgrade', no, 'own-sites'],
    queryFn: () =>
      fetchAllPages((page) =>
        api.get('/v1/upgrades/{no}/sites', {
          params: { no },
          query: { limit: 200, ...page },
          headers: background,
        }),
      ),
    refetchInterval: 10_000,
  });
  return (
    <Stack>
      <BackLink to="/upgrades">{t('page.upgrades')}</BackLink>
      <PageTitle own title={`${no} · ${title}`} />
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      <SimpleGrid cols={{ base: 1, sm: 3 }}>
        {data?.map((site) => (
          <Stack key={site.site} gap="xs">
            <SiteCard site={site} />
          </Stack>
        ))}
      </SimpleGrid>
    </Stack>
  );
};

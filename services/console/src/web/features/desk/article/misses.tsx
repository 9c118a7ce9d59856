/** Searches that found nothing, each with a way to write the missing article. */
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { articlesKey } from './queries.ts';

export const Misses = () => {
  const t = useT();
  const query = useQuery({
    queryKey: [...articlesKey, 'misses'],
    queryFn: ({ signal }) => api.get('/v1/search-misses', { signal }),
    staleTime: 0,
  });
  return (
    <DataTable
      query={query}
      keyOf={(miss) => miss.query}
      none={t('article.noMisses')}
      how={t('article.noMissesHint')}
      columns={[
        [t('article.missQuery'), (miss) => miss.query],
        [t('article.missCount'), ({ count }) => count],
        [t('article.missByCustomers'), ({ byCustomers }) => byCustomers],
        [t('article.missLast'), ({ lastAt }) => <Instant at={lastAt} />],
        [
          t('common.actions'),
          (miss) => (
            <ButtonLink to="/knowledge/new" search={{ title: miss.query }} size="xs" variant="default">
              {t('article.new')}
            </ButtonLink>
          ),
        ],
      ]}
    />
  );
};
